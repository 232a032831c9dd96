package dev.lockstep.bft;

import dev.lockstep.node.Displayed;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.replication.ClientMessage.Request;
import java.util.List;

/**
 * The client requests of one block, as taken from a {@link RequestPool}.
 *
 * @param requests the requests in the order of their execution, each signed by its client
 */
public record Batch(List<Signed<Request>> requests) implements RecordMessage, Displayed {

    /** The batch without requests. */
    public static final Batch EMPTY = new Batch(List.of());

    /** Copies the list. */
    public Batch {
        requests = List.copyOf(requests);
    }

    /** Returns whether there are no requests. */
    public boolean isEmpty() {
        return requests.isEmpty();
    }

    /** Returns the operations. A request that is not validly signed is shown in full. */
    @Override
    @Internal
    public Object displayed() {
        return requests.stream()
                .map(request -> request.isAuthentic() ? request.value().operation() : request)
                .toList();
    }

    @Override
    public String toString() {
        return displayed().toString();
    }
}
