package dev.lockstep.measure.window;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The client operations of one interval of a run. Completions count in the interval in which they occur.
 *
 * @param failed the operations that ended with an error
 * @param abandoned the operations that a client gave up without knowing the outcome
 * @param pending the operations in flight at the end
 * @param latency the latency of the operations that succeeded
 */
@Internal
public record OperationWindow(
        long startNanos,
        long endNanos,
        long invoked,
        long failed,
        long abandoned,
        long pending,
        LatencySummary latency) {

    public long succeeded() {
        return latency.count();
    }

    /** Returns the number of operations that ended in this window, with any outcome. */
    public long completed() {
        return succeeded() + failed + abandoned;
    }

    /** Returns whether no operation was in flight at any time in this window. */
    public boolean isIdle() {
        return completed() == 0 && pending == 0;
    }

    /**
     * Returns the value of a metric in this window, in the unit of the metric registry. Latency is empty if no
     * operation succeeded, and throughput if the window is idle. {@code succeeded}, {@code failed} and
     * {@code abandoned} are fractions of the completed operations, and empty without any.
     *
     * @param name a name or alias from {@link #names}
     * @throws IllegalArgumentException for any other name; the message suggests a similar one
     */
    public OptionalDouble value(String name) {
        return WindowMetric.named(name).value(this);
    }

    /** Returns the names and aliases that {@link #value} accepts. */
    public static List<String> names() {
        return WindowMetric.SPELLINGS;
    }

    /**
     * Validates a name for {@link #value}, and returns its canonical form.
     *
     * @throws IllegalArgumentException if windows have no such metric; the message suggests a similar name
     */
    public static String requireMetric(String name) {
        return WindowMetric.named(name).name();
    }
}
