package dev.lockstep.kernel;

/**
 * Brings what the next events are about into the cache, some events at a time. Messages that are under way, timers and nodes
 * lie all over the memory; handled one after the other each would stall the processor, read together their cache misses
 * overlap. It only reads, and changes nothing about the run.
 */
final class Prefetcher {

    /** So many events at a time: more than the misses that a core can have under way. */
    private static final int EVENTS = 32;

    /** With fewer messages than this under way they are in the cache anyway. */
    private static final int MANY_MESSAGES = 1 << 13;

    /** The same for nodes. */
    private static final int MANY_NODES = 1 << 11;

    private final Agenda agenda;
    private final NodeTable nodes;
    private final TimerTable timers;
    private final Callback callback;
    private final MessageSlab slab;
    private final int partitions;
    private final long[] events = new long[EVENTS];
    private final int[] receivers = new int[EVENTS];
    private final int[] waking = new int[EVENTS];
    private int eventsLeft;

    /** Keeps the reads from being optimised away. */
    long touched;

    Prefetcher(Agenda agenda, MessageSlab slab, NodeTable nodes, TimerTable timers, Callback callback, int partitions) {
        this.partitions = partitions;
        this.nodes = nodes;
        this.timers = timers;
        this.callback = callback;
        this.agenda = agenda;
        this.slab = slab;
    }

    /** To be called before each event is taken from the agenda. */
    void beforeEvent() {
        if (--eventsLeft < 0) {
            look();
        }
    }

    private void look() {
        eventsLeft = EVENTS;
        boolean hasManyNodes = nodes.count() / partitions >= MANY_NODES;
        if (!hasManyNodes && slab.highWater() < MANY_MESSAGES) {
            return;
        }
        int count = agenda.upcoming(events);
        int arrivals = 0;
        int timeouts = 0;
        long sum = 0;
        for (int i = 0; i < count; i++) {
            long about = Agenda.about(events[i]);
            if (Agenda.kind(events[i]) == Agenda.ARRIVAL) {
                sum += slab.touch((int) about);
                receivers[arrivals++] = slab.to((int) about);
            } else if (Agenda.kind(events[i]) == Agenda.TIMER) {
                sum += timers.touchSlot(TimerTable.slotOf(about));
                waking[timeouts++] = timers.node(TimerTable.slotOf(about));
            }
        }
        touched += hasManyNodes ? sum + touchNodes(arrivals, timeouts) : sum;
        eventsLeft = Math.max(1, count) - 1;
    }

    /** In passes of their own: which nodes they are is known only when the first reads have come back. */
    private long touchNodes(int arrivals, int timeouts) {
        long sum = 0;
        for (int i = 0; i < arrivals; i++) {
            sum += nodes.touch(receivers[i]);
        }
        for (int i = 0; i < timeouts; i++) {
            sum += nodes.touch(waking[i]) + timers.touch(waking[i]) + callback.touch(waking[i]);
        }
        return sum;
    }
}
