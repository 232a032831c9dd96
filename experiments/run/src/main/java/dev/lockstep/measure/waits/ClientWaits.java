package dev.lockstep.measure.waits;

import static dev.lockstep.measure.waits.AwaitedOperation.NO_CLIENT;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.OperationTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the correct clients of one group are waiting for: their pending operations in invocation order, and a {@link Wait} for the
 * group and for each client and kind of operation. Each check has its own table, because checks may run on different threads.
 */
public final class ClientWaits {

    private static final int ROWS_PER_CLIENT = OperationKind.values().length + 1;

    public final Wait all = new Wait(NO_CLIENT, null);

    /** The rows of the clients, in the order of their first use. */
    final List<Wait> ofClients = new ArrayList<>();

    private final int firstClient;
    private final @Nullable Wait[] rows;
    private final Set<OperationKind> ignored;
    private final BitSet byzantine = new BitSet();
    private final OperationTable<AwaitedOperation> byId = new OperationTable<>();

    private @Nullable AwaitedOperation oldest;
    private @Nullable AwaitedOperation newest;
    private @Nullable AwaitedOperation due;
    private long pending;

    /** Creates a table without rows for single clients. */
    public ClientWaits() {
        this(0, 0, Set.of());
    }

    /**
     * Creates a table with rows for each client, in which all reads count as gets, and all writes as puts.
     *
     * @param ignored the kinds that those rows omit
     */
    ClientWaits(int firstClient, int clients, Set<OperationKind> ignored) {
        this.firstClient = firstClient;
        this.rows = new Wait[clients * ROWS_PER_CLIENT];
        this.ignored = ignored;
    }

    /** Returns the operation that an event begins or ends, if any. Call this once for each event, or never. */
    public @Nullable AwaitedOperation operationOf(long timeNanos, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invocation) {
            AwaitedOperation operation = new AwaitedOperation(timeNanos, invocation);
            AwaitedOperation replaced = byId.put(operation);
            if (replaced != null && replaced.isAwaited()) {
                unlink(replaced); // no completion can name it
            }
            return operation;
        }
        return event instanceof ClientEvent completion ? byId.remove(completion.operationId()) : null;
    }

    /** Applies an event. {@code operation} is the one that a client begins or ends with it, if any. */
    public void follow(long timeNanos, int node, ProtocolEvent event, @Nullable AwaitedOperation operation) {
        if (operation == null) {
            if (event instanceof NodeLifecycle.Crashed || event instanceof NodeLifecycle.Compromised) {
                forget(node, event instanceof NodeLifecycle.Compromised);
            }
        } else if (operation.isAwaited()) {
            complete(timeNanos, operation, event);
        } else if (event instanceof ClientEvent.Invoked && !byzantine.get(node)) {
            invoke(timeNanos, node, operation);
        }
    }

    private void invoke(long timeNanos, int client, AwaitedOperation operation) {
        link(client, operation);
        OperationKind kind = kindOf(operation);
        if (hasRowsFor(kind)) {
            of(client, null).invoke(timeNanos);
            of(client, kind).invoke(timeNanos);
        }
    }

    private void complete(long timeNanos, AwaitedOperation operation, ProtocolEvent completion) {
        boolean isSuccess = completion instanceof ClientEvent.Succeeded;
        all.complete(timeNanos, operation, isSuccess);
        OperationKind kind = kindOf(operation);
        if (hasRowsFor(kind)) {
            of(operation.client, null).complete(timeNanos, operation, isSuccess);
            of(operation.client, kind).complete(timeNanos, operation, isSuccess);
        }
        unlink(operation);
    }

    /** A crash ends the operations of a client without a completion, and nothing is owed to a Byzantine client. */
    private void forget(int node, boolean isByzantine) {
        if (node < firstClient) {
            return;
        }
        byzantine.set(node, isByzantine || byzantine.get(node));
        operations().filter(operation -> operation.client == node).toList().forEach(this::unlink);
        ofClients.stream().filter(wait -> wait.client == node).forEach(Wait::clear);
    }

    private void link(int client, AwaitedOperation operation) {
        operation.client = client;
        operation.older = newest;
        if (newest == null) {
            oldest = operation;
        } else {
            newest.newer = operation;
        }
        newest = operation;
        due = due == null ? operation : due;
        pending++;
    }

    @SuppressWarnings("ReferenceEquality") // a position in the list
    private void unlink(AwaitedOperation operation) {
        due = due == operation ? operation.newer : due;
        if (operation.older == null) {
            oldest = operation.newer;
        } else {
            operation.older.newer = operation.newer;
        }
        if (operation.newer == null) {
            newest = operation.older;
        } else {
            operation.newer.older = operation.older;
        }
        operation.client = NO_CLIENT;
        operation.older = null;
        operation.newer = null;
        pending--;
    }

    OperationKind kindOf(AwaitedOperation operation) {
        return operation.isReadOnly ? OperationKind.GET : OperationKind.PUT;
    }

    boolean hasRowsFor(OperationKind kind) {
        return rows.length > 0 && !ignored.contains(kind);
    }

    /** Returns the row of a client for one kind, or for all kinds. */
    Wait of(int client, @Nullable OperationKind kind) {
        int row = (client - firstClient) * ROWS_PER_CLIENT + (kind == null ? 0 : kind.ordinal() + 1);
        if (rows[row] == null) {
            rows[row] = new Wait(client, kind);
            ofClients.add(rows[row]);
        }
        return Objects.requireNonNull(rows[row]);
    }

    /** Returns the pending operations, oldest first. */
    public Stream<AwaitedOperation> operations() {
        return Stream.iterate(oldest, Objects::nonNull, operation -> operation.newer);
    }

    /** Returns the oldest pending operation that neither this call nor an earlier one skips. Its deadline is the next one. */
    public @Nullable AwaitedOperation skipWhile(Predicate<AwaitedOperation> isSkipped) {
        while (due != null && isSkipped.test(due)) {
            due = due.newer;
        }
        return due;
    }

    /** Makes the skipped operations due again. */
    void rewind() {
        due = oldest;
    }

    public long pending() {
        return pending;
    }

    public boolean isByzantine(int node) {
        return byzantine.get(node);
    }
}
