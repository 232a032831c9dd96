package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.IssuedRequests;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.statemachine.OutcomeDigest;

/**
 * Checks that the result a client accepts for an ordered request equals the result of its committed execution,
 * whichever happens first. Unordered reads are left to the linearizability checker.
 */
final class RepliesMatchExecution extends PbftInvariant {

    private final RecentBatches batches;
    private final IssuedRequests requests;

    RepliesMatchExecution(IssuedRequests requests, RecentBatches batches) {
        super("answered-is-executed", PbftEvent.Answered.class, PbftEvent.Executed.class);
        this.batches = batches;
        this.requests = requests;
    }

    @Override
    void check(int node, PbftEvent event) {
        requests.observe(node, event);
        if (event instanceof PbftEvent.Answered answered && answered.ordered()) {
            long outcomeDigest = OutcomeDigest.of(answered.outcome());
            if (!requests.recordReply(node, answered.lane(), answered.timestamp(), outcomeDigest)) {
                throw violation(batches.invocations().describe(answered.operationId()) + " returned "
                                + OperationText.outcome(answered.outcome())
                                + ", which differs from the executed result")
                        .rule("reply-contradicts-execution")
                        .nodes(node)
                        .operation(answered.operationId());
            }
        }
        Request contradicted = requests.contradicted();
        if (contradicted != null) {
            EntryDescription command = batches.describe(contradicted);
            throw violation(command + " got a reply that differs from the executed result of replica " + node)
                    .rule("execution-contradicts-reply")
                    .nodes(node, contradicted.client())
                    .operation(command.ids())
                    .index(requests.executedUpTo());
        }
    }
}
