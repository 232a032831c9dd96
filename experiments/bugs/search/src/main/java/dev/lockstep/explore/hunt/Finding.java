package dev.lockstep.explore.hunt;

import dev.lockstep.store.Capsule;

/**
 * A distinct failure, which stands for all failures of the same shape that no rare log line distinguishes from it.
 *
 * @param capsule replays the first occurrence
 * @param runs the number of runs up to the first occurrence
 * @param cpuSeconds the CPU time until then
 * @param times the number of runs that failed in this way
 */
public record Finding(Capsule capsule, long runs, double cpuSeconds, long times) {

    /** Returns this finding with more occurrences. */
    Finding withOccurrences(long more) {
        return new Finding(capsule, runs, cpuSeconds, times + more);
    }
}
