package dev.lockstep.growth;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Undecided;
import java.util.List;

/**
 * The work of one run, which its scenario determines, and the resources that it used on this machine.
 *
 * @param bytes the total size of all messages sent
 * @param operations the number of operations invoked
 * @param backlog the sum of the maximum inbox lengths of all nodes
 * @param utilization the utilization of the busiest simulated CPU
 * @param progress the fraction of the run that was executed; below 1 if it exceeded its budget
 * @param cpuSeconds the CPU time of the simulating thread, excluding setup and garbage collection
 * @param heapMebibytes the peak live heap, minus the live heap before the run
 * @param undecided the checks that reached no verdict
 */
public record Usage(
        int nodes,
        long events,
        long bytes,
        long operations,
        long backlog,
        double utilization,
        double progress,
        double cpuSeconds,
        double heapMebibytes,
        List<Undecided> undecided) {

    /**
     * The number of bytes sent that count as one unit of work. A message that carries a batch of entries or updates is
     * more work than an empty one.
     */
    static final int BYTES_PER_UNIT = 64;

    /** Returns the units of work: one per event, plus one per {@value #BYTES_PER_UNIT} bytes sent. */
    public long work() {
        return work(events, bytes);
    }

    static long work(long events, long bytes) {
        return events + bytes / BYTES_PER_UNIT;
    }

    public double nanosPerUnit() {
        return cpuSeconds * NANOS_PER_SECOND / Math.max(1, work());
    }

    public boolean isComplete() {
        return progress >= 1;
    }

    /** Returns whether this run can serve as the reference for another. */
    boolean isComparable() {
        return isComplete() && work() > 0 && cpuSeconds > 0;
    }

    /** Combines two measurements of the same run by taking the minima, because noise only adds CPU time and heap. */
    Usage best(Usage other) {
        if (progress != other.progress) {
            return progress > other.progress ? this : other;
        }
        return new Usage(
                nodes,
                events,
                bytes,
                operations,
                backlog,
                utilization,
                progress,
                Math.min(cpuSeconds, other.cpuSeconds),
                Math.min(heapMebibytes, other.heapMebibytes),
                undecided);
    }
}
