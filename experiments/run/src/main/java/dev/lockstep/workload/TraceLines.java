package dev.lockstep.workload;

import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.List;

/**
 * A parsed trace.
 *
 * @param rows the operations in time order
 * @param hasCompareAndSet whether any operation is a compare-and-set
 * @param highestClient the highest client index, or {@link TraceRow#NEXT} if no row specifies one
 * @param highestClientLine the line on which that index occurs
 * @param notes warnings about input that was ignored or reinterpreted
 */
record TraceLines(
        List<TraceRow> rows, boolean hasCompareAndSet, int highestClient, int highestClientLine, List<String> notes) {

    /** Later than the end of any run, and early enough that sums of times do not overflow. */
    private static final long NEVER_NANOS = Long.MAX_VALUE / 4;

    /** Returns the time at which a recorded time is replayed. */
    static long scaled(double nanos, double speed) {
        return Math.min(Math.round(nanos / speed), NEVER_NANOS);
    }

    /** Returns a copy whose times are divided by {@code speed}. */
    TraceLines atSpeed(double speed) {
        List<TraceRow> scaled = rows.stream()
                .map(row -> row.at(scaled((double) row.atNanos(), speed)))
                .toList();
        return new TraceLines(scaled, hasCompareAndSet, highestClient, highestClientLine, notes);
    }

    /**
     * Returns a copy in which the operations of each timestamp are evenly spaced over an interval, which ends no later
     * than the next timestamp.
     */
    TraceLines spreadOver(long intervalNanos) {
        List<TraceRow> spread = new ArrayList<>(rows.size());
        int from = 0;
        while (from < rows.size()) {
            long at = rows.get(from).atNanos();
            int to = countBefore(at + 1);
            long width = to == rows.size()
                    ? intervalNanos
                    : Math.min(intervalNanos, rows.get(to).atNanos() - at);
            for (int i = from; i < to; i++) {
                spread.add(rows.get(i).at(at + (long) ((double) width * (i - from) / (to - from))));
            }
            from = to;
        }
        return new TraceLines(spread, hasCompareAndSet, highestClient, highestClientLine, notes);
    }

    /** Returns the number of operations with the same timestamp as their predecessor. */
    int simultaneous() {
        int count = 0;
        for (int i = 1; i < rows.size(); i++) {
            count += rows.get(i).atNanos() == rows.get(i - 1).atNanos() ? 1 : 0;
        }
        return count;
    }

    /** Returns the greatest common divisor of the gaps between operations, or 0 if all have the same time. */
    long resolutionNanos() {
        long first = rows.get(0).atNanos();
        return rows.stream().mapToLong(row -> row.atNanos() - first).reduce(0, LongMath::gcd);
    }

    /** Returns the number of operations before the given time, relative to the start of the workload. */
    int countBefore(long nanos) {
        int from = 0;
        int to = rows.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (rows.get(middle).atNanos() < nanos) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }
}
