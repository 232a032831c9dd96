package dev.lockstep.kernel;

import dev.lockstep.node.Timer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The timers of all nodes in a node loop. Postponing a timer is a single store: when its queued event pops early, it is
 * queued again for the new deadline. Moving a deadline earlier queues a new event with a new generation, and the stale
 * event is ignored when it pops. Cancelling is also a single store.
 */
final class TimerTable {

    /** The deadline of a timer that is not set. */
    private static final long UNSET = Long.MAX_VALUE;
    /** The deadline of a timer that has expired and is waiting in the inbox of a busy node. */
    private static final long EXPIRED = Long.MAX_VALUE - 1;

    private static final long NOT_QUEUED = -1;

    /** Longs per slot; a slot fills half a cache line. */
    private static final int STRIDE = 4;

    private static final int DEADLINE = 0;
    private static final int QUEUED_AT = 1;
    /** The generation in the high half, and the node in the low half. */
    private static final int GENERATION_AND_NODE = 2;
    /** The number of the event during which the timer was set. */
    private static final int CAUSE = 3;

    private static final int GENERATION_BITS = 29;
    private static final long GENERATION_MASK = (1L << GENERATION_BITS) - 1;

    private final EnumSlots slots;
    private final Agenda agenda;
    private long[] table = new long[0];

    TimerTable(Agenda agenda, EnumSlots slots) {
        this.slots = slots;
        this.agenda = agenda;
    }

    void ensureNodes(int nodes) {
        slots.ensureNodes(nodes);
    }

    /** Returns the slot that a queued event's argument refers to. */
    static int slotOf(long argument) {
        return (int) (argument >>> GENERATION_BITS);
    }

    /** Prefetches the state that setting one of a node's timers reads; see {@link Prefetcher}. */
    long touch(int node) {
        return slots.touch(node);
    }

    /** Prefetches both ends of a slot, which may span two cache lines. */
    long touchSlot(int slot) {
        return table[slot * STRIDE + DEADLINE] + table[slot * STRIDE + CAUSE];
    }

    Timer timer(int slot) {
        return (Timer) slots.constant(node(slot), slot);
    }

    int node(int slot) {
        return (int) table[slot * STRIDE + GENERATION_AND_NODE];
    }

    /** Returns a node's pending timers with their deadlines in virtual time, not local time. */
    Map<Timer, Long> deadlines(int node) {
        Map<Timer, Long> deadlines = new LinkedHashMap<>();
        int first = slots.firstSlot(node);
        for (int slot = first; first >= 0 && slot < first + slots.count(node); slot++) {
            long deadline = table[slot * STRIDE + DEADLINE];
            if (deadline < EXPIRED) {
                deadlines.put(timer(slot), deadline);
            }
        }
        return deadlines;
    }

    long cause(int slot) {
        return table[slot * STRIDE + CAUSE];
    }

    void set(int node, Timer timer, long deadlineNanos, long causeEvent) {
        int slot = slots.claim(node, timer, timer.ordinal());
        if (slots.size() * STRIDE > table.length) {
            grow();
        }
        int at = slot * STRIDE;
        table[at + DEADLINE] = deadlineNanos;
        table[at + CAUSE] = causeEvent;
        long queuedAt = table[at + QUEUED_AT];
        if (queuedAt == NOT_QUEUED || deadlineNanos < queuedAt) {
            long generation = (table[at + GENERATION_AND_NODE] >>> 32) + 1;
            table[at + GENERATION_AND_NODE] = generation << 32 | node;
            queue(slot, deadlineNanos);
        }
    }

    void cancel(int node, Timer timer) {
        int slot = slots.find(node, timer, timer.ordinal());
        if (slot >= 0) {
            table[slot * STRIDE + DEADLINE] = UNSET;
        }
    }

    void cancelAll(int node) {
        int first = slots.firstSlot(node);
        if (first >= 0) {
            for (int slot = first; slot < first + slots.count(node); slot++) {
                table[slot * STRIDE + DEADLINE] = UNSET;
            }
        }
    }

    /**
     * Handles a popped timer event. Returns the slot if the timer expires now, and otherwise -1. The timer remains
     * expired until it is {@linkplain #takeExpired taken}, set or cancelled.
     */
    int pop(long argument, long nowNanos) {
        int slot = slotOf(argument);
        int at = slot * STRIDE;
        if ((argument & GENERATION_MASK) != (table[at + GENERATION_AND_NODE] >>> 32 & GENERATION_MASK)) {
            return -1;
        }
        long deadline = table[at + DEADLINE];
        table[at + QUEUED_AT] = NOT_QUEUED;
        if (deadline >= EXPIRED) {
            return -1;
        }
        if (deadline > nowNanos) {
            queue(slot, deadline);
            return -1;
        }
        table[at + DEADLINE] = EXPIRED;
        return slot;
    }

    /** Clears an expired timer and returns true, or returns false if it was set or cancelled after it expired. */
    boolean takeExpired(int slot) {
        int at = slot * STRIDE;
        if (table[at + DEADLINE] != EXPIRED) {
            return false;
        }
        table[at + DEADLINE] = UNSET;
        return true;
    }

    /** Scales the remaining time of a node's timers after its clock rate has changed. */
    void rescale(int node, long nowNanos, double factor) {
        int first = slots.firstSlot(node);
        if (first < 0) {
            return;
        }
        for (int slot = first; slot < first + slots.count(node); slot++) {
            long deadline = table[slot * STRIDE + DEADLINE];
            if (deadline < EXPIRED) {
                long rescaled = nowNanos + (long) Math.ceil((deadline - nowNanos) * factor);
                if (rescaled < 0) {
                    table[slot * STRIDE + DEADLINE] = UNSET;
                } else {
                    set(node, timer(slot), rescaled, cause(slot));
                }
            }
        }
    }

    private void queue(int slot, long deadlineNanos) {
        int at = slot * STRIDE;
        table[at + QUEUED_AT] = deadlineNanos;
        long generation = table[at + GENERATION_AND_NODE] >>> 32 & GENERATION_MASK;
        agenda.add(deadlineNanos, Agenda.TIMER, (long) slot << GENERATION_BITS | generation);
    }

    private void grow() {
        int old = table.length;
        table = Arrays.copyOf(table, Math.max(slots.size() * STRIDE, old * 2));
        for (int at = old; at < table.length; at += STRIDE) {
            table[at + DEADLINE] = UNSET;
            table[at + QUEUED_AT] = NOT_QUEUED;
        }
    }
}
