package dev.lockstep.pbft;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.RecoveryMessage.NewKey;
import dev.lockstep.pbft.RecoveryMessage.QueryStable;
import dev.lockstep.pbft.RecoveryMessage.ReplyStable;
import dev.lockstep.pbft.ViewMessage.Held;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends and answers the query-stable messages of the estimation protocol (TOCS §5.3). */
final class StableCheckpointQueries {

    private final int id;
    private final int incarnation;
    private final Quorums quorums;
    private final LogOptions log;

    StableCheckpointQueries(int id, int incarnation, Quorums quorums, LogOptions log) {
        this.id = id;
        this.incarnation = incarnation;
        this.quorums = quorums;
        this.log = log;
    }

    /** Multicasts a new-key message and a query-stable message. */
    void multicastQuery(NodeContext context) {
        Key key = Key.of(context, incarnation);
        int others = quorums.replicas() - 1;
        context.charge(CpuWork.SIGN, 1);
        context.charge(CpuWork.MAKE_MAC, others);
        NewKey newKey = new NewKey(id, key.sign(NewKey.signedContent(id, incarnation)));
        QueryStable query = new QueryStable(incarnation, id, key.codes(others));
        for (int replica = 0; replica < quorums.replicas(); replica++) {
            if (replica != id) {
                context.send(replica, newKey);
                context.send(replica, query);
            }
        }
    }

    /**
     * Returns a reply that reports this replica's progress.
     *
     * @param queryIncarnation the incarnation of the querying replica
     * @param running the running replica, or null during estimation, in which case the values are read from disk
     * @param checkpointBefore the last checkpoint that this replica may have taken before its reboot
     */
    ReplyStable reply(NodeContext context, int queryIncarnation, @Nullable PbftNode running, long checkpointBefore) {
        Authenticator mac = Key.of(context, incarnation).codes(1);
        if (running == null) {
            StoredStateSummary stored = StoredStateSummary.read(context.storage(), log);
            List<Held> stable = List.of(stored.stable());
            return new ReplyStable(
                    queryIncarnation, stable, stored.checkpoint(), stored.prePrepared(), stored.view(), id, mac);
        }
        List<Held> held = running.checkpoints().held();
        long taken = Math.max(checkpointBefore, held.getLast().sequence());
        long accepted = Math.max(taken, running.replica().log.highestAccepted());
        return new ReplyStable(
                queryIncarnation, held, taken, accepted, running.replica().view(), id, mac);
    }
}
