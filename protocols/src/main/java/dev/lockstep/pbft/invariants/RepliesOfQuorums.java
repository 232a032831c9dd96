package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;

/**
 * A client believes no result that only faulty replicas may have given (OSDI'99 §4.1), and none that may be taken back or is
 * outdated: to a read, or before an operation is committed, more than half of n + f must say the same (thesis §5.1.2, §5.1.3).
 * Where reads are answered at once, so many must know of a write that each such read meets a correct one of them.
 */
final class RepliesOfQuorums extends PbftInvariant {

    private final int quorum;
    private final int fewest;

    RepliesOfQuorums(PbftOptions options, int replicas, int f) {
        super("replies-of-quorums", PbftEvent.Believed.class);
        quorum = (replicas + f) / 2 + 1;
        int safe = options.optimizations().readOnly() ? Math.max(f + 1, replicas + f + 1 - quorum) : f + 1;
        // who sets a number wants to see what it leads to
        int asked = options.clients().replyQuorum();
        fewest = asked > 0 ? Math.min(asked, safe) : safe;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Believed believed
                && believed.replicas().cardinality() < quorum
                && (!believed.ordered() || believed.committed().cardinality() < fewest)) {
            throw violation("client " + node + " accepted the replies of replicas " + believed.replicas()
                            + ", of which " + believed.committed() + " report a commit, for request "
                            + believed.timestamp() + " of lane " + believed.lane())
                    .rule("too-few-replies")
                    .nodes(node)
                    .nodes(believed.replicas());
        }
    }
}
