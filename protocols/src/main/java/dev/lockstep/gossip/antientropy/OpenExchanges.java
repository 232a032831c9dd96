package dev.lockstep.gossip.antientropy;

import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Done;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.RuntimeFeature;
import java.util.Map;
import java.util.TreeMap;

/**
 * A replica's own unfinished exchanges. One opens with the first response, so an unreachable peer delays nothing.
 *
 * <p>In each period, the replica asks whether the peer has more to send, and it gives up after ten silent periods.
 */
final class OpenExchanges {
    /** An exchange is abandoned if its peer has been silent for more periods than this. */
    static final int SILENT_PERIODS = 10;

    /** The time of the latest step of each exchange, by peer. */
    private final Map<Integer, Long> heardNanos = new TreeMap<>();

    int size() {
        return heardNanos.size();
    }

    /** Records a step of an exchange. One without a reply ends it, and the initiator is told so. */
    void handled(NodeContext context, int peer, int initiator, boolean hasReplied) {
        if (!RuntimeFeature.PACED_EXCHANGES.isIn(context)) {
            return;
        }
        if (initiator == context.id()) {
            heardNanos.compute(peer, (id, before) -> hasReplied ? context.monotonicNanos() : null);
        } else if (!hasReplied) {
            context.send(peer, new Done(false, Done.UNASKED));
        }
    }

    void receive(NodeContext context, int peer, Done done) {
        if (done.isQuestion()) {
            context.send(peer, new Done(false, done.markNanos()));
        } else if (done.markNanos() == Done.UNASKED) {
            heardNanos.remove(peer);
        } else {
            heardNanos.remove(peer, done.markNanos());
        }
    }

    /** The question and its answer queue behind the data, so they tell a lost message from a slow one. */
    void tick(NodeContext context, long periodNanos) {
        heardNanos.values().removeIf(nanos -> (context.monotonicNanos() - nanos) / SILENT_PERIODS > periodNanos);
        heardNanos.forEach((peer, nanos) -> context.send(peer, new Done(true, nanos)));
    }
}
