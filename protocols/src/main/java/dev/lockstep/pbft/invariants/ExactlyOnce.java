package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.IssuedRequests;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.EntryDescription;

/**
 * Checks that no request executes twice, despite retransmissions, or after a later request of its lane (OSDI'99 §4.1).
 */
final class ExactlyOnce extends PbftInvariant {

    private final RecentBatches batches;
    private final IssuedRequests requests;

    ExactlyOnce(IssuedRequests requests, RecentBatches batches) {
        super("exactly-once", PbftEvent.Executed.class);
        this.batches = batches;
        this.requests = requests;
    }

    @Override
    void check(int node, PbftEvent event) {
        requests.observe(node, event);
        Request repeated = requests.repeated();
        if (repeated != null) {
            EntryDescription command = batches.describe(repeated);
            throw violation("replica " + node + " executed " + command + " twice, or after a later request of its lane")
                    .rule("executed-twice")
                    .nodes(node, repeated.client())
                    .operation(command.ids())
                    .index(requests.executedUpTo());
        }
    }
}
