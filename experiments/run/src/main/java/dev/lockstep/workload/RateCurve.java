package dev.lockstep.workload;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import java.util.Arrays;
import java.util.List;

/**
 * The cumulative expected number of arrivals of a {@link Rate}, and its inverse. Mapping a unit-rate process, evenly
 * spaced or Poisson, through the inverse yields a process with the given time-varying rate (Çinlar, "Introduction to
 * Stochastic Processes", 1975, chapter 4.7).
 */
final class RateCurve {

    /** Longer than any run, but small enough not to overflow. */
    private static final double NEVER_NANOS = 0x1p61;

    /** The expected number of arrivals before each piece. The extra last element is the total. */
    private final double[] countBefore;

    private final double[] startNanos;
    private final double[] fromPerNano;
    private final double[] slope;
    private final boolean repeats;
    /** The inter-arrival time after the last piece. */
    private final double tailIntervalNanos;

    /**
     * Creates the curve of one client.
     *
     * @param clients the number of clients, which share the rate equally
     */
    RateCurve(Rate rate, int clients) {
        List<Rate.Piece> pieces = rate.pieces();
        int count = pieces.size();
        countBefore = new double[count + 1];
        startNanos = new double[count + 1];
        fromPerNano = new double[count];
        slope = new double[count];
        repeats = rate.repeats();
        for (int i = 0; i < count; i++) {
            Rate.Piece piece = pieces.get(i);
            double lastsNanos = piece.lasts().toNanos();
            double to = piece.to() / clients / NANOS_PER_SECOND;
            fromPerNano[i] = piece.from() / clients / NANOS_PER_SECOND;
            slope[i] = lastsNanos == 0 ? 0 : (to - fromPerNano[i]) / lastsNanos;
            countBefore[i + 1] = countBefore[i] + (fromPerNano[i] + to) / 2 * lastsNanos;
            startNanos[i + 1] = startNanos[i] + lastsNanos;
        }
        tailIntervalNanos = NANOS_PER_SECOND * clients / pieces.get(count - 1).to();
    }

    /**
     * Returns the nanoseconds from the start until {@code arrivals} arrivals are expected, or a time beyond any run if
     * they never are.
     */
    long nanosUntil(double arrivals) {
        int last = fromPerNano.length;
        double nanos;
        if (repeats) {
            double rounds = Math.floor(arrivals / countBefore[last]);
            // Clamp, because the remainder may be one ulp outside the period.
            double rest = Math.max(0, Math.min(countBefore[last], arrivals - rounds * countBefore[last]));
            nanos = rounds * startNanos[last] + within(rest);
        } else if (arrivals >= countBefore[last]) {
            double more = arrivals - countBefore[last];
            nanos = startNanos[last] + more * tailIntervalNanos;
        } else {
            nanos = within(arrivals);
        }
        // NaN also maps to never: it occurs when the final rate is 0.
        return nanos < NEVER_NANOS ? (long) nanos : (long) NEVER_NANOS;
    }

    /** Inverts the curve within a single pass over the pieces. */
    private double within(double arrivals) {
        int found = Arrays.binarySearch(countBefore, arrivals);
        int piece = Math.min(found >= 0 ? found : -found - 2, fromPerNano.length - 1);
        while (piece + 1 < fromPerNano.length && countBefore[piece + 1] <= arrivals) {
            // A piece with rate 0 has no arrivals, so skip to its end.
            piece++;
        }
        double more = arrivals - countBefore[piece];
        if (more <= 0) {
            return startNanos[piece];
        }
        double from = fromPerNano[piece];
        // Solve from * t + slope / 2 * t^2 = more, in the form that avoids cancellation.
        return startNanos[piece] + 2 * more / (from + Math.sqrt(Math.max(0, from * from + 2 * slope[piece] * more)));
    }
}
