package dev.lockstep.tuning;

import dev.lockstep.sweep.Estimate;
import org.jspecify.annotations.Nullable;

/**
 * One step of a search, which changes a single parameter or tries a whole setting.
 *
 * @param number the one-based step number
 * @param path the parameter; {@code known} or {@code model} for a whole setting, whose assignments are in {@code to}
 * @param from the previous value
 * @param to the value that was tried
 * @param value the estimate of the goal with the new value; null if it was not measured
 * @param gain the relative gain over the previous setting, paired by seed; null if it was not measured or the previous
 *     result was 0
 * @param level the significance level of the test; null if no test was made
 * @param verdict the outcome of the step
 * @param reason an explanation of the verdict
 */
public record Step(
        int number,
        String path,
        String from,
        String to,
        @Nullable Estimate value,
        @Nullable Estimate gain,
        @Nullable Double level,
        Verdict verdict,
        String reason) {

    static final String KNOWN = "known";
    static final String MODEL = "model";

    /** Returns what was tried, in {@code --set} syntax. */
    public String assignments() {
        return path.equals(KNOWN) || path.equals(MODEL) ? to : path + "=" + to;
    }
}
