package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.IssuedRequests;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.EntryDescription;

/** Checks that every executed request was issued by its client. */
final class Validity extends PbftInvariant {

    private final RecentBatches batches;
    private final IssuedRequests requests;

    Validity(IssuedRequests requests, RecentBatches batches) {
        super("validity", PbftEvent.Asked.class, PbftEvent.Executed.class);
        this.batches = batches;
        this.requests = requests;
    }

    @Override
    void check(int node, PbftEvent event) {
        requests.observe(node, event);
        Request invented = requests.neverIssued();
        if (invented != null) {
            EntryDescription command = batches.describe(invented);
            throw violation("replica " + node + " executed " + command + " in a request that its client never sent")
                    .rule("request-never-sent")
                    .nodes(node, invented.client())
                    .operation(command.ids())
                    .index(requests.executedUpTo());
        }
    }
}
