package dev.lockstep.story;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.trace.Dispatch;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks each node's latest activity and pending operations. Unlike the {@link EventRecorder}, it always follows a run to its
 * end.
 */
final class WaitLog {

    private static final int MAX_LOSSES = 50_000;

    private final Map<Integer, NodeLog> nodes = new HashMap<>();
    private final Map<Integer, ObservedEvent> faults = new TreeMap<>();
    private final RingBuffer<EventRecorder.Loss> losses = new RingBuffer<>(MAX_LOSSES);
    private long lossCount;
    private @Nullable Dispatch last;
    private final Multiset<Held> held = LinkedHashMultiset.create();

    /** A message that an in-order link has neither delivered nor dropped. */
    record Held(long sentNanos, int from, int to, String kind) {}

    /** A message to or from a peer. */
    record Contact(long timeNanos, int peer, String kind) {}

    record Expiry(long timeNanos, Timer timer) {}

    /** The latest activity of one node. */
    static final class NodeLog {

        /** The invocations of pending operations, oldest first. */
        final Map<Long, ObservedEvent> pending = new LinkedHashMap<>();

        /** The latest protocol event of each class. */
        final Map<Class<?>, ObservedEvent> latest = new HashMap<>();

        @Nullable
        ObservedEvent progress;

        /** The invocation of the first operation that has failed since the last success. */
        @Nullable
        ObservedEvent firstFailed;

        @Nullable
        ObservedEvent lastFailure;

        @Nullable
        Contact sent;

        @Nullable
        Contact received;

        boolean isPaused;

        private void follow(ObservedEvent observed) {
            ProtocolEvent event = observed.payload();
            progress = event.isProgress() ? observed : progress;
            if (event instanceof ClientEvent.Invoked invoked) {
                pending.put(invoked.operationId(), observed);
            } else if (event instanceof ClientEvent completion) {
                ObservedEvent invocation = pending.remove(completion.operationId());
                boolean hasFailed = !(event instanceof ClientEvent.Succeeded);
                firstFailed = !hasFailed ? null : firstFailed == null ? invocation : firstFailed;
                lastFailure = hasFailed ? observed : lastFailure;
            } else if (event instanceof NodeLifecycle.Crashed) {
                pending.clear();
                latest.clear();
                isPaused = false;
            } else if (event instanceof NodeLifecycle.Paused || event instanceof NodeLifecycle.Resumed) {
                isPaused = event instanceof NodeLifecycle.Paused;
            } else if (!(event instanceof NodeLifecycle)) {
                latest.put(event.getClass(), observed);
            }
        }
    }

    void add(ObservedEvent observed) {
        if (observed.payload() instanceof FaultEvent.Began began) {
            faults.put(began.index(), observed);
        } else if (observed.payload() instanceof FaultEvent.Ended ended) {
            faults.remove(ended.index());
        } else if (observed.node() >= 0) {
            of(observed.node()).follow(observed);
        }
    }

    void add(Dispatch dispatch) {
        last = dispatch;
        if (dispatch.content() instanceof Message message
                && dispatch.from() >= 0
                && dispatch.from() != dispatch.node()) {
            of(dispatch.node()).received = new Contact(dispatch.timeNanos(), dispatch.from(), message.kindName());
        }
    }

    void add(EventRecorder.Loss loss) {
        losses.add(loss);
        lossCount++;
        sent(loss.sentNanos(), loss.from(), loss.to(), loss.name());
    }

    void sent(long timeNanos, int from, int to, String kind) {
        if (!held.isEmpty()) {
            held.remove(new Held(timeNanos, from, to, kind));
        }
        noteContact(timeNanos, from, to, kind);
    }

    void held(long timeNanos, int from, int to, String kind) {
        held.add(new Held(timeNanos, from, to, kind));
        noteContact(timeNanos, from, to, kind);
    }

    Collection<Held> stillHeld() {
        return held;
    }

    /** Records a send unless a later one is known: a message may be reported again once its outcome is decided. */
    private void noteContact(long timeNanos, int from, int to, String kind) {
        NodeLog sender = of(from);
        if (from != to && (sender.sent == null || sender.sent.timeNanos <= timeNanos)) {
            sender.sent = new Contact(timeNanos, to, kind);
        }
    }

    /**
     * Returns the timer that this node handled in the last event. A violation may have ended the callback before it
     * rearmed the timer.
     */
    Optional<Expiry> lastExpired(int node) {
        return last != null && last.node() == node && last.content() instanceof Timer timer
                ? Optional.of(new Expiry(last.timeNanos(), timer))
                : Optional.empty();
    }

    NodeLog of(int node) {
        return nodes.computeIfAbsent(node, unseen -> new NodeLog());
    }

    /** Returns the start events of the active faults. */
    Collection<ObservedEvent> faults() {
        return faults.values();
    }

    /** Returns the most recently lost messages, oldest first. */
    List<EventRecorder.Loss> losses() {
        return losses.inOrder();
    }

    boolean hasAllLosses() {
        return lossCount <= MAX_LOSSES;
    }
}
