package dev.lockstep.measure.linearizability;

import dev.lockstep.check.History;
import dev.lockstep.check.History.Completion;
import dev.lockstep.check.History.Entry;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps a protocol's execution order to operation ids in the history, including operations that executed but whose
 * response never arrived.
 */
public final class ExecutionOrderResolver implements ExecutionOrder.Listener {

    private final History<Operation, Outcome> history;
    private long[] ids = new long[64];
    private int size;
    /** The operations without a response, by client and request. Built on first use. */
    private @Nullable Map<ClientRequest, Deque<Long>> open;

    ExecutionOrderResolver(History<Operation, Outcome> history) {
        this.history = history;
    }

    public static long[] of(History<Operation, Outcome> history, ExecutionOrder order) {
        ExecutionOrderResolver found = new ExecutionOrderResolver(history);
        order.tell(found);
        return found.ids();
    }

    long[] ids() {
        return Arrays.copyOf(ids, size);
    }

    @Override
    public void answered(long operationId) {
        if (size == ids.length) {
            ids = Arrays.copyOf(ids, 2 * size);
        }
        ids[size++] = operationId;
    }

    @Override
    public void unanswered(int client, Operation operation) {
        resolve(client, operation);
    }

    /** Appends the client's first matching operation without a response, and returns whether there is one. */
    boolean resolve(int client, Operation operation) {
        if (open == null) {
            open = open();
        }
        Deque<Long> same = open.get(new ClientRequest(client, operation));
        Long first = same == null ? null : same.poll();
        if (first != null) {
            answered(first);
        }
        return first != null;
    }

    @LookupOnly("operations are found by what they ask for")
    private Map<ClientRequest, Deque<Long>> open() {
        Map<ClientRequest, Deque<Long>> found = new HashMap<>();
        for (Entry<Operation, Outcome> entry : history.entries()) {
            if (entry.completion() == Completion.PENDING || entry.completion() == Completion.UNKNOWN) {
                found.computeIfAbsent(
                                new ClientRequest(entry.client(), entry.operation()), unseen -> new ArrayDeque<>(1))
                        .add(entry.id());
            }
        }
        return found;
    }

    private record ClientRequest(int client, Operation operation) {}
}
