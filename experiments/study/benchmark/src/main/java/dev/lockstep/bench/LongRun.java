package dev.lockstep.bench;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import dev.lockstep.sweep.HeapUse;
import dev.lockstep.sweep.SweepRun;

/**
 * The work and resource usage of a long run that executed with no other run in parallel.
 *
 * @param name the name of the case
 * @param virtualSeconds the simulated duration
 * @param events the number of events
 * @param operations the number of successful operations
 * @param messagesPerSecond the network messages per virtual second
 * @param cpuSeconds the CPU time of the simulating thread, excluding garbage collection
 * @param wallSeconds the wall-clock time, including forced collections
 * @param heap the heap samples
 */
public record LongRun(
        String name,
        double virtualSeconds,
        long events,
        long operations,
        double messagesPerSecond,
        double cpuSeconds,
        double wallSeconds,
        HeapUse heap) {

    static LongRun of(SweepRun run, HeapUse heap) {
        RunResult result = run.result();
        long messages = result.messages().values().stream()
                .mapToLong(TrafficByKind::messages)
                .sum();
        return new LongRun(
                result.scenario(),
                result.virtualSeconds(),
                result.events(),
                result.operations().succeeded(),
                messages / result.virtualSeconds(),
                result.cpuSeconds(),
                result.wallSeconds(),
                heap);
    }
}
