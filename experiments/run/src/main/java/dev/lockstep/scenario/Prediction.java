package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.scenario.engine.SimulatedRun;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The simulated counterpart of a run on real threads.
 *
 * @param result the result of the same scenario and seed in virtual time, measured over the same period
 * @param allocatedBytes the bytes that the calling thread allocated for the simulation, or null if the JVM does not
 *     report them
 */
public record Prediction(RunResult result, @Nullable Long allocatedBytes) {

    /**
     * Simulates a scenario.
     *
     * @param warmUp the initial period that is excluded from the metrics
     * @param isStopped ends the run early, with a partial result
     */
    @Internal
    public static Prediction of(
            Scenario scenario, long seed, Duration warmUp, ProgressListener progress, BooleanSupplier isStopped) {
        ThreadUse before = ThreadUse.of(Thread.currentThread());
        Run run = new Run(new SimulatedRun(scenario.resolve(seed), List.of(), warmUp));
        RunResult result = run.execute(ProgressListener.both(progress, run.stoppingWhen(isStopped)));
        ThreadUse used = ThreadUse.of(Thread.currentThread()).since(before);
        return new Prediction(result, used.allocatedBytes());
    }
}
