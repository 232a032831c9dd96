package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.Audience;
import dev.lockstep.gossip.SeenItems;
import dev.lockstep.gossip.swim.UserEvent.Delivered;
import dev.lockstep.gossip.swim.UserEvent.Source;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * Tracks each user event until no member of its {@link Audience} is waiting for it. A finished event occupies only one bit.
 */
final class UserEventTracker {

    private final BitSet members = new BitSet();
    private final Map<Long, Spread> pending = new LinkedHashMap<>();

    private final SeenItems seen = new SeenItems();

    private final ObjLongConsumer<Spread> finished;
    private long accepted;

    /** The progress of one event. */
    static final class Spread {
        final long item;

        /** The number of events that were accepted before it. */
        final int index;

        final long startNanos;
        final Audience audience;

        /** The live members that have delivered it. */
        final BitSet holders = new BitSet();

        /** The lowest Lamport time of any copy. A client's retry can make a second member accept the event. */
        long lamportTime = Long.MAX_VALUE;

        boolean isRepaired;

        private Spread(long item, int index, long startNanos, BitSet members) {
            this.index = index;
            this.item = item;
            this.startNanos = startNanos;
            this.audience = new Audience(members);
        }
    }

    /**
     * Creates a tracker that calls {@code finished} with each event and the time at which the last member stopped
     * waiting for it.
     */
    UserEventTracker(ObjLongConsumer<Spread> finished) {
        this.finished = finished;
    }

    void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Delivered delivered) {
            deliver(timeNanos, node, delivered);
        } else if (event instanceof SwimEvent.Joined) {
            members.set(node);
        } else if ((event instanceof SwimEvent.Departed || event instanceof NodeLifecycle.Crashed)
                && members.get(node)) {
            remove(timeNanos, node);
        }
    }

    long accepted() {
        return accepted;
    }

    /**
     * Returns a live view of the events that some member is waiting for, oldest first. Removing an event stops tracking
     * it.
     */
    Collection<Spread> pending() {
        return pending.values();
    }

    private void deliver(long timeNanos, int node, Delivered delivered) {
        long item = delivered.item();
        if (seen.add(item)) {
            pending.put(item, new Spread(item, Math.toIntExact(accepted++), timeNanos, members));
        }
        Spread spread = pending.get(item);
        if (spread == null) {
            return;
        }
        spread.lamportTime = Math.min(spread.lamportTime, delivered.lamportTime());
        spread.holders.set(node, members.get(node));
        spread.isRepaired |= spread.audience.waiting().get(node) && delivered.source() == Source.SYNC;
        spread.audience.deliver(node);
        if (spread.audience.waiting().isEmpty()) {
            pending.remove(item);
            finished.accept(spread, timeNanos);
        }
    }

    private void remove(long timeNanos, int node) {
        members.clear(node);
        for (Iterator<Spread> spreads = pending().iterator(); spreads.hasNext(); ) {
            Spread spread = spreads.next();
            spread.holders.clear(node);
            if (spread.audience.interrupt(node) && spread.audience.waiting().isEmpty()) {
                spreads.remove();
                finished.accept(spread, timeNanos);
            }
        }
    }
}
