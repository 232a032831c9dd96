package dev.lockstep.threshold;

/**
 * A change in the state of a windowed threshold during a run.
 *
 * @param threshold the threshold as originally written
 * @param isCrossed true if the window crossed the threshold, false if it is the first to meet it again
 * @param seconds the end of the window, since the start of the run
 * @param value the value in that window with its unit, or why there is none
 * @param isLast whether the threshold changed so often that the run reports no further alerts for it
 */
public record ThresholdAlert(String threshold, boolean isCrossed, double seconds, String value, boolean isLast) {

    /** Returns the alert as one line. */
    public String text() {
        return threshold + (isCrossed ? " CROSSED at " : " recovered at ") + Breach.time(seconds) + ": " + value
                + (isLast ? " (flapping: further alerts are suppressed)" : "");
    }
}
