package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a run. Replicas have the ids 0 to {@code replicas - 1}, and clients have the ids that follow.
 *
 * @param replicas the number of replicas, at least 1
 * @param clients the number of client nodes, at least 0
 * @param places the locations of the replicas, for protocols that prefer nearby peers
 * @param initialRecords the contents of the store at the start of the run; empty unless the protocol
 *     {@linkplain Protocol#supportsPreload supports preloading}
 * @param placement internal: the machines that the replicas share, or null if each has its own. The cluster that a
 *     protocol receives has none
 * @param kinds internal: the named kinds into which the replicas of each group are divided
 */
public record Cluster(
        int replicas,
        int clients,
        Places places,
        InitialRecords initialRecords,
        @Internal @Nullable Placement placement,
        @Internal NodeKinds kinds) {

    /** Creates a cluster in which each replica has its own machine. */
    public Cluster(int replicas, int clients, Places places, InitialRecords initialRecords) {
        this(replicas, clients, places, initialRecords, null, NodeKinds.NONE);
    }

    /** Creates a cluster with an initially empty store and all replicas in one location. */
    public Cluster(int replicas, int clients) {
        this(replicas, clients, Places.ONE, InitialRecords.NONE);
    }

    /** Validates the node counts. */
    @Internal
    public Cluster {
        if (replicas < 1) {
            throw new IllegalArgumentException("replicas=" + replicas + " must be at least 1");
        }
        if (clients < 0) {
            throw new IllegalArgumentException("clients=" + clients + " must be at least 0");
        }
    }

    /** Returns a copy of this cluster whose store initially contains the given records. */
    public Cluster withInitialRecords(InitialRecords records) {
        return new Cluster(replicas, clients, places, records, placement, kinds);
    }

    /** Returns a copy with other locations. */
    @Internal
    public Cluster withPlaces(Places other) {
        return new Cluster(replicas, clients, other, initialRecords, placement, kinds);
    }

    /** Returns a copy whose replicas are of these kinds. */
    @Internal
    public Cluster withKinds(NodeKinds other) {
        return new Cluster(replicas, clients, places, initialRecords, placement, other);
    }

    /** Returns the kind of a replica in any group; empty for a client, or if there are no kinds. */
    @Internal
    public Optional<NodeKinds.Kind> kindOf(int node) {
        return isReplica(node) && !kinds.isEmpty() ? kinds.of(node % kinds.nodes()) : Optional.empty();
    }

    /** Returns how many replicas of a single group serve the clients and may vote. Their ids begin at 0. */
    @Internal
    public int servers() {
        return kinds.isEmpty() ? replicas : kinds.all().get(0).nodes();
    }

    /** Returns the number of machines that run replicas. */
    @Internal
    public int machines() {
        return placement == null ? replicas : placement.machines();
    }

    /** Returns the machine of a replica, which is its id unless replicas share machines. */
    @Internal
    public int machineOf(int replica) {
        return placement == null ? replica : placement.machineOf(replica);
    }

    /** Returns the ids of the replicas on a machine, in ascending order. */
    @Internal
    public List<Integer> replicasOn(int machine) {
        return placement == null ? List.of(machine) : placement.replicasOn(machine);
    }

    /** Returns the total number of replicas and clients. */
    public int size() {
        return replicas + clients;
    }

    /** Returns whether the id belongs to a replica. */
    public boolean isReplica(int node) {
        return node >= 0 && node < replicas;
    }

    /** Returns whether the id belongs to a client. */
    public boolean isClient(int node) {
        return node >= replicas && node < size();
    }

    /** Returns the size of a majority quorum, {@code replicas / 2 + 1}. */
    public int majority() {
        return replicas / 2 + 1;
    }

    /** Returns the name of a node in messages to the user, such as {@code node 0}, {@code worker-1} or {@code client 3}. */
    public String nameOf(int node) {
        return nameOf(node, isClient(node) ? "client" : "node");
    }

    /** Returns the name of a node of a kind, and otherwise the noun with the id, such as {@code server 0}. */
    @Internal
    public String nameOf(int node, String noun) {
        return kindOf(node)
                .map(kind -> kind.nameOf(node % kinds.nodes())
                        + (replicas > kinds.nodes() ? " of group " + node / kinds.nodes() : ""))
                .orElseGet(() -> noun + " " + node);
    }

    /** Lists nodes in brackets: by name if there are kinds, and otherwise by id. */
    @Internal
    public String namesOf(List<Integer> nodes) {
        return (kinds.isEmpty() ? nodes : nodes.stream().map(this::nameOf).toList()).toString();
    }

    /** Sends a message to every replica. If the sender is one, it receives its copy after the current callback. */
    public void broadcast(NodeContext context, Message message) {
        for (int replica = 0; replica < replicas; replica++) {
            context.send(replica, message);
        }
    }

    /** Sends a message to every replica except the sender. */
    public void broadcastToOthers(NodeContext context, Message message) {
        for (int replica = 0; replica < replicas; replica++) {
            if (replica != context.id()) {
                context.send(replica, message);
            }
        }
    }
}
