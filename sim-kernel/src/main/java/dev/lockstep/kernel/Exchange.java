package dev.lockstep.kernel;

import dev.lockstep.node.Message;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Carries messages between partitions. They wait in their sender's outbox until the window ends, and then join the receiver's
 * queue by sending partition and in the order of sending. So ties do not depend on how the partitions were interleaved.
 */
final class Exchange {
    private final IntUnaryOperator partitionOf;
    private Outbox[] open;
    private Outbox[] closed;
    private boolean hasClosedMessages;
    private long windowEndNanos;

    /** Whether some outbox was ever used. Until then nothing costs time in proportion to the number of partitions. */
    private boolean isUsed;

    Exchange(int partitions, IntUnaryOperator partitionOf) {
        this.partitionOf = partitionOf;
        open = Stream.generate(() -> new Outbox(partitions)).limit(partitions).toArray(Outbox[]::new);
        closed = Stream.generate(() -> new Outbox(partitions)).limit(partitions).toArray(Outbox[]::new);
    }

    /** Takes a message if it leaves the sender's partition, and returns whether it does. */
    boolean takes(int sender, long atNanos, int from, int to, Message message, long hash, int sizeBytes, long cause) {
        int receiver = partitionOf.applyAsInt(to);
        if (receiver == sender) {
            return false;
        }
        if (!isUsed) {
            isUsed = true;
        }
        open[sender].add(receiver, Math.max(atNanos, windowEndNanos + 1), from, to, message, hash, sizeBytes, cause);
        return true;
    }

    /** The earliest arrival of a message that was sent in this window, or {@link Long#MAX_VALUE}. */
    long earliestNanos() {
        long earliest = Long.MAX_VALUE;
        for (int sender = 0; isUsed && sender < open.length; sender++) {
            earliest = Math.min(earliest, open[sender].earliestNanos());
        }
        return earliest;
    }

    /** Begins the next window. Returns whether there are messages, which each partition must then {@link #receive}. */
    boolean nextWindow(long endNanos) {
        windowEndNanos = endNanos;
        hasClosedMessages = earliestNanos() < Long.MAX_VALUE;
        if (hasClosedMessages) {
            Outbox[] empty = closed;
            closed = open;
            open = empty;
            Arrays.stream(closed).forEach(Outbox::close);
        }
        return hasClosedMessages;
    }

    /** Queues the messages that a partition was sent in the previous window, unless it has done so. */
    void receive(int receiver, VirtualTimeSender queue) {
        for (int sender = 0; hasClosedMessages && sender < closed.length; sender++) {
            closed[sender].drainInto(receiver, queue);
        }
    }
}
