package dev.lockstep.story;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The operation history of a recorded run. A history without its beginning proves nothing, so the log is discarded on
 * overflow.
 */
final class OperationLog {

    private final int capacity;
    private final List<String> keys;
    private final long untilNanos;
    private final Map<Long, LoggedOperation> operations = new TreeMap<>();
    private boolean hasOverflowed;

    /**
     * Creates an empty log.
     *
     * @param keys the keys to record; empty for all
     * @param untilNanos the time after which invocations are not recorded
     */
    OperationLog(int capacity, List<String> keys, long untilNanos) {
        this.capacity = capacity;
        this.keys = keys;
        this.untilNanos = untilNanos;
    }

    void add(ObservedEvent observed) {
        if (hasOverflowed) {
            return;
        }
        if (observed.payload() instanceof ClientEvent.Invoked invoked
                && invoked.operation() instanceof KeyValueOperation operation
                && observed.timeNanos() <= untilNanos
                && (keys.isEmpty() || keys.contains(operation.key()))) {
            operations.put(
                    invoked.operationId(), new LoggedOperation(invoked.operationId(), operation, observed, null));
        } else if (observed.payload() instanceof ClientEvent.Succeeded succeeded) {
            operations.computeIfPresent(
                    succeeded.operationId(),
                    (id, open) -> new LoggedOperation(id, open.operation(), open.invocation(), observed));
        } else if (observed.payload() instanceof ClientEvent.Failed failed) {
            operations.remove(failed.operationId());
        }
        if (operations.size() > capacity) {
            hasOverflowed = true;
            operations.clear();
        }
    }

    /** Returns the operations on a key, in invocation order. */
    List<LoggedOperation> on(String key) {
        return operations.values().stream()
                .filter(logged -> logged.operation().key().equals(key))
                .toList();
    }
}
