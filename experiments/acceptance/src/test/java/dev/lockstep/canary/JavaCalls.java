package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cluster.TestCluster;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.debug.Debugger;
import dev.lockstep.experiment.DataTable;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.experiment.Query;
import dev.lockstep.experiment.RealThreads;
import dev.lockstep.experiment.Scorecard;
import dev.lockstep.experiment.StudyResult;
import dev.lockstep.experiment.TuningExperiment;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.property.Exploration;
import dev.lockstep.property.LockstepDomain;
import dev.lockstep.property.PropertyRun;
import dev.lockstep.property.Simulated;
import dev.lockstep.property.Simulations;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.domains.Domain;

/** Tests a subject with the supported Java API, as a user would. */
final class JavaCalls {

    static final Report NO_CAPSULE = Report.withoutVerdict("no check failed, so there is no capsule");

    private static final ThreadLocal<Subject> UNDER_PROPERTY = new ThreadLocal<>();

    private JavaCalls() {}

    static Report runner(Subject subject) {
        return grade(subject, Runner.run(subject.scenario(), 1));
    }

    static Report realRun(Subject subject) {
        RealRun run = new RealRun(subject.scenario(), 1, Threads.perReplica(), Duration.ZERO);
        return grade(subject, run.execute().asRunResult());
    }

    static Report experiment(Subject subject) {
        ExperimentResult result = Experiment.of(subject.scenario())
                .seeds(1, 2)
                .saveTo(subject.directory().resolve("out"))
                .run();
        if (result.status() == CheckStatus.FAILED) {
            assertThatThrownBy(result::assertSafe).isInstanceOf(AssertionError.class);
        }
        return new Report(result.status() == CheckStatus.FAILED, result.toString()).showing(result.status());
    }

    static Report query(Subject subject) {
        DataTable table = Query.of(subject.scenario(), 1).table(Metrics.THROUGHPUT);
        try {
            return new Report(false, table.assertPassed().toString());
        } catch (AssertionError failure) {
            String text = failure.getMessage();
            return text.contains("violation of") ? new Report(true, text) : Report.withoutVerdict(text);
        }
    }

    static Report capacity(Subject subject) {
        return verdict(
                subject,
                Experiment.of(subject.steady().scenario())
                        .seeds(1, 1)
                        .threshold(subject.bound())
                        .capacity(0.25, 250));
    }

    static Report diagnosis(Subject subject) {
        return verdict(subject, Experiment.of(subject.scenario()).seeds(1, 2).diagnose());
    }

    static Report tuning(Subject subject) {
        return verdict(
                subject, search(subject).minimize(Metrics.of(subject.scenario().protocol(), "messages")));
    }

    /** This search takes no upper limit, so a threshold on the throughput keeps the load low. */
    static Report capacityTuning(Subject subject) {
        return verdict(
                subject,
                search(subject.steady().boundedBy("throughput<250")).samples(0).maximizeCapacity());
    }

    private static TuningExperiment search(Subject subject) {
        return Experiment.of(subject.scenario())
                .seeds(1, 2)
                .threshold(subject.bound())
                .tuning()
                .over("shuffleTies", List.of(false, true));
    }

    static Report saveBaseline(Subject subject) {
        return verdict(subject, Experiment.of(subject.scenario()).seeds(1, 3).saveBaseline(baseline(subject)));
    }

    static Report compareBaseline(Subject subject) throws Exception {
        Report saved = Commands.withDefect(Defect.NONE, () -> saveBaseline(subject));
        assertThat(saved.failed()).as(saved.text()).isFalse();
        if (!Files.exists(baseline(subject))) {
            return Report.withoutVerdict(saved.text()); // a check is undecided
        }
        return verdict(subject, Experiment.of(subject.scenario()).compareWithBaseline(baseline(subject)));
    }

    private static Path baseline(Subject subject) {
        return subject.directory().resolve("baseline.json");
    }

    static Report onThreads(Subject subject) {
        return verdict(
                subject,
                Experiment.of(subject.scenario())
                        .runOnThreads(RealThreads.defaults().withWarmUp(Duration.ofMillis(1))));
    }

    /**
     * {@code assertPassed} also throws for an undecided check, an inconclusive search or a busy machine. None of them is a claim
     * about the subject, so only a failed check counts unless the subject has a bound.
     */
    private static Report verdict(Subject subject, StudyResult<?> result) {
        try {
            return new Report(false, result.assertPassed().toString());
        } catch (AssertionError failure) {
            String text = failure.getMessage();
            boolean hasFailed =
                    text.contains("A CHECK FAILED") || !subject.bound().equals(Subject.NO_BOUND);
            return hasFailed ? new Report(true, text) : Report.withoutVerdict(text);
        }
    }

