package dev.lockstep.gossip.broadcast;

import dev.lockstep.gossip.broadcast.BroadcastMessage.Announce;
import dev.lockstep.gossip.broadcast.BroadcastMessage.Gossip;
import dev.lockstep.gossip.broadcast.BroadcastMessage.Graft;
import dev.lockstep.gossip.broadcast.BroadcastMessage.Prune;
import dev.lockstep.node.NodeContext;
import java.util.ArrayList;
import java.util.List;

/**
 * One node's Plumtree state. Messages are pushed over eager links and announced over lazy links. A duplicate makes its
 * link lazy, which prunes the eager links to a spanning tree. If an announced message does not arrive, the announcer's
 * link becomes eager, which repairs the tree.
 */
final class Tree {

    private final BroadcastOptions options;
    private final List<Integer> eager = new ArrayList<>();
    private final List<Integer> lazy = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();

    /** An announced message that has not arrived, with its announcers in order of arrival. */
    private static final class Missing {

        private final long id;
        private final List<Integer> announcers = new ArrayList<>();
        private long deadlineNanos;

        Missing(long id, long deadlineNanos) {
            this.id = id;
            this.deadlineNanos = deadlineNanos;
        }
    }

    Tree(BroadcastOptions options) {
        this.options = options;
    }

    /** Returns the total number of eager and lazy links. */
    int links() {
        return eager.size() + lazy.size();
    }

    void neighbourUp(int neighbour) {
        eager.add(neighbour);
    }

    void neighbourDown(int neighbour) {
        eager.remove((Integer) neighbour);
        lazy.remove((Integer) neighbour);
        missing.forEach(entry -> entry.announcers.remove((Integer) neighbour));
    }

    /** Forwards a newly delivered message. */
    void forward(NodeContext context, int from, Gossip next) {
        missing.removeIf(entry -> entry.id == next.id());
        makeEager(from);
        for (int neighbour : eager) {
            if (neighbour != from) {
                context.send(neighbour, next);
            }
        }
        Announce announce = new Announce(next.id());
        for (int neighbour : lazy) {
            if (neighbour != from) {
                context.send(neighbour, announce);
            }
        }
        setTimer(context);
    }

    /** Handles a duplicate by pruning the link on which it arrived. */
    void redundant(NodeContext context, int from) {
        makeLazy(from);
        context.send(from, new Prune());
    }

    void pruned(int from) {
        makeLazy(from);
    }

    void announced(NodeContext context, int from, long id) {
        Missing found = null;
        for (Missing entry : missing) {
            found = entry.id == id ? entry : found;
        }
        if (found == null) {
            found = new Missing(
                    id, context.monotonicNanos() + options.graftTimeout().toNanos());
            missing.add(found);
            setTimer(context);
        }
        found.announcers.add(from);
    }

    /** Stops requesting messages that are too old to be delivered. */
    void abandonUpTo(long id) {
        missing.removeIf(entry -> entry.id <= id);
    }

    void grafted(int from) {
        makeEager(from);
    }

    /** Sends a graft for each overdue message. Announcers are tried in turn, each with the same timeout. */
    void timeout(NodeContext context) {
        long nowNanos = context.monotonicNanos();
        for (Missing entry : missing) {
            if (entry.deadlineNanos <= nowNanos && !entry.announcers.isEmpty()) {
                int announcer = entry.announcers.remove(0);
                entry.deadlineNanos = nowNanos + options.graftTimeout().toNanos();
                makeEager(announcer);
                context.emit(new BroadcastEvent.Grafted(entry.id));
                context.send(announcer, new Graft(entry.id));
            }
        }
        // drop messages with no announcer left; a later announcement starts over
        missing.removeIf(entry -> entry.deadlineNanos <= nowNanos);
        setTimer(context);
    }

    private void setTimer(NodeContext context) {
        if (missing.isEmpty()) {
            context.cancelTimer(BroadcastTimer.MISSING);
            return;
        }
        long next = Long.MAX_VALUE;
        for (Missing entry : missing) {
            next = Math.min(next, entry.deadlineNanos);
        }
        context.setTimer(BroadcastTimer.MISSING, Math.max(0, next - context.monotonicNanos()));
    }

    private void makeEager(int neighbour) {
        if (lazy.remove((Integer) neighbour)) {
            eager.add(neighbour);
        }
    }

    private void makeLazy(int neighbour) {
        if (eager.remove((Integer) neighbour)) {
            lazy.add(neighbour);
        }
    }
}
