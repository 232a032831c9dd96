package dev.lockstep.threads.net;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.threads.scheduler.Incarnation;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Delays the packets that a node sends to itself. The host delivers such a message at once and at no cost, so a process that polls
 * one of its own ports would otherwise stop virtual time.
 */
final class Loopback {

    private static final long LATENCY_NANOS = 100_000;

    private final Queue<InFlight> packets = new ArrayDeque<>();

    private record InFlight(long dueNanos, Message packet) {}

    /** Sends a packet, or holds it if it is for this node. */
    void send(NodeContext context, int to, Message packet) {
        if (to == context.id()) {
            packets.add(new InFlight(context.monotonicNanos() + LATENCY_NANOS, packet));
        } else {
            context.send(to, packet);
        }
    }

    /** Delivers the packets that are due, and returns the monotonic time of the next, or {@link Incarnation#NEVER}. */
    long deliver(NodeContext context) {
        while (!packets.isEmpty() && packets.element().dueNanos <= context.monotonicNanos()) {
            context.send(context.id(), packets.remove().packet);
        }
        return packets.isEmpty() ? Incarnation.NEVER : packets.element().dueNanos;
    }
}
