package dev.lockstep.measure;

import dev.lockstep.protocol.ClientEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the progress of one client. The client is starved if an operation stays pending or its operations keep
 * failing.
 */
final class ClientProgress {

    /** Fewer consecutive failures may result from unlucky choices of replica. */
    private static final int MIN_FAILURES = 5;

    /** The corresponding minimum for reads or writes alone, which may be rare. */
    private static final int MIN_FAILURES_OF_KIND = 20;

    /**
     * A lack of progress.
     *
     * @param operation the id of the pending operation, or of the last failed one
     */
    record Wait(String rule, long operation, long sinceNanos, String symptom) {}

    /** The pending operations, in invocation order. */
    private final Map<Long, Pending> pending = new LinkedHashMap<>();

    private final Failures all = new Failures("operations", MIN_FAILURES);
    private final Failures reads = new Failures("reads", MIN_FAILURES_OF_KIND);
    private final Failures writes = new Failures("writes", MIN_FAILURES_OF_KIND);
    private final boolean servesReads;
    private final Backlog backlog;
    private final boolean completesEveryOperation;
    private long succeededNanos = -1;
    private long failedNanos = -1;

    private record Pending(long id, long invokedNanos, boolean isRead) {}

    ClientProgress(boolean servesReads, boolean completesEveryOperation, Backlog backlog) {
        this.backlog = backlog;
        this.completesEveryOperation = completesEveryOperation;
        this.servesReads = servesReads;
    }

    void follow(long timeNanos, ClientEvent event) {
        long id = event.operationId();
        if (event instanceof ClientEvent.Invoked invoked) {
            if (servesReads || !invoked.operation().isReadOnly()) {
                pending.put(id, new Pending(id, timeNanos, invoked.operation().isReadOnly()));
            }
            return;
        }
        Pending completed = pending.remove(id);
        if (completed == null) {
            return;
        }
        Failures kind = completed.isRead ? reads : writes;
        if (event instanceof ClientEvent.Succeeded) {
            backlog.succeeded(completed.invokedNanos, timeNanos);
            succeededNanos = timeNanos;
            all.count = 0;
            kind.count = 0;
        } else {
            failedNanos = timeNanos;
            all.add(timeNanos, id);
            kind.add(timeNanos, id);
        }
    }

    /** Drops the pending operations, since a crash ends them without a completion event. */
    void crash() {
        pending.clear();
    }

    /** Resets the failure counts, because the failures so far are not the protocol's fault. */
    void excuse() {
        List.of(all, reads, writes).forEach(failures -> failures.count = 0);
    }

    /** Returns whether the client has needed a response since {@code sinceNanos} and has had no success. */
    boolean isUnserved(long sinceNanos) {
        return succeededNanos < sinceNanos && (failedNanos >= sinceNanos || !pending.isEmpty());
    }

    /** Returns a wait that has exceeded the limit since progress became required, or null. */
    @Nullable
    Wait overdue(long owedNanos, long nowNanos, long limitNanos, boolean excusesBacklog) {
        for (Pending operation : pending.values()) {
            if (nowNanos - Math.max(operation.invokedNanos, owedNanos) <= limitNanos
                    || (excusesBacklog && backlog.isDrainingAheadOf(operation.invokedNanos, nowNanos))) {
                break;
            }
            // A client need not retry an operation that was lost earlier, unless the protocol guarantees it or the
            // operation blocks the client.
            if (completesEveryOperation || operation.invokedNanos >= owedNanos || succeededNanos < owedNanos) {
                String kind = operation.isRead ? "read" : "write";
                return new Wait(
                        "operation-overdue",
                        operation.id,
                        operation.invokedNanos,
                        "has waited for operation " + operation.id + ", a " + kind + ",");
            }
        }
        for (Failures failures : List.of(all, reads, writes)) {
            if (failures.count >= failures.min && failures.lastNanos - failures.firstNanos > limitNanos) {
                return new Wait(
                        "client-starved",
                        failures.lastId,
                        failures.firstNanos,
                        "has had " + failures.count + " " + failures.name + " fail and none succeed");
            }
        }
        return null;
    }

    /** Consecutive failures. */
    private static final class Failures {

        private final String name;
        private final int min;
        private int count;
        private long firstNanos;
        private long lastNanos;
        private long lastId;

        Failures(String name, int min) {
            this.name = name;
            this.min = min;
        }

        void add(long timeNanos, long id) {
            firstNanos = count++ == 0 ? timeNanos : firstNanos;
            lastNanos = timeNanos;
            lastId = id;
        }
    }
}
