package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.RecentInvocations;
import dev.lockstep.raft.RaftEvent;

/**
 * Checks that every response to a client belongs to a committed operation and carries that operation's outcome.
 * {@link CommittedStays} checks that committed entries are never lost.
 */
final class AcknowledgedIsCommitted extends RaftInvariant {

    private final ExecutedOperations operations;
    private final RecentInvocations invocations;

    AcknowledgedIsCommitted(Cluster cluster, ExecutedOperations operations, RecentInvocations invocations) {
        super("acknowledged-is-committed", cluster, RaftEvent.EntriesApplied.class, RaftEvent.Answered.class);
        this.operations = operations;
        this.invocations = invocations;
    }

    @Override
    void check(int node, RaftEvent event) {
        operations.update(event);
        if (event instanceof RaftEvent.Answered answered
                && !operations.wasExecuted(node, answered.session(), answered.sequence(), answered.outcome())) {
            throw violation(invocations.describe(answered.operationId()) + " returned "
                            + OperationText.outcome(answered.outcome())
                            + ", but no such operation is committed with that outcome")
                    .rule("not-committed")
                    .nodes(node)
                    .operation(answered.operationId());
        }
    }
}
