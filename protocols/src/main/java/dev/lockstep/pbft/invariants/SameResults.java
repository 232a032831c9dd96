package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.SequenceTable;
import dev.lockstep.random.Mix;

/** Checks that all correct replicas compute the same results for a batch, as a deterministic state machine must. */
final class SameResults extends PbftInvariant {

    private final RecentBatches batches;
    private final CommittedBatches committed;
    private final SequenceTable results = new SequenceTable();

    /** The first replica that executed each batch. */
    private final SequenceTable executors = new SequenceTable();

    SameResults(CommittedBatches committed, RecentBatches batches) {
        super("same-results", PbftEvent.Executed.class, PbftEvent.CheckpointStable.class);
        this.batches = batches;
        this.committed = committed;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Executed executed) {
            long resultsHash = 1;
            for (int i = 0; i < executed.batch().size(); i++) {
                resultsHash = Mix.mix(resultsHash, executed.outcome(i));
            }
            resultsHash |= 1;
            long known = results.get(executed.sequence());
            if (known == 0) {
                results.set(executed.sequence(), resultsHash);
                executors.set(executed.sequence(), node);
            } else if (known != resultsHash) {
                int other = (int) executors.get(executed.sequence());
                InvariantViolation violation = violation("the results of replica " + node + " for batch "
                                + executed.sequence() + " differ from the earlier results of replica " + other)
                        .rule("different-results")
                        .nodes(node, other)
                        .index(executed.sequence());
                throw batches.withBatch(
                        violation, executed.sequence(), executed.batch().digest());
            }
        } else {
            results.discardUpTo(committed.horizon());
            executors.discardUpTo(committed.horizon());
        }
    }
}
