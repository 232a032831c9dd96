package dev.lockstep.measure;

import dev.lockstep.protocol.ClientEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one client waits for. It is starved if an operation stays pending, or if its operations keep failing. */
final class ClientProgress {

    /** Fewer failures in a row may be bad luck in the choice of a replica. */
    private static final int MIN_FAILURES = 5;

    /** The same for reads or writes alone, which may be rare. */
    private static final int MIN_FAILURES_OF_KIND = 20;

    /**
     * A lack of progress.
     *
     * @param operation the one that is pending, or the last that failed
     */
    record Wait(String rule, long operation, long sinceNanos, String symptom) {}

    /** In the order of invocation. */
    private final Map<Long, Pending> pending = new LinkedHashMap<>();

    private final Failures all = new Failures("operations", MIN_FAILURES);
    private final Failures reads = new Failures("reads", MIN_FAILURES_OF_KIND);
    private final Failures writes = new Failures("writes", MIN_FAILURES_OF_KIND);
    private final boolean servesReads;
    private final boolean completesEveryOperation;
    private long succeededNanos = -1;
    private long failedNanos = -1;

    private record Pending(long id, long invokedNanos, boolean isRead) {}

    ClientProgress(boolean servesReads, boolean completesEveryOperation) {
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
            succeededNanos = timeNanos;
            all.count = 0;
            kind.count = 0;
        } else {
            failedNanos = timeNanos;
            all.add(timeNanos, id);
            kind.add(timeNanos, id);
        }
    }

    /** A crash ends the operations of a client without an event. */
    void crash() {
        pending.clear();
    }

    /** Forgets the failures so far, for which the protocol is not to blame. */
    void excuse() {
        List.of(all, reads, writes).forEach(failures -> failures.count = 0);
    }

    /** Whether the client has wanted a response since this time, and has had none. */
    boolean isUnserved(long sinceNanos) {
        return succeededNanos < sinceNanos && (failedNanos >= sinceNanos || !pending.isEmpty());
    }

    /** What has lasted longer than the limit within the time in which progress is owed, or null. */
    @Nullable
    Wait overdue(long owedNanos, long nowNanos, long limitNanos) {
        for (Pending operation : pending.values()) {
            if (nowNanos - Math.max(operation.invokedNanos, owedNanos) <= limitNanos) {
                break;
            }
            // otherwise a client need not retry what was lost earlier, as long as that does not block it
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
