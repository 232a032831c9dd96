package dev.lockstep.threshold;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive windows of one run that crossed a threshold.
 *
 * @param run the label of the run
 * @param worst the worst value, in the unit of the metric; null if a window had none because no operation succeeded
 * @param text that value with its unit, or why there is none
 */
public record Breach(
        String run,
        double fromSeconds,
        double untilSeconds,
        @Nullable Double worst,
        String text) {

    /** Returns the interval, such as {@code 5s to 15s}. */
    public String interval() {
        return time(fromSeconds) + " to " + time(untilSeconds);
    }

    static String time(double seconds) {
        return BigDecimal.valueOf(seconds)
                        .setScale(3, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString() + "s";
    }
}
