package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.Chosen;
import java.util.List;

/**
 * Checks that a view change loses no committed batch (OSDI'99 §4.4). A batch committed in an earlier view must be
 * covered by the new view's checkpoint or be ordered again with the same sequence number, even if it commits after the
 * new view has begun.
 */
final class ViewChangeSafety extends PbftInvariant {

    private final RecentBatches batches;
    private final CommittedBatches committed;
    private long latestView = -1;
    private int firstToEnter;
    private long stable;
    private List<Chosen> chosen = List.of();
    /** The highest sequence number committed before the latest view began. */
    private long committedBefore;

    ViewChangeSafety(CommittedBatches committed, RecentBatches batches) {
        super("view-change-safety", PbftEvent.ViewEntered.class, PbftEvent.Committed.class);
        this.batches = batches;
        this.committed = committed;
    }

    @Override
    boolean isLemma() {
        return true;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.ViewEntered entered) {
            if (entered.view() > latestView) {
                latestView = entered.view();
                firstToEnter = node;
                stable = entered.stableSequence();
                chosen = entered.chosen();
                committedBefore = committed.highest();
            }
            if (entered.view() == latestView) {
                checkNewView(node, entered);
            }
        } else if (event instanceof PbftEvent.Committed commit && commit.view() < latestView) {
            checkLateCommit(node, commit);
        }
    }

    private void checkNewView(int node, PbftEvent.ViewEntered entered) {
        long last = entered.stableSequence();
        for (Chosen choice : entered.chosen()) {
            last = choice.sequence();
            long known = committed.digest(last);
            if (known != 0 && known != choice.digest() && committed.view(last) < entered.view()) {
                InvariantViolation violation = violation("replica " + node + " entered view " + entered.view()
                                + ", which replaces batch " + last + ", committed by replica "
                                + committed.committer(last) + " in view " + committed.view(last))
                        .rule("committed-batch-replaced")
                        .nodes(node, committed.committer(last))
                        .index(last)
                        .term(entered.view(), committed.view(last));
                throw batches.withConflict(violation, last, choice.digest(), known);
            }
        }
        if (last < committedBefore) {
            InvariantViolation violation = violation("replica " + node + " entered view " + entered.view()
                            + ", which ends with batch " + last + " though batch " + committedBefore + " is committed")
                    .rule("committed-batch-dropped")
                    .nodes(node, committed.committer(committedBefore))
                    .index(last, committedBefore)
                    .term(entered.view());
            throw batches.withBatch(violation, committedBefore, committed.digest(committedBefore));
        }
    }

    private void checkLateCommit(int node, PbftEvent.Committed commit) {
        if (commit.sequence() <= stable) {
            return;
        }
        long position = commit.sequence() - stable - 1;
        boolean kept = position < chosen.size() && chosen.get((int) position).digest() == commit.digest();
        if (!kept) {
            InvariantViolation violation = violation("replica " + node + " committed batch " + commit.sequence()
                            + " in view " + commit.view() + " though view " + latestView + " has begun without it")
                    .rule("commit-in-old-view")
                    .nodes(node, firstToEnter)
                    .index(commit.sequence())
                    .term(commit.view(), latestView);
            throw position < chosen.size()
                    ? batches.withConflict(
                            violation,
                            commit.sequence(),
                            commit.digest(),
                            chosen.get((int) position).digest())
                    : batches.withBatch(violation, commit.sequence(), commit.digest());
        }
    }
}
