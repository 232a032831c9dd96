package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.CompilerDirectives;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.ResourceCoverage;
import dev.lockstep.node.Internal;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.WarmUp;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Executes some cells of a sweep on real threads or processes, after a warm-up run, and simulates the others. */
@Internal
public final class RealArms implements RunExecutor {
    private final BitSet real;
    private final BitSet probed;
    private final Map<Integer, RealResult> results = new ConcurrentHashMap<>();
    private final BitSet warmedUp = new BitSet();
    private volatile Runnable stopper = () -> {};
    private volatile boolean isStopped;

    /** Creates an executor for one worker, given the indexes of the real cells and of those with a leak check. */
    RealArms(BitSet real, BitSet probed) {
        this.real = real;
        this.probed = probed;
        CompilerDirectives.ofJvm().disable();
    }

    /** Returns what the run of a scenario can measure. */
    public static ResourceCoverage coverage(Scenario scenario, boolean probesHeap) {
        return procedure(scenario, probesHeap).coverage(false, false);
    }

    /** Returns whether the run of a scenario has a leak check, given the metrics of its thresholds. */
    public static boolean probesHeap(Scenario scenario, List<String> bounded) {
        return HeapProbing.whyOmitted(scenario, hasProcesses(scenario), bounded).isEmpty();
    }

    static void requireSupported(Scenario scenario) {
        try {
            var _ = prepare(scenario, 1, false);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(scenario.name() + " cannot run in real time: " + e.getMessage(), e);
        }
    }

    @Override
    public SweepRun carryOut(int index, Cell cell, long seed, int worker, ProgressListener progress) {
        if (!real.get(cell.index())) {
            return SIMULATED.carryOut(index, cell, seed, worker, progress);
        }
        Scenario scenario = cell.scenario();
        WarmUp warmUp = null;
        if (!hasProcesses(scenario) && !warmedUp.get(cell.index())) {
            warmedUp.set(cell.index());
            WarmUp first = new WarmUp(scenario, seed, Machinery.inMemory(Threads.perReplica()), WarmUp.LONGEST);
            stoppable(first::stop, () -> first.execute(ProgressListener.NONE));
            warmUp = first;
            first.warning().ifPresent(line -> System.err.println("lockstep: " + scenario.name() + ": " + line));
        }
        // the garbage of earlier runs would inflate the first pauses
        HeapUse.collected();
        RealRun run = prepare(scenario, seed, probed.get(cell.index()));
        if (warmUp != null) {
            warmUp.passFailureTo(run);
        }
        RealResult result = stoppable(run::stop, () -> run.executeQuietly(ProgressListener.NONE));
        results.put(index, result);
        return new SweepRun(index, cell, result.asRunResult(), scenario.faults(), null, worker);
    }

    /** Returns the full result of a real run, once. */
    Optional<RealResult> take(int index) {
        return Optional.ofNullable(results.remove(index));
    }

    @Override
    public void stop() {
        isStopped = true;
        stopper.run();
    }

    /** Runs a task. One that was stopped has no result, because it covers only part of its scenario. */
    private <T> T stoppable(Runnable stop, Supplier<T> task) {
        stopper = stop;
        try {
            requireRunning();
            T result = task.get();
            requireRunning();
            return result;
        } finally {
            stopper = () -> {};
        }
    }

    private void requireRunning() {
        if (isStopped) {
            throw new CancellationException();
        }
    }

    private static RealRun prepare(Scenario scenario, long seed, boolean probesHeap) {
        return procedure(scenario, probesHeap).prepare(seed, () -> Machinery.inMemory(Threads.perReplica()));
    }

    private static RealProcedure procedure(Scenario scenario, boolean probesHeap) {
        return new RealProcedure(
                scenario,
                hasProcesses(scenario) ? Processes.defaults() : null,
                WarmUp.unmeasured(scenario),
                RealProcedure.sampling(probesHeap));
    }

    private static boolean hasProcesses(Scenario scenario) {
        return scenario.deployment().capabilities().hasProcesses();
    }
}
