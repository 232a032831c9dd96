package dev.lockstep.pbft.client;

import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.statemachine.OutcomeDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The replies that one lane has received. An invariant checks its results against these, not against its own tally. */
final class ReplyAudit {
    private final List<Reply> replies = new ArrayList<>(0);

    /** Records a reply that came from the replica it names. */
    void add(Reply reply) {
        replies.add(reply);
    }

    void clear() {
        replies.clear();
    }

    /** Returns the replicas that have replied to the lane's request with this result, in this view if it is ordered. */
    PbftEvent.Believed certificate(OutstandingRequest lane, Outcome result, long view) {
        long digest = OutcomeDigest.of(result);
        BitSet committed = new BitSet();
        BitSet all = new BitSet();
        for (Reply reply : replies) {
            if (reply.timestamp() == lane.timestamp && reply.resultDigest() == digest) {
                if (!reply.tentative()) {
                    committed.set(reply.replica());
                }
                if (lane.readOnly || reply.view() == view) {
                    all.set(reply.replica());
                }
            }
        }
        return new PbftEvent.Believed(lane.number, lane.timestamp, !lane.readOnly, committed, all);
    }
}
