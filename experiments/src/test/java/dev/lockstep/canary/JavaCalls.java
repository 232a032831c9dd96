package dev.lockstep.canary;

import dev.lockstep.cluster.TestCluster;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.debug.Debugger;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.experiment.Scorecard;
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

    static final Report NO_CAPSULE = new Report(false, "no check failed, so there is no capsule");

    private static final ThreadLocal<Subject> UNDER_PROPERTY = new ThreadLocal<>();

    private JavaCalls() {}

    static Report runner(Subject subject) {
        return grade(subject, Runner.run(subject.scenario(), 1));
    }

    static Report realRun(Subject subject) {
        RealRun run = new RealRun(subject.scenario(), 1, Threads.perReplica(), Duration.ZERO);
        return grade(subject, run.execute(ProgressListener.NONE).asRunResult());
    }

    static Report experiment(Subject subject) {
        ExperimentResult result = Experiment.of(subject.scenario())
                .seeds(1, 2)
                .saveTo(subject.directory().resolve("out"))
                .run();
        return new Report(result.status() == CheckStatus.FAILED, result.toString());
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
                        .toString());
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
            return new Report(true, String.valueOf(failure.getMessage()));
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
            return new Report(failure.getMessage().startsWith("violation of"), failure.getMessage());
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
                return new Report(run.failure().isPresent(), run.printed() + run.failure());
            });
        } finally {
            UNDER_PROPERTY.remove();
        }
    }

    private static Report grade(Subject subject, RunResult result) {
        Thresholds thresholds = thresholds(subject);
        thresholds.add(result, "canary");
        return new Report(
                !result.held() || !thresholds.areKept(), LockstepMapper.json().write(result) + thresholds.crossed());
    }

    private static Thresholds thresholds(Subject subject) {
        return Thresholds.parse(List.of(subject.bound()), List.of());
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
