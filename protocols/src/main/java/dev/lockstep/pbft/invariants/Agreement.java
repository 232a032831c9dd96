package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;

/**
 * Checks that no two correct replicas commit different batches with the same sequence number, even in different views
 * (OSDI'99 §4.2, §4.4).
 */
final class Agreement extends PbftInvariant {

    private final RecentBatches batches;
    private final CommittedBatches committed;

    Agreement(CommittedBatches committed, RecentBatches batches) {
        super("agreement", PbftEvent.Committed.class, PbftEvent.CheckpointStable.class);
        this.batches = batches;
        this.committed = committed;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Committed commit) {
            long known = committed.commit(node, commit.sequence(), commit.view(), commit.digest());
            if (known != 0 && known != commit.digest()) {
                int other = committed.committer(commit.sequence());
                InvariantViolation violation = violation(
                                "replica " + node + " committed a batch with sequence number " + commit.sequence()
                                        + " in view " + commit.view() + " that differs from the one replica " + other
                                        + " committed in view "
                                        + committed.view(commit.sequence()))
                        .rule("different-batch")
                        .nodes(node, other)
                        .index(commit.sequence())
                        .term(commit.view(), committed.view(commit.sequence()));
                throw batches.withConflict(violation, commit.sequence(), commit.digest(), known);
            }
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            committed.recordStable(node, stable.sequence());
        }
    }
}
