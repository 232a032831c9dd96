package dev.lockstep.measure.linearizability;

import dev.lockstep.check.History;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import java.util.Arrays;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for Byzantine clients in an operation history. Such a client may send any write at any time, and its responses mean
 * nothing. So each write that it invoked, or that was executed in its name, is indeterminate from the time of the compromise.
 */
public final class ByzantineClients {

    private final History<Operation, Outcome> history;
    private final SortedMap<Integer, Long> compromisedNanos = new TreeMap<>();

    /** Writes that were never invoked get negative ids. */
    private long lastForgedId = -1;

    private boolean hasReportedContent;
    private boolean hasReportedOnlyId;

    public ByzantineClients(History<Operation, Outcome> history) {
        this.history = history;
    }

    public void add(int client, long timeNanos) {
        compromisedNanos.putIfAbsent(client, timeNanos);
    }

    public int count() {
        return compromisedNanos.size();
    }

    public boolean contains(int client) {
        return !compromisedNanos.isEmpty() && compromisedNanos.containsKey(client);
    }

    /** Records an operation of a Byzantine client, which never completes. */
    public void invoke(long id, int client, Operation operation) {
        if (!operation.isReadOnly()) {
            history.invoke(id, client, Objects.requireNonNull(compromisedNanos.get(client)), operation);
        }
    }

    /** Adds the executed writes that the history lacks, and returns the ids of all writes in execution order. */
    public long[] completeHistory(ExecutionOrder order) {
        long[] succeeded = history.entries().stream()
                .filter(entry -> entry.completion() == History.Completion.OK)
                .mapToLong(History.Entry::id)
                .sorted()
                .toArray();
        ExecutionOrderResolver resolver = new ExecutionOrderResolver(history);
        order.tell(new ExecutionOrder.Listener() {
            @Override
            public void answered(long operationId) {
                hasReportedOnlyId = true;
                resolver.answered(operationId);
            }

            @Override
            public void answered(long operationId, int client, Operation operation) {
                hasReportedContent = true;
                if (contains(client) && Arrays.binarySearch(succeeded, operationId) < 0) {
                    unanswered(client, operation);
                } else {
                    resolver.answered(operationId);
                }
            }

            @Override
            public void unanswered(int client, Operation operation) {
                hasReportedContent = true;
                if (!resolver.resolve(client, operation)
                        && contains(client)
                        && operation instanceof KeyValueOperation) {
                    invoke(--lastForgedId, client, operation);
                    resolver.answered(lastForgedId);
                }
            }
        });
        return resolver.ids();
    }

    /** Returns why the history may lack writes, or null if it is complete. */
    @Nullable
    public String whyIncomplete() {
        return compromisedNanos.isEmpty() || (hasReportedContent && !hasReportedOnlyId)
                ? null
                : "client " + compromisedNanos.firstKey()
                        + " is Byzantine, and the protocol's execution order does not report what it wrote";
    }
}
