package dev.lockstep.explore.hunt;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.coverage.InstrumentedProtocol;
import dev.lockstep.coverage.Instrumenter;
import dev.lockstep.coverage.Instrumenter.NotInstrumentedException;
import dev.lockstep.execution.CountingThread;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.RoundsPlan;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.rounds.Rounds;
import dev.lockstep.host.Observer;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.Capabilities;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.progress.StopWatch;
import dev.lockstep.scenario.results.EndedRun;
import dev.lockstep.shrink.FailureShape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the runs of an exploration with an instrumented copy of the protocol. Instrumented classes never escape:
 * scenarios and results refer only to the original classes.
 *
 * <p>The copy has its own static state, so it might behave differently. The first run and the first failure of each
 * shape are therefore repeated with the original classes. If the results differ, instrumentation is disabled for all
 * later runs.
 *
 * <p>Unlike an agent, a copy needs no JVM options.
 */
final class CoverageRunner {

    private static final List<CheckStatus> BY_SEVERITY =
            List.of(CheckStatus.NOT_RUN, CheckStatus.PASSED, CheckStatus.UNDECIDED, CheckStatus.FAILED);

    private final ClassLoader originalLoader = Thread.currentThread().getContextClassLoader();
    private final BooleanSupplier isOver;
    private final Shortcuts shortcuts;
    private final Set<Optional<FailureShape>> confirmed = new HashSet<>();
    private volatile @Nullable InstrumentedProtocol instrumented;
    private volatile List<String> notes = List.of();

    /**
     * A finished run.
     *
     * @param tried the feedback for the strategy; its states include the coverage features
     * @param states only the abstract states
     */
    record Finished(
            Tried tried, Set<Long> states, List<CheckResult> checks, CoverageSummary coverage, String fingerprint)
            implements GeneratedRun.Outcome {

        @Override
        public CheckStatus status() {
            return Judge.ofChecks(Expectations.of(tried.scenario().checks()), checks)
                    .status();
        }

        /** Returns this run as undecided, because it has not repeated a violation that its first execution had. */
        private Finished withLost(Violation violation) {
            List<CheckResult> all = new ArrayList<>(checks);
            all.removeIf(check -> check.name().equals(violation.invariant()));
            all.add(new CheckResult(
                    violation.invariant(),
                    CheckStatus.UNDECIDED,
                    null,
                    "",
                    "seed " + tried.seed()
                            + " failed, but not when its faults and operations were repeated; the system may be nondeterministic: "
                            + violation.detail()));
            return new Finished(tried, states, all, coverage, fingerprint);
        }

        /** Returns this run with the cost and the failure of one that prolongs it, and the more severe outcome of each check. */
        private Finished followedBy(Finished next) {
            Map<String, CheckResult> merged = new LinkedHashMap<>();
            Comparator<CheckResult> bySeverity = Comparator.comparingInt(check -> BY_SEVERITY.indexOf(check.status()));
            Stream.concat(checks.stream(), next.checks.stream())
                    .forEach(check -> merged.merge(check.name(), check, BinaryOperator.maxBy(bySeverity)));
            Tried both = new Tried(
                    tried.scenario(),
                    tried.seed(),
                    tried.events() + next.tried.events(),
                    next.tried.cpuSeconds(),
                    tried.states(),
                    tried.steps(),
                    tried.effectiveFaults(),
                    tried.sites(),
                    next.tried.failure());
            return new Finished(both, states, List.copyOf(merged.values()), coverage, fingerprint + next.fingerprint);
        }

        /** Returns whether a check is undecided for another reason than a known log line. */
        private boolean needsLongerRun() {
            return checks.stream()
                    .anyMatch(check -> check.status() == CheckStatus.UNDECIDED
                            && check.kind().isCheck()
                            && !check.name().equals(ExternalSystem.FORBIDDEN_LOG_LINES));
        }

        private Optional<FailureShape> shape() {
            return Optional.ofNullable(tried.failure()).map(capsule -> FailureShape.of(capsule.violation()));
        }
    }

    /**
     * A run that has yet to be {@linkplain #confirm confirmed}. Its result is null if the instrumented classes threw an
     * exception.
     */
    record Attempt(PlannedRun run, @Nullable Finished result) {}

    CoverageRunner(HuntPlan plan, BooleanSupplier isOver) {
        this(plan.scenario().protocol(), plan.cover(), plan.shortcuts(), isOver);
    }

    /** Creates a runner that shares the instrumented classes of another. */
    CoverageRunner(CoverageRunner other, Shortcuts shortcuts, BooleanSupplier isOver) {
        this.isOver = isOver;
        this.shortcuts = shortcuts;
        this.instrumented = other.instrumented;
        this.notes = other.notes;
    }

