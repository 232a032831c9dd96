package dev.lockstep.workload;

import dev.lockstep.host.Host;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import java.util.Arrays;

/**
 * Assigns operation ids, notifies observers and passes operations to their clients, which are identified by zero-based
 * index. Groups share no state: with n groups, group g uses the ids g, g + n, g + 2n and so on.
 */
final class Invoker {

    private static final long IDS_PER_RUN = 100_000_000_000L;

    private final Cluster cluster;
    private final boolean routesByKey;
    private final long[] nextIndex;

    /** The number of operations invoked, by group. */
    private final long[] invoked;

    private long firstId;

    /** Multiplies the rate of open loops. */
    double loadFactor = 1;

    /** Whether a closed loop refills the slots that it could not use before its client booted. */
    boolean refillsAtBoot;

    Invoker(Cluster cluster, int groups, boolean routesByKey) {
        this.routesByKey = routesByKey;
        this.invoked = new long[groups];
        this.cluster = cluster;
        this.nextIndex = new long[cluster.clients()];
    }

    InitialRecords initialRecords() {
        return cluster.initialRecords();
    }

    boolean routesByKey() {
        return routesByKey;
    }

    /**
     * Invokes a client's next operation unless the client is down, and returns whether it did. With
     * {@link Routing#KEY}, the client that {@link #clientFor} returns invokes it instead.
     */
    boolean invoke(Host host, int client, OperationSource source) {
        return invoke(host, client, source, TraceRow.ANY);
    }

    /** Like {@link #invoke(Host, int, OperationSource)}, with the fields that a trace row specifies. */
    boolean invoke(Host host, int client, OperationSource source, TraceRow row) {
        if (routesByKey) {
            KeyValueOperation operation = source.operation(client, nextIndex[client]++, row);
            return invokeIfUp(host, clientFor(client, operation), operation);
        }
        int node = nodeOf(client);
        if (!host.isUp(node)) {
            return false;
        }
        invoke(host, node, source.operation(client, nextIndex[client]++, row));
        return true;
    }

    /** Generates a client's next operation without invoking it. */
    KeyValueOperation generate(int client, OperationSource source) {
        return source.operation(client, nextIndex[client]++, TraceRow.ANY);
    }

    /** Returns the client that has the same rank in the group of the operation's key as {@code client} in its own. */
    int clientFor(int client, KeyValueOperation operation) {
        int groups = invoked.length;
        return client / groups * groups + KeyOwnership.groupOf(operation.key(), groups);
    }

    boolean isUp(Host host, int client) {
        return host.isUp(nodeOf(client));
    }

    /** Invokes the given operation unless the client is down, and returns whether it did. */
    boolean invokeIfUp(Host host, int client, Operation operation) {
        boolean isUp = isUp(host, client);
        if (isUp) {
            invoke(host, nodeOf(client), operation);
        }
        return isUp;
    }

    /** Invokes an operation on the client with the given node id. */
    void invoke(Host host, int node, Operation operation) {
        Invoke invoke = new Invoke(nextId(node - cluster.replicas()), operation);
        Operation observed =
                operation instanceof ExternalSystem.DirectRead read ? new KeyValueOperation.Get(read.key()) : operation;
        invoked[(node - cluster.replicas()) % invoked.length]++;
        host.publish(node, new ClientEvent.Invoked(invoke.operationId(), observed));
        host.input(node, invoke);
    }

    long invoked() {
        return Arrays.stream(invoked).sum();
    }

    /** Returns the id of a client's next operation. */
    long nextId(int client) {
        int group = client % invoked.length;
        return firstId + invoked[group] * invoked.length + group;
    }

    /**
     * Skips the ids of earlier runs, which replicas may have stored to deduplicate retries. Called before the first
     * operation.
     */
    void skipRuns(int earlierRuns) {
        firstId = earlierRuns * IDS_PER_RUN * invoked.length;
    }

    /** Returns the node id of the client with this index. All output names a client by its node id. */
    int nodeOf(int client) {
        return cluster.replicas() + client;
    }
}
