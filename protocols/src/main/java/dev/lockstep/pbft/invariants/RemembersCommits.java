package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;

/**
 * Checks that a replica that sent a commit reports that batch, or one prepared in a later view, in every later
 * view-change message (OSDI'99 §4.4). This holds across crashes only if the prepared state was durable before the
 * commit was sent.
 */
final class RemembersCommits extends PbftInvariant {

    private final RecentBatches batches;
    private final Evidence evidence;
    private final FaultyReplicas faulty;

    RemembersCommits(Evidence evidence, FaultyReplicas faulty, RecentBatches batches) {
        super("remembers-commits", PbftEvent.NewViewAccepted.class);
        this.batches = batches;
        this.evidence = evidence;
        this.faulty = faulty;
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.NewViewAccepted accepted) {
            for (Evidence.Concealed commit : evidence.concealed(accepted)) {
                int replica = commit.replica();
                if (!faulty.wasFaulty(replica)) {
                    InvariantViolation violation = violation("replica " + replica + " omits batch " + commit.sequence()
                                    + " from its view change for view "
                                    + accepted.newView().view() + " after sending a commit for it in view "
                                    + commit.view())
                            .rule("commit-concealed")
                            .nodes(replica)
                            .index(commit.sequence())
                            .term(accepted.newView().view(), commit.view());
                    throw batches.withBatch(violation, commit.sequence(), commit.digest());
                }
            }
        }
    }
}
