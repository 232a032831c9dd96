package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.PbftEvent;
import java.util.BitSet;

/**
 * Whoever committed to a batch says in each later view change that it is prepared, or that another one is since (OSDI'99 §4.4):
 * so it was on disk before it was said, and is not forgotten in a crash.
 */
final class RemembersCommits extends PbftInvariant {

    private final Evidence evidence;
    private final FaultyReplicas faulty;

    RemembersCommits(Evidence evidence, FaultyReplicas faulty) {
        super("remembers-commits", PbftEvent.NewViewAccepted.class);
        this.evidence = evidence;
        this.faulty = faulty;
    }

    @Override
    boolean isStep() {
        return true;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.NewViewAccepted accepted) {
            BitSet concealing = evidence.concealing(accepted);
            for (int replica = concealing.nextSetBit(0); replica >= 0; replica = concealing.nextSetBit(replica + 1)) {
                if (!faulty.wasFaulty(replica)) {
                    throw violation("replica " + replica + " omits a batch from its view change for view "
                                    + accepted.newView().view() + " after sending a commit for it")
                            .rule("commit-concealed")
                            .nodes(replica)
                            .term(accepted.newView().view());
                }
            }
        }
    }
}
