package dev.lockstep.measure.window;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Evenly spaced arrivals that are more than a second apart. A window opens just after one of them with every seed, so
 * dividing by its length would bias the throughput: of arrivals at 1, 21 and 41 s, two are in the 58 s from 2 s to 60 s.
 */
@Internal
public record SparseArrivals(long startNanos, double gapNanos) {

    /** Keeps rounding from moving an arrival across a bound on which it falls. */
    private static final double TOLERANCE = 1e-9;

    /** Returns the arrivals of a workload, or null if they are not of this kind. */
    public static @Nullable SparseArrivals of(Workload workload) {
        return workload instanceof OpenLoop open
                        && open.arrivals() == Arrivals.CONSTANT
                        && open.rate() instanceof Rate.Steady rate
                        && rate.perSecond() < 1
                ? new SparseArrivals(open.start().toNanos(), NANOS_PER_SECOND / rate.perSecond())
                : null;
    }

    /**
     * Returns the time that a window's arrivals stand for: one gap for each that was due. It is the window's length if none
     * was due, or if more were invoked, as in a load peak.
     */
    double coveredNanos(long fromNanos, long lengthNanos, long invoked) {
        double due = dueBefore(fromNanos + lengthNanos) - dueBefore(fromNanos);
        return due > 0 && invoked <= due ? due * gapNanos : lengthNanos;
    }

    private double dueBefore(long timeNanos) {
        return Math.ceil((timeNanos - startNanos) / gapNanos - TOLERANCE);
    }
}