    CoverageRunner(String protocol, @Nullable List<String> cover, Shortcuts shortcuts, BooleanSupplier isOver) {
        this.isOver = isOver;
        this.shortcuts = shortcuts;
        if (cover == null) {
            disable("it is switched off");
            return;
        }
        if (!Capabilities.of(Protocols.named(protocol)).isStateVisible()) {
            disable("the classes of a whole server are not instrumented");
            return;
        }
        try {
            instrumented = ServiceLoader.load(Instrumenter.class)
                    .findFirst()
                    .orElseThrow(
                            () -> new NotInstrumentedException("the module dev.lockstep:lab is not on the class path"))
                    .instrument(Protocols.named(protocol).getClass(), cover);
        } catch (NotInstrumentedException e) {
            disable(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the hash of the instrumented code, or null if there is none. */
    @Nullable
    String codeHash() {
        InstrumentedProtocol protocol = instrumented;
        return protocol == null ? null : protocol.codeHash();
    }

    /** Executes a run on a worker thread. */
    Attempt attempt(PlannedRun run) {
        InstrumentedProtocol protocol = instrumented;
        if (protocol == null) {
            return new Attempt(run, execute(run, null));
        }
        Thread.currentThread().setContextClassLoader(protocol.loader());
        try {
            return new Attempt(run, execute(run, protocol));
        } catch (RuntimeException | LinkageError e) {
            // if instrumentation is not the cause, confirm() gets the same exception from the original classes
            return new Attempt(run, null);
        } finally {
            CountingThread.finish();
            Thread.currentThread().setContextClassLoader(originalLoader);
        }
    }

    /**
     * Returns the result of an attempt, repeating the run without instrumentation if necessary. A single thread calls
     * this in seed order, so results do not depend on the number of workers.
     */
    Finished confirm(Attempt attempt) {
        Finished result = attempt.result;
        if (result != null
                && (result.coverage.branches() == null || (instrumented != null && !confirmed.add(result.shape())))) {
            return result;
        }
        Finished expected = repeat(attempt);
        if (instrumented == null || isOver.getAsBoolean()) {
            return expected;
        }
        if (result != null
                && result.fingerprint.equals(expected.fingerprint)
                && result.shape().equals(expected.shape())) {
            return result;
        }
        disable("seed " + attempt.run.seed() + " ran differently with instrumented classes;"
                + " the protocol may depend on static state or be nondeterministic");
        return repeat(attempt);
    }

    private Finished repeat(Attempt attempt) {
        return OrderedExecutor.callUnless(isOver, () -> execute(attempt.run, null));
    }

    /** Returns the reason why branch coverage is disabled, or null if it is enabled. */
    @Nullable
    String disabledReason() {
        return notes.isEmpty() ? null : notes.get(0);
    }

    void disable(String reason) {
        notes = List.of(reason);
        instrumented = null;
    }

    private Finished execute(PlannedRun planned, @Nullable InstrumentedProtocol protocol) {
        StopWatch watch = StopWatch.start();
        if (planned.rounds() != null) {
            return play(planned, planned.rounds(), protocol, watch);
        }
        GeneratedRun<Finished> run = new GeneratedRun<>(
                planned,
                shortcuts,
                scenario -> new Metered(
                        new RunMeter(new PlannedRun(scenario, planned.seed()), protocol, watch, notes), isOver));
        // a run and its prolonged trials count as one
        return run.execute().stream().reduce(Finished::followedBy).orElseThrow();
    }

    private record Metered(RunMeter meter, BooleanSupplier isOver) implements GeneratedRun.Execution<Finished> {

        @Override
        public Scenario runnable() {
            return meter.runnable();
        }

        @Override
        public Finished execute(List<Observer> observers, Function<Run, ProgressListener> stopping) {
            Run run = Runner.prepare(meter.runnable(), meter.seed(), meter.observers(observers));
            ProgressListener progress = ProgressListener.both(run.stoppingWhen(isOver), stopping.apply(run));
            meter.watch(run);
            Run.Checked checked = run.check(progress);
            return meter.finish(checked.checks(), checked.violation().orElse(null));
        }
    }

    /** Plays a run with rounds. Unless it passes, the result is that of the scenario that it has recorded. */
    private Finished play(
            PlannedRun planned, RoundsPlan plan, @Nullable InstrumentedProtocol protocol, StopWatch watch) {
        RunMeter meter = new RunMeter(planned, protocol, watch, notes);
        Rounds rounds = new Rounds(meter.runnable(), planned.seed(), plan, meter.observers(List.of()), isOver);
        meter.watch(rounds.run());
        EndedRun ended = rounds.play();
        meter.passed(rounds.sites());
        Finished played = meter.finish(ended.checks(), null);
        Violation violation = ended.violations().stream().findFirst().orElse(null);
        if (violation == null && !played.needsLongerRun()) {
            return played;
        }
        Scenario recorded = violation == null ? rounds.prolonged() : rounds.recorded();
        // validation would look up the protocol among the instrumented classes
        PlannedRun repeat = new PlannedRun(
                planned.scenario()
                        .edit()
                        .faults(recorded.faults())
                        .workload(recorded.workload())
                        .duration(recorded.duration())
                        .toScenario(),
                planned.seed());
        Finished repeated = new Metered(meter.repeating(repeat), isOver).execute(List.of(), _ -> ProgressListener.NONE);
        return violation != null && repeated.tried().failure() == null ? repeated.withLost(violation) : repeated;
    }
}