    static Report sweep(Subject subject) {
        Thresholds thresholds = thresholds(subject);
        SweepResult result = Sweep.of(ScenarioTree.of(subject.scenario()))
                .seeds(1, 2)
                .run(run -> thresholds.add(run.result(), "canary"));
        return new Report(
                        !result.held() || !thresholds.areKept(),
                        result.failures().stream()
                                .map(run -> run.violation().text())
                                .toList()
                                .toString())
                .showing(result.checks().status());
    }

    static Report scorecard(Subject subject) {
        String text = Scorecard.of(subject.scenario().protocol(), Commands.partner(subject))
                .in(Commands.scorecardEnvironment(subject).scenario())
                .sizes(subject.scenario().nodes())
                .seeds(1, 2)
                .run()
                .toString();
        return new Report(text.contains("A CHECK FAILED"), text);
    }

    static Report stepTest(Subject subject) {
        try (TestCluster cluster = TestCluster.start(subject.scenario(), 1)) {
            cluster.runFor(subject.scenario().duration());
            return grade(subject, cluster.finish());
        } catch (AssertionError failure) {
            String text = String.valueOf(failure.getMessage());
            boolean isUndecided = text.contains("never found a node") || text.startsWith("no operation succeeded");
            return isUndecided ? Report.withoutVerdict(text) : new Report(true, text);
        }
    }

    static Optional<Capsule> capsule(Subject subject) {
        Run run = Runner.prepare(subject.scenario(), 1);
        RunResult result = run.execute(ProgressListener.NONE);
        return result.held() ? Optional.empty() : Optional.of(Capsule.of(run, result));
    }

    static Report replay(Subject subject) {
        return capsule(subject)
                .map(capsule ->
                        grade(subject, capsule.replay(ProgressListener.NONE).result()))
                .orElse(NO_CAPSULE);
    }

    static Report regressionTest(Path capsule) {
        try {
            return new Report(false, Simulations.replay(capsule).checks().toString());
        } catch (AssertionError failure) {
            return new Report(true, failure.getMessage());
        }
    }

    /** An exploration also fails if four runs leave a check undecided, which is no claim about the subject. */
    static Report exploration(Subject subject) {
        try {
            Exploration exploration =
                    Exploration.of(Path.of(subject.file())).runs(4).jobs(1);
            return new Report(
                    false, exploration.saveTo(subject.directory()).check().toString());
        } catch (AssertionError failure) {
            String text = failure.getMessage();
            return text.startsWith("violation of") ? new Report(true, text) : Report.withoutVerdict(text);
        }
    }

    static Report debugger(Subject subject) {
        try (Debugger debugger = Debugger.of(subject.scenario(), 1)) {
            debugger.toEvent(Long.MAX_VALUE);
            return Optional.ofNullable(debugger.violation())
                    .map(violation -> new Report(true, "violation of " + violation.invariant()))
                    .orElse(new Report(false, "no violation"));
        }
    }

    static Report property(Class<?> container, Subject subject) throws Exception {
        UNDER_PROPERTY.set(subject);
        try {
            return Commands.withDefectOf(subject, () -> {
                PropertyRun run = PropertyRun.of(container, subject.directory());
                String text = run.printed() + run.failure();
                return run.failure()
                                .filter(failure ->
                                        String.valueOf(failure.getMessage()).contains(": UNDECIDED"))
                                .isPresent()
                        ? Report.withoutVerdict(text)
                        : new Report(run.failure().isPresent(), text);
            });
        } finally {
            UNDER_PROPERTY.remove();
        }
    }

    private static Report grade(Subject subject, RunResult result) {
        Thresholds thresholds = thresholds(subject);
        thresholds.add(result, "canary");
        return new Report(
                        !result.held() || !thresholds.areKept(),
                        LockstepMapper.json().write(result) + thresholds.crossed())
                .showing(result.status());
    }

    private static Thresholds thresholds(Subject subject) {
        return Thresholds.parse(List.of(subject.bound()), MetricRegistry.common());
    }

    static final class AnySeed {

        @Property(tries = 2, seed = "1", shrinking = ShrinkingMode.OFF)
        boolean passes(@ForAll long seed) {
            Subject subject = UNDER_PROPERTY.get();
            return !grade(subject, Simulations.check(subject.scenario(), seed)).failed();
        }
    }

    @Domain(LockstepDomain.class)
    static final class AnyScenario {

        /** A quarter of the generated scenarios reach the defects that need load; the edge cases do not. */
        @Property(tries = 100, seed = "1", shrinking = ShrinkingMode.OFF)
        void passes(
                @ForAll
                        @Simulated(
                                protocol = "canary",
                                nodes = {3, 4},
                                duration = "20s")
                        Scenario scenario) {
            Simulations.check(scenario, 1);
        }
    }
}
