package dev.lockstep.raft;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.ClientMessage.RequestAccepted;
import dev.lockstep.raft.ClientMessage.RequestTimedOut;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The requests of attached clients that a member has yet to respond to, and their timeouts. */
final class OpenRequests {

    /**
     * Identifies a request.
     *
     * @param scope the session of a write, or the nonce of a read
     */
    record Id(int client, boolean read, long scope, long number) {}

    private final long timeoutNanos;

    /** In arrival order, which is also deadline order. */
    private final Map<Id, Long> deadlinesNanos = new LinkedHashMap<>();

    private int writes;

    OpenRequests(Duration timeout) {
        timeoutNanos = timeout.toNanos();
    }

    /** Registers and acknowledges a request. Returns false if it is a retransmission of an open request. */
    boolean open(NodeContext context, Id id) {
        context.send(id.client(), new RequestAccepted(id.read()));
        if (deadlinesNanos.isEmpty()) {
            context.setTimer(RaftTimer.REQUEST, timeoutNanos);
        }
        boolean isNew = deadlinesNanos.putIfAbsent(id, context.monotonicNanos() + timeoutNanos) == null;
        writes += isNew && !id.read() ? 1 : 0;
        return isNew;
    }

    int writes() {
        return writes;
    }

    boolean isOpen(Id id) {
        return deadlinesNanos.containsKey(id);
    }

    /** Removes a request. Returns whether it was open, in which case the caller must respond to it. */
    boolean close(Id id) {
        boolean wasOpen = deadlinesNanos.remove(id) != null;
        writes -= wasOpen && !id.read() ? 1 : 0;
        return wasOpen;
    }

    void onTimeout(NodeContext context) {
        Iterator<Map.Entry<Id, Long>> oldestFirst = deadlinesNanos.entrySet().iterator();
        while (oldestFirst.hasNext()) {
            Map.Entry<Id, Long> request = oldestFirst.next();
            long remainingNanos = request.getValue() - context.monotonicNanos();
            if (remainingNanos > 0) {
                context.setTimer(RaftTimer.REQUEST, remainingNanos);
                return;
            }
            Id id = request.getKey();
            context.send(id.client(), new RequestTimedOut(id.read(), id.scope(), id.number()));
            oldestFirst.remove();
            writes -= id.read() ? 0 : 1;
        }
    }
}
