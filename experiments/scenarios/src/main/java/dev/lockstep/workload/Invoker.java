package dev.lockstep.workload;

import dev.lockstep.host.Host;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Operation;

/** Numbers operations, tells observers of them and gives them to their clients. Clients are counted from 0 here. */
final class Invoker {

    private static final long IDS_PER_RUN = 100_000_000_000L;

    private final Cluster cluster;
    private final long[] nextIndex;
    private long firstId;
    private long nextId;

    Invoker(Cluster cluster) {
        this.cluster = cluster;
        this.nextIndex = new long[cluster.clients()];
    }

    /** Invokes the next operation of a client, unless the client is down; says whether it did. */
    boolean invoke(Host host, int client, OperationSource source) {
        return invoke(host, client, source, TraceRow.ANY);
    }

    /** The same for an operation of a trace, as far as the trace says what it is. */
    boolean invoke(Host host, int client, OperationSource source, TraceRow row) {
        int node = cluster.replicas() + client;
        if (!host.isUp(node)) {
            return false;
        }
        invoke(host, node, source.operation(client, nextIndex[client]++, row));
        return true;
    }

    /** Invokes an operation on the client with this node id. */
    void invoke(Host host, int node, Operation operation) {
        Invoke invoke = new Invoke(nextId++, operation);
        host.publish(node, new ClientEvent.Invoked(invoke.operationId(), invoke.operation()));
        host.input(node, invoke);
    }

    long invoked() {
        return nextId - firstId;
    }

    /** The id of the next operation. */
    long nextId() {
        return nextId;
    }

    /** Skips the ids of earlier runs, which replicas may have stored to recognize retries. Called before the first operation. */
    void skipRuns(int earlierRuns) {
        firstId = earlierRuns * IDS_PER_RUN;
        nextId = firstId;
    }
}
