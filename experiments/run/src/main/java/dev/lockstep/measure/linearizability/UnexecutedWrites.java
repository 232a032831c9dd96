package dev.lockstep.measure.linearizability;

import dev.lockstep.measure.linearizability.LinearizabilityProof.Pending;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.protocol.Operation;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one key that may still take effect, abandoned ones included. Equal writes, such as deletes, differ only
 * in identity.
 *
 * <p>Writes mostly execute in the order of their invocation, so they wait in a queue. One that is overtaken moves to a
 * hash table, and so is passed only once, even if it never executes.
 */
@LookupOnly("overtaken writes are found by identity")
@SuppressWarnings("ReferenceEquality")
final class UnexecutedWrites {

    /** The hash table is rebuilt when it has shrunk by this factor. */
    private static final int MAX_SHRINKAGE = 16;

    /** The newest queued write. A queue is a ring, in which the oldest write follows the newest. */
    private @Nullable Pending queue;

    /** The queue of each object's overtaken writes; null if there are none. */
    private @Nullable IdentityHashMap<Operation, Pending> overtaken;

    private int peakOvertaken;

    void add(Pending write) {
        link(queue, write);
        queue = write;
    }

    /** Removes and returns the oldest write of this object, if any. */
    @Nullable
    Pending take(Operation operation) {
        Pending write = takeOvertaken(operation);
        while (write == null && queue != null) {
            Pending oldest = unlinkOldest(queue);
            queue = oldest == queue ? null : queue;
            if (oldest.operation == operation) {
                write = oldest;
            } else {
                addOvertaken(oldest);
            }
        }
        return write;
    }

    private void addOvertaken(Pending write) {
        if (overtaken == null) {
            overtaken = new IdentityHashMap<>(2);
        }
        link(overtaken.put(write.operation, write), write);
        peakOvertaken = Math.max(peakOvertaken, overtaken.size());
    }

    private @Nullable Pending takeOvertaken(Operation operation) {
        if (overtaken == null) {
            return null;
        }
        Pending newest = overtaken.remove(operation);
        if (newest == null) {
            return null;
        }
        Pending oldest = unlinkOldest(newest);
        if (oldest != newest) {
            overtaken.put(operation, newest);
        } else if (overtaken.size() <= peakOvertaken / MAX_SHRINKAGE) {
            peakOvertaken = overtaken.size();
            overtaken = overtaken.isEmpty() ? null : new IdentityHashMap<>(overtaken);
        }
        return oldest;
    }

    private static void link(@Nullable Pending newest, Pending write) {
        if (newest != null) {
            write.next = newest.next;
            newest.next = write;
        }
    }

    private static Pending unlinkOldest(Pending newest) {
        Pending oldest = newest.next;
        newest.next = oldest.next;
        oldest.next = oldest;
        return oldest;
    }
}
