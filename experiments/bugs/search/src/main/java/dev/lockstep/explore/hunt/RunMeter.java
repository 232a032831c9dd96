package dev.lockstep.explore.hunt;

import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.coverage.InstrumentedProtocol;
import dev.lockstep.coverage.Records;
import dev.lockstep.coverage.RunCoverage;
import dev.lockstep.execution.CountingThread;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.guided.StepRecorder;
import dev.lockstep.explore.hunt.CoverageRunner.Finished;
import dev.lockstep.host.Observer;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.progress.StopWatch;
import dev.lockstep.shrink.LogKinds;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the cost and the coverage of one execution of a run. */
final class RunMeter {
    private final PlannedRun planned;
    private final @Nullable InstrumentedProtocol protocol;
    private final StopWatch watch;
    private final List<String> notes;
    private final Scenario runnable;
    private final Coverage states;
    private final StepRecorder steps;
    private final LogKinds log;
    private final int[] hits;

    private @Nullable Run run;
    private @Nullable RunCoverage coverage;
    private @Nullable Items sites;

    /**
     * Prepares the measurement.
     *
     * @param protocol the instrumented classes to run; null for the original ones
     * @param notes the reasons why branches are not measured
     */
    RunMeter(PlannedRun planned, @Nullable InstrumentedProtocol protocol, StopWatch watch, List<String> notes) {
        this.planned = planned;
        this.protocol = protocol;
        this.watch = watch;
        this.notes = notes;
        this.runnable = protocol == null ? planned.scenario() : copy(planned.scenario(), protocol.loader());
        this.states = new Coverage(runnable.cluster());
        this.steps = new StepRecorder(runnable);
        this.log = new LogKinds(runnable.cluster());
        this.hits = new int[protocol == null ? 0 : protocol.counters()];
    }

    private static Scenario copy(Scenario scenario, ClassLoader loader) {
        return scenario.edit()
                .options(Records.copy(scenario.options(), loader))
                .administration(Records.copy(scenario.administration(), loader))
                .toScenario();
    }

    /** Returns the meter of an execution that replaces this one, and bears its cost. */
    RunMeter repeating(PlannedRun repeat) {
        RunMeter meter = new RunMeter(repeat, protocol, watch, notes);
        meter.sites = sites;
        return meter;
    }

    /** Returns the planned scenario, with the instrumented classes if there are any. */
    Scenario runnable() {
        return runnable;
    }

    long seed() {
        return planned.seed();
    }

    /** Returns the observers that the run needs, followed by others. */
    List<Observer> observers(List<Observer> others) {
        return Stream.concat(Stream.of(states, steps.logObserver(), log), others.stream())
                .toList();
    }

    /** Starts measuring a run that has the {@link #observers} and has not begun. */
    void watch(Run prepared) {
        run = prepared;
        coverage = new RunCoverage(prepared, steps::satisfied);
        if (steps.hasPhase()) {
            prepared.listen(steps);
        }
        if (protocol != null) {
            CountingThread.start(hits);
        }
    }

    /** Records the I/O sites of a run with rounds. */
    void passed(Items ofRounds) {
        sites = ofRounds;
    }

    /** Returns the result of the run, which has ended. */
    Finished finish(List<CheckResult> checks, @Nullable Violation violation) {
        Run ended = Objects.requireNonNull(run);
        RunCoverage reached = Objects.requireNonNull(coverage);
        if (protocol != null) {
            reached.add(protocol, hits);
        }
        Set<Long> features = reached.features();
        features.addAll(states.states());
        Tried tried = new Tried(
                planned.scenario(),
                planned.seed(),
                ended.simulation().events(),
                watch.cpuSeconds(),
                features,
                steps.steps(),
                reached.effectiveFaults(),
                sites,
                violation == null ? null : log.capsule(ended, violation));
        return new Finished(
                tried, states.states(), checks, reached.summary(notes, sites, log.counts()), ended.fingerprint());
    }
}
