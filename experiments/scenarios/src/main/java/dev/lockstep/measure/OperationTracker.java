package dev.lockstep.measure;

import dev.lockstep.host.SummaryLog;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Milestones;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Matches the completion of each operation with its invocation and its milestones, and notifies the client-side metrics.
 * Groups are tracked separately and may call this object concurrently. Listeners are always notified in the total order
 * of events, on one thread at a time.
 */
final class OperationTracker {

    /** Receives operations. Clients are identified by zero-based index. */
    interface Listener {
        void invoked(long timeNanos, int client, long operationId, boolean isReadOnly);

        void ended(long timeNanos, int client, OperationSummary operation);

        void crashed(long timeNanos, int client);
    }

    private final int firstClient;
    private final long measuredFromNanos;
    private final @Nullable Milestones milestones;

    /** The pending operations of each group. Group g uses the ids that are congruent to g. */
    private final InFlightOperations[] pending;

    /** The operation that each group is completing. */
    private final OperationSummary[] completing;

    /** The operation that is being read from a log. */
    private final OperationSummary logged;

    private final SummaryLog.Reader invocations = this::readInvocation;
    private final SummaryLog.Reader completions = this::readCompletion;
    private final SummaryLog.Reader crashes = (timeNanos, fields) -> notifyCrashed(timeNanos, (int) fields.nextLong());

    private SummaryLog.Source logs = SummaryLog.Source.NONE;
    private Listener[] listeners = {};

    /**
     * Creates the tracker of one run.
     *
     * @param firstClient the node id of the first client
     * @param measuredFromNanos the milestones of operations that are invoked earlier are not read
     */
    OperationTracker(int firstClient, int groups, long measuredFromNanos, @Nullable Milestones milestones) {
        this.firstClient = firstClient;
        this.measuredFromNanos = measuredFromNanos;
        this.milestones = milestones;
        int phaseEnds = milestones == null ? 0 : milestones.phases().size() - 1;
        pending = new InFlightOperations[groups];
        completing = new OperationSummary[groups];
        Arrays.setAll(pending, group -> new InFlightOperations());
        Arrays.setAll(completing, group -> new OperationSummary(phaseEnds));
        logged = new OperationSummary(phaseEnds);
    }

    int groups() {
        return pending.length;
    }

    void addListener(Listener listener) {
        listeners = Arrays.copyOf(listeners, listeners.length + 1);
        listeners[listeners.length - 1] = listener;
    }

    void attach(SummaryLog.Source source) {
        logs = source;
    }

    void invoked(long timeNanos, int node, ClientEvent.Invoked invoked) {
        int client = node - firstClient;
        long id = invoked.operationId();
        SummaryLog log = logs.of(node);
        pending[groupOf(id, client, log)].add(invoked, client, timeNanos);
        boolean isReadOnly = invoked.operation().isReadOnly();
        if (log == null) {
            notifyInvoked(timeNanos, client, id, isReadOnly);
        } else {
            log.begin(timeNanos, invocations);
            log.addLong((long) client << 1 | (isReadOnly ? 1 : 0));
            log.addLong(id);
        }
    }

    /** Returns false, and notifies no listener, if the operation is not pending. */
    boolean completed(long timeNanos, int node, ClientEvent completion) {
        int client = node - firstClient;
        SummaryLog log = logs.of(node);
        int group = groupOf(completion.operationId(), client, log);
        InFlightOperations table = pending[group];
        int slot = table.remove(completion.operationId());
        if (slot == InFlightOperations.ABSENT) {
            return false;
        }
        OperationSummary operation = completing[group];
        operation.setRequest(table.client(slot), table.operation(slot), table.startNanos(slot));
        operation.setCompletion(completion);
        if (milestones != null && operation.isSuccess() && operation.startNanos >= measuredFromNanos) {
            operation.hasPhases = milestones.ends(operation.id, operation.phaseEndsNanos);
            operation.detail = operation.isReadOnly ? milestones.wayOfRead(operation.id) : null;
        }
        if (log == null) {
            notifyEnded(timeNanos, client, operation);
        } else {
            log.begin(timeNanos, completions);
            log.addLong(client);
            operation.writeTo(log);
        }
        return true;
    }

    void crashed(long timeNanos, int node) {
        SummaryLog log = logs.of(node);
        if (log == null) {
            notifyCrashed(timeNanos, node - firstClient);
        } else {
            log.begin(timeNanos, crashes);
            log.addLong(node - firstClient);
        }
    }

    /** Visits the pending operations, whose ids are not set. No partition may be running ahead. */
    void forEachPending(Consumer<OperationSummary> visitor) {
        OperationSummary operation = new OperationSummary(0);
        for (InFlightOperations table : pending) {
            for (int slot : table.slots()) {
                operation.setRequest(table.client(slot), table.operation(slot), table.startNanos(slot));
                visitor.accept(operation);
            }
        }
    }

    private int groupOf(long operationId, int client, @Nullable SummaryLog log) {
        if (pending.length == 1) {
            return 0;
        }
        int group = Math.floorMod(operationId, pending.length);
        if (log != null && group != client % pending.length) {
            // the other group may be running on another thread, so the run must be repeated in order
            throw new IllegalStateException(
                    "client " + (firstClient + client) + " reported operation " + operationId + " of another group");
        }
        return group;
    }

    private void readInvocation(long timeNanos, SummaryLog.Fields fields) {
        long packed = fields.nextLong();
        notifyInvoked(timeNanos, (int) (packed >> 1), fields.nextLong(), (packed & 1) != 0);
    }

    private void readCompletion(long timeNanos, SummaryLog.Fields fields) {
        int client = (int) fields.nextLong();
        logged.readFrom(fields);
        notifyEnded(timeNanos, client, logged);
    }

    private void notifyInvoked(long timeNanos, int client, long operationId, boolean isReadOnly) {
        for (Listener listener : listeners) {
            listener.invoked(timeNanos, client, operationId, isReadOnly);
        }
    }

    private void notifyEnded(long timeNanos, int client, OperationSummary operation) {
        for (Listener listener : listeners) {
            listener.ended(timeNanos, client, operation);
        }
    }

    private void notifyCrashed(long timeNanos, int client) {
        for (Listener listener : listeners) {
            listener.crashed(timeNanos, client);
        }
    }
}
