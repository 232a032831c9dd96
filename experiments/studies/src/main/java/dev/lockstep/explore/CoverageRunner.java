package dev.lockstep.explore;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.coverage.InstrumentedProtocol;
import dev.lockstep.coverage.Instrumenter;
import dev.lockstep.coverage.Instrumenter.NotInstrumentedException;
import dev.lockstep.coverage.Records;
import dev.lockstep.coverage.RunCoverage;
import dev.lockstep.execution.CountingThread;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.explore.generate.EarlyEnd;
import dev.lockstep.explore.guided.StepRecorder;
import dev.lockstep.scenario.Capabilities;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.StopWatch;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.shrink.LogKinds;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes the runs of an exploration with an instrumented copy of the protocol. Instrumented classes never escape:
 * scenarios and results refer only to the original classes.
 *
 * <p>The copy has its own static state, so it might behave differently. The first run and the first failure of each
 * shape are therefore repeated with the original classes. If the results differ, instrumentation is disabled for all
 * later runs.
 */
final class CoverageRunner {

    private final ClassLoader originalLoader = Thread.currentThread().getContextClassLoader();
    private final BooleanSupplier isOver;
    private final boolean mayEndEarly;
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
            Tried tried, Set<Long> states, List<CheckResult> checks, CoverageSummary coverage, String fingerprint) {

        private boolean hasPassed() {
            return tried.failure() == null
                    && checks.stream().noneMatch(check -> check.status() == CheckStatus.UNDECIDED);
        }

        private Optional<FailureShape> shape() {
            return Optional.ofNullable(tried.failure()).map(capsule -> FailureShape.of(capsule.violation()));
        }
    }

    /**
     * A run that has yet to be {@linkplain #confirm confirmed}. Its result is null if the instrumented classes threw an
     * exception.
     */
    record Attempt(Scenario scenario, long seed, @Nullable Finished result) {}

    CoverageRunner(HuntPlan plan, BooleanSupplier isOver) {
        this(plan.scenario().protocol(), plan.cover(), plan.mayEndRunsEarly(), isOver);
    }

    /** Creates a runner that shares the instrumented classes of another. */
    CoverageRunner(CoverageRunner other, boolean mayEndEarly, BooleanSupplier isOver) {
        this.isOver = isOver;
        this.mayEndEarly = mayEndEarly;
        this.instrumented = other.instrumented;
        this.notes = other.notes;
    }

    CoverageRunner(String protocol, @Nullable List<String> cover, boolean mayEndEarly, BooleanSupplier isOver) {
        this.isOver = isOver;
        this.mayEndEarly = mayEndEarly;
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
    Attempt attempt(Scenario scenario, long seed) {
        InstrumentedProtocol protocol = instrumented;
        if (protocol == null) {
            return new Attempt(scenario, seed, execute(scenario, seed, null));
        }
        Thread.currentThread().setContextClassLoader(protocol.loader());
        try {
            return new Attempt(scenario, seed, execute(scenario, seed, protocol));
        } catch (RuntimeException | LinkageError e) {
            // if instrumentation is not the cause, confirm() gets the same exception from the original classes
            return new Attempt(scenario, seed, null);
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
        disable("seed " + attempt.seed + " ran differently with instrumented classes;"
                + " the protocol may depend on static state or be nondeterministic");
        return repeat(attempt);
    }

    private Finished repeat(Attempt attempt) {
        return OrderedExecutor.callUnless(isOver, () -> execute(attempt.scenario, attempt.seed, null));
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

    private Finished execute(Scenario scenario, long seed, @Nullable InstrumentedProtocol protocol) {
        Scenario runnable = protocol == null ? scenario : copy(scenario, protocol.loader());
        PlannedRun planned = new PlannedRun(scenario, seed);
        StopWatch watch = StopWatch.start();
        if (!mayEndEarly || !EarlyEnd.isAllowed(runnable, seed)) {
            return execute(planned, runnable, protocol, null, watch);
        }
        EarlyEnd end = new EarlyEnd(runnable);
        Finished finished = execute(planned, runnable, protocol, end, watch);
        // a capsule replays the whole scenario, so a failure must be that of the whole run
        return end.hasStopped() && !finished.hasPassed() ? execute(planned, runnable, protocol, null, watch) : finished;
    }

    /** Executes {@code runnable}, which is the planned scenario with the classes of the instrumented protocol, if there is one. */
    private Finished execute(
            PlannedRun planned,
            Scenario runnable,
            @Nullable InstrumentedProtocol protocol,
            @Nullable EarlyEnd end,
            StopWatch watch) {
        Coverage states = new Coverage(runnable.cluster());
        LogKinds log = new LogKinds(runnable.cluster());
        Run run = Runner.prepare(
                runnable, planned.seed(), end == null ? List.of(states, log) : List.of(states, log, end));
        ProgressListener progress = ProgressListener.both(
                run.stoppingWhen(isOver), end == null ? ProgressListener.NONE : end.stopping(run));
        StepRecorder steps = new StepRecorder(run.scenario());
        RunCoverage coverage = new RunCoverage(run, steps::satisfied);
        if (steps.hasPhase()) {
            run.listen(steps);
        }
        int[] hits = new int[protocol == null ? 0 : protocol.counters()];
        if (protocol != null) {
            CountingThread.start(hits);
        }
        Run.Checked checked = run.check(progress);
        if (protocol != null) {
            coverage.add(protocol, hits);
        }
        Set<Long> features = coverage.features();
        features.addAll(states.states());
        Tried tried = new Tried(
                planned.scenario(),
                planned.seed(),
                run.simulation().events(),
                watch.cpuSeconds(),
                features,
                steps.steps(),
                coverage.effectiveFaults(),
                checked.violation()
                        .map(violation -> log.capsule(run, violation))
                        .orElse(null));
        return new Finished(
                tried, states.states(), checked.checks(), coverage.summary(notes, log.counts()), run.fingerprint());
    }

    private static Scenario copy(Scenario scenario, ClassLoader loader) {
        return scenario.toBuilder()
                .options(Records.copy(scenario.options(), loader))
                .administration(Records.copy(scenario.administration(), loader))
                .unvalidated();
    }
}
