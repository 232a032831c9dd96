package dev.lockstep.workload;

import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.List;

/**
 * What the lines of a trace say.
 *
 * @param rows the operations, in the order of time
 * @param compares whether there is a compare-and-set among them
 * @param highestClient the highest number of a client; {@link TraceRow#NEXT} if none is named
 * @param highestClientLine the line that names it
 * @param notes what of the lines users may take for read, but was not
 */
record TraceLines(List<TraceRow> rows, boolean compares, int highestClient, int highestClientLine, List<String> notes) {

    /** These lines with the operations of each timestamp evenly spaced over an interval, which ends by the next timestamp. */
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
        return new TraceLines(spread, compares, highestClient, highestClientLine, notes);
    }

    /** The number of operations that have the same time as the one before. */
    int simultaneous() {
        int count = 0;
        for (int i = 1; i < rows.size(); i++) {
            count += rows.get(i).atNanos() == rows.get(i - 1).atNanos() ? 1 : 0;
        }
        return count;
    }

    /** The longest interval that divides all gaps between operations; 0 if all have the same time. */
    long resolutionNanos() {
        long first = rows.get(0).atNanos();
        return rows.stream().mapToLong(row -> row.atNanos() - first).reduce(0, LongMath::gcd);
    }

    /** The number of operations that come before a time, counted from the start of the workload. */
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
