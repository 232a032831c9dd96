package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.RecentInvocations;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.statemachine.Command;

/** Checks that no operation is executed twice, however often its client retries (§8; dissertation 6.3). */
final class ExactlyOnce extends RaftInvariant {

    private final ExecutedOperations operations;
    private final RecentInvocations invocations;

    ExactlyOnce(Cluster cluster, ExecutedOperations operations, RecentInvocations invocations) {
        super("exactly-once", cluster, RaftEvent.EntriesApplied.class);
        this.operations = operations;
        this.invocations = invocations;
    }

    @Override
    void check(int node, RaftEvent event) {
        operations.update(event);
        Command.Execute repeated = operations.repeated();
        if (repeated != null) {
            EntryDescription command = invocations.describe(repeated.client(), repeated.operation());
            throw violation("server " + node + " executed " + command
                            + " twice, or after its client had stopped waiting for it")
                    .rule("executed-twice")
                    .nodes(node, repeated.client())
                    .operation(command.ids())
                    .index(operations.lastIndex());
        }
    }
}
