package dev.lockstep.curves;

import java.util.Locale;

/**
 * A shape that needs an explanation. The metric's means over the confirming seeds are {@code y1} at {@code x1} and
 * {@code y2} at {@code x2}, where {@code x1 <= x2}.
 *
 * @param seconds the length of the load in the confirming runs
 */
record Flag(Curve curve, Gauge gauge, Kind kind, double x1, double y1, double x2, double y2, double seconds) {

    enum Kind {
        /** A worse resource gives a better result. */
        INVERSION,
        /** The metric jumps up as the parameter grows. */
        RISE,
        /** The metric jumps down as the parameter grows. */
        FALL,
        /** Runs in this range lack the metric, so the scan cannot see its shape. */
        ABSENT
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "%s %s %s: %.4g at %.5g, %.4g at %.5g", curve.name(), gauge.metric, kind, y1, x1, y2, x2);
    }
}
