package dev.lockstep.realtime;

import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The events that one callback emitted, in order. The node's thread fills the batch, hands it to the coordinator, and
 * never touches it again.
 */
final class CallbackEffects implements CoordinatorInput {

    private final int node;
    private final int incarnation;
    private final List<Emitted> events = new ArrayList<>(4);
    private @Nullable Throwable failure;
    private long endNanos;

    /** An event and its time. */
    record Emitted(long timeNanos, ProtocolEvent event) {}

    CallbackEffects(int node, int incarnation) {
        this.node = node;
        this.incarnation = incarnation;
    }

    void add(Emitted event) {
        events.add(event);
    }

    /** Marks the callback as having thrown. The events that it emitted still count. */
    void fail(Throwable thrown) {
        failure = thrown;
    }

    /** Returns what the callback threw, in which case the node must be crashed, or else null. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    void close(long nowNanos) {
        endNanos = nowNanos;
    }

    int node() {
        return node;
    }

    /** Returns the number of times that the node had crashed before this callback. */
    int incarnation() {
        return incarnation;
    }

    List<Emitted> events() {
        return events;
    }

    /** Returns the time at which the callback ended. */
    long endNanos() {
        return endNanos;
    }
}
