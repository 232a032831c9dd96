package dev.lockstep.network;

import dev.lockstep.host.Postponed;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Admits streams to one of the {@link DownstreamQueues} while its backlog is within the limit. Waiting streams get equal byte rates, by
 * self-clocked fair queueing (Golestani, 1994), so a heartbeat does not wait for the bulk transfers of other streams.
 */
final class Gate {

    private record Turn(long finishBytes, long number, Shaper.Flow flow, Postponed message) {}

    private static final Comparator<Turn> ORDER =
            Comparator.comparingLong(Turn::finishBytes).thenComparingLong(Turn::number);

    private final long queueNanos;

    /** The turns that arrived in order, as those of equal messages do. It always has the last turn. */
    private final Deque<Turn> waiting = new ArrayDeque<>(1);

    /** The other turns. */
    private final Queue<Turn> overtaking = new PriorityQueue<>(1, ORDER);

    private long idleAtNanos;
    private long servedBytes;
    private long turns;
    private boolean isScheduled;

    Gate(long queueNanos) {
        this.queueNanos = queueNanos;
    }

    /** Adds work to the backlog. */
    void accept(long nowNanos, long workNanos) {
        idleAtNanos = Math.max(idleAtNanos, nowNanos) + workNanos;
    }

    boolean isOpen(long nowNanos) {
        return hasRoom(nowNanos) && waiting.isEmpty();
    }

    /** Resumes a flow when it is its turn and the queue has room. */
    void await(Shaper.Flow flow, Postponed message, long bytes, long nowNanos) {
        Turn turn = new Turn(servedBytes + bytes, turns++, flow, message);
        boolean isLast = waiting.isEmpty() || waiting.getLast().finishBytes <= turn.finishBytes;
        (isLast ? waiting : overtaking).add(turn);
        schedule(nowNanos);
    }

    private Queue<Turn> queueOfNext() {
        return overtaking.isEmpty() || ORDER.compare(waiting.element(), overtaking.element()) < 0
                ? waiting
                : overtaking;
    }

    private boolean hasRoom(long nowNanos) {
        return idleAtNanos - queueNanos <= nowNanos;
    }

    private void schedule(long nowNanos) {
        if (!isScheduled && !waiting.isEmpty()) {
            isScheduled = true;
            long atNanos = Math.max(nowNanos, idleAtNanos - queueNanos);
            queueOfNext().element().message.act(atNanos, () -> admit(atNanos));
        }
    }

    private void admit(long nowNanos) {
        while (hasRoom(nowNanos) && !waiting.isEmpty()) {
            Turn turn = queueOfNext().remove();
            servedBytes = turn.finishBytes;
            turn.flow.resume(nowNanos);
        }
        isScheduled = false;
        schedule(nowNanos);
    }
}
