package dev.lockstep.measure.linearizability;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/** Periodically takes the writes out of a protocol's incremental execution order, so that they can go to a file. */
@LookupOnly("writes are found by id")
final class OrderSpool implements ExecutionOrder.Listener {

    /** Far below a batch of the full checker, which needs the order of all but a batch's newest operations. */
    private static final int PERIOD_WRITES = 1 << 12;

    /** The limit on the writes that an order may omit or report again. */
    private static final int MAX_WRITES = 1 << 15;

    private final ExecutionOrder order;
    private final LongConsumer executed;

    /** The writes that the order has not reported yet. */
    private final Map<Long, Request> unordered = new HashMap<>();

    private final SetMultimap<Request, Long> idsByRequest = LinkedHashMultimap.create();
    private long writes;
    private int reported;

    private record Request(int client, Operation write) {}

    /** Creates a spool that passes the id of each write to {@code executed}, once and in order. */
    OrderSpool(ExecutionOrder order, LongConsumer executed) {
        this.order = order;
        this.executed = executed;
    }

    /** Returns false if the order cannot be spooled in bounded memory and time. */
    boolean observe(int node, ClientEvent event) {
        if (event instanceof ClientEvent.Failed) {
            remove(event.operationId());
        } else if (event instanceof ClientEvent.Invoked invoked
                && !invoked.operation().isReadOnly()) {
            Request request = new Request(node, invoked.operation());
            unordered.put(invoked.operationId(), request);
            idsByRequest.put(request, invoked.operationId());
            if (++writes % PERIOD_WRITES == 0) {
                reported = 0;
                order.tell(this);
                order.retainOnly(unordered::containsKey);
            }
        }
        return unordered.size() <= MAX_WRITES && reported <= MAX_WRITES;
    }

    @Override
    public void answered(long operationId) {
        reported++;
        if (remove(operationId)) {
            executed.accept(operationId);
        }
    }

    @Override
    public void unanswered(int client, Operation operation) {
        idsByRequest.get(new Request(client, operation)).stream().findFirst().ifPresent(this::answered);
    }

    private boolean remove(long operationId) {
        Request request = unordered.remove(operationId);
        return request != null && idsByRequest.remove(request, operationId);
    }
}
