package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The crash times of each client. A client that has crashed no longer waits for its requests. */
@Internal
public final class ClientCrashes {
    private final Map<Integer, TreeSet<Long>> timesNanos = new TreeMap<>();

    @Internal
    public void add(long timeNanos, int client) {
        timesNanos.computeIfAbsent(client, first -> new TreeSet<>()).add(timeNanos);
    }

    /** Returns until when the client waited for an operation that is still pending at {@code endNanos}. */
    @Internal
    public long awaitedUntilNanos(OperationSummary operation, long endNanos) {
        TreeSet<Long> ofClient = timesNanos.get(operation.invoker);
        Long lostNanos = ofClient == null ? null : ofClient.ceiling(operation.startNanos);
        return lostNanos == null ? endNanos : lostNanos;
    }
}
