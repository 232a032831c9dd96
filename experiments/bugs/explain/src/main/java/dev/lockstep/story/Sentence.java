package dev.lockstep.story;

import java.util.Locale;

/**
 * One sentence of a causal trace.
 *
 * @param event the number of the dispatched event that it describes, starting at 1
 * @param timeNanos the virtual time
 * @param node the node that it concerns, or -1
 * @param text the sentence, without a timestamp
 */
public record Sentence(long event, long timeNanos, int node, String text) {

    /** Formats the time in seconds with millisecond precision. */
    public String seconds() {
        return seconds(timeNanos);
    }

    static String seconds(long timeNanos) {
        return String.format(Locale.ROOT, "%.3f s", timeNanos / 1e9);
    }
}
