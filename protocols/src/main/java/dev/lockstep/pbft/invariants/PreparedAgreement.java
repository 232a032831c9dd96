package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.SequenceTable;

/**
 * Checks that no two correct replicas prepare different batches with the same view and sequence number (OSDI'99 §4.2).
 * Only the latest view of each sequence number is checked.
 */
final class PreparedAgreement extends PbftInvariant {

    private final RecentBatches batches;
    private final CommittedBatches committed;
    private final SequenceTable digests = new SequenceTable();
    /** The view of each prepared batch, plus one so that 0 means absent. */
    private final SequenceTable views = new SequenceTable();

    /** The first replica that prepared each batch. */
    private final SequenceTable preparers = new SequenceTable();

    PreparedAgreement(CommittedBatches committed, RecentBatches batches) {
        super("prepared-agreement", PbftEvent.Prepared.class, PbftEvent.CheckpointStable.class);
        this.batches = batches;
        this.committed = committed;
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Prepared prepared) {
            long sequence = prepared.sequence();
            long view = views.get(sequence) - 1;
            if (prepared.view() > view) {
                views.set(sequence, prepared.view() + 1);
                digests.set(sequence, prepared.digest());
                preparers.set(sequence, node);
            } else if (prepared.view() == view && digests.get(sequence) != prepared.digest()) {
                int other = (int) preparers.get(sequence);
                InvariantViolation violation = violation(
                                "replica " + node + " prepared a batch with sequence number " + sequence + " in view "
                                        + view + " that differs from the one replica " + other + " prepared")
                        .rule("different-batch")
                        .nodes(node, other)
                        .index(sequence)
                        .term(view);
                throw batches.withConflict(violation, sequence, prepared.digest(), digests.get(sequence));
            }
        } else {
            digests.discardUpTo(committed.horizon());
            views.discardUpTo(committed.horizon());
            preparers.discardUpTo(committed.horizon());
        }
    }
}
