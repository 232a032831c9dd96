package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.AskedRequests;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.statemachine.OutcomeDigest;

/**
 * Nothing is answered to a client that does not come about: each answer to an ordered request is what that gives when it is
 * committed, before or after. Answers to reads that are not ordered are judged by linearizability.
 */
final class AnsweredIsExecuted extends PbftInvariant {

    private final AskedRequests requests;

    AnsweredIsExecuted(AskedRequests requests) {
        super("answered-is-executed", PbftEvent.Answered.class, PbftEvent.Executed.class);
        this.requests = requests;
    }

    @Override
    void check(int node, PbftEvent event) {
        requests.follow(node, event);
        if (event instanceof PbftEvent.Answered answered && answered.ordered()) {
            long mark = OutcomeDigest.of(answered.outcome());
            if (!requests.isAnswer(node, answered.lane(), answered.timestamp(), mark)) {
                throw violation("client " + node + " completed operation " + answered.operationId() + " with "
                                + answered.outcome() + ", which differs from the executed result")
                        .rule("reply-contradicts-execution")
                        .nodes(node)
                        .operation(answered.operationId());
            }
        }
        Request contradicted = requests.contradicted();
        if (contradicted != null) {
            throw violation("request " + contradicted.timestamp() + " of lane " + contradicted.lane() + " of client "
                            + contradicted.client() + " got a reply that differs from the executed result: "
                            + contradicted.operation())
                    .rule("execution-contradicts-reply")
                    .nodes(node, contradicted.client())
                    .index(requests.executedUpTo());
        }
    }
}
