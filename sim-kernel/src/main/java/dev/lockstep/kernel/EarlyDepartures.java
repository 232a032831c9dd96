package dev.lockstep.kernel;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decides how far ahead the departure of a message is certain. Until then, the network gets the message at the end of its callback,
 * with its departure time, and no event is needed.
 *
 * <p>That is at most a millisecond, and never beyond the next of the {@link Interventions} or the end of the run. So a planned fault
 * meets exactly the messages that leave after it. An action that was not known in time may still crash the sender. Its early messages
 * are then <em>recalled</em>: they are dropped on arrival. Any other such action misses them.
 *
 * <p>A run with early departures is not event for event the same as one without: simultaneous events can swap, and a connection sees
 * its next message sooner. A search must repeat a run exactly after it has replaced a trigger or a live intervention by a planned
 * fault. So each node loop gives its first {@value #EXACT_MESSAGES} departures an event, which covers a typical generated run.
 *
 * <p>Only global actions change this state while several node loops run, so those may read it concurrently.
 */
final class EarlyDepartures {

    static final long EXACT_MESSAGES = 250_000;

    private static final long MAX_LEAD_NANOS = 1_000_000;

    /** Those of the node loop whose actions may affect any node. */
    final Interventions global = new Interventions();

    /** No message that leaves after this time is passed early. */
    private long endNanos;

    /** By node, the ascending times of the crashes that interrupted a callback. */
    private long[] @Nullable [] crashes = new long[0][];

    private boolean isOff;

    EarlyDepartures(long endNanos) {
        this.endNanos = endNanos;
    }

    void extendTo(long laterEndNanos) {
        endNanos = isOff ? endNanos : laterEndNanos;
    }

    /** Gives each later departure its own event, for a caller that may intervene after any event. */
    void switchOff() {
        isOff = true;
        endNanos = 0;
    }

    /** Returns the latest departure of a node that is certain now. */
    long certainUntil(int node, long nowNanos, Interventions local) {
        // a process that has just restarted must escape the recall of its predecessor
        if (isRecalled(node, nowNanos + 1)) {
            return nowNanos;
        }
        long untilNanos = Math.min(endNanos, Math.min(global.nextNanos(), local.nextNanos()) - 1);
        return nowNanos + Math.clamp(untilNanos - nowNanos, 0, MAX_LEAD_NANOS);
    }

    /** Recalls the early messages of a node that would have left after now. */
    void recall(int node, long nowNanos) {
        if (node >= crashes.length) {
            crashes = Arrays.copyOf(crashes, Math.max(node + 1, 2 * crashes.length));
        }
        long[] earlier = crashes[node];
        long[] times = earlier == null ? new long[1] : Arrays.copyOf(earlier, earlier.length + 1);
        times[times.length - 1] = nowNanos;
        crashes[node] = times;
    }

    /** Returns whether any message of a sender has been recalled, which is cheaper to find out than its departure. */
    boolean hasRecalls(int node) {
        return node >= 0 && node < crashes.length && crashes[node] != null;
    }

    /** Returns whether the early messages of a node that leave at this time are recalled. */
    boolean isRecalled(int node, long departureNanos) {
        long[] times = hasRecalls(node) ? crashes[node] : null;
        if (times != null) {
            for (int i = times.length - 1; i >= 0; i--) {
                if (times[i] < departureNanos) {
                    return departureNanos - times[i] <= MAX_LEAD_NANOS;
                }
            }
        }
        return false;
    }
}
