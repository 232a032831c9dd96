package dev.lockstep.metric;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.recording.NodeRoles;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Roles;
import dev.lockstep.scenario.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gives the nodes of one run their current {@link RowKey}s. */
@Internal
public final class RowKeys {
    private final Split split;
    private final Cluster cluster;
    private final Topology topology;
    private final Map<Integer, List<String>> labelsByNode = new HashMap<>();
    private final SetMultimap<NodeLabel, String> values = HashMultimap.create();
    private final Supplier<NodeRoles> roles;

    /** Creates the keys of a run that has not begun. */
    public RowKeys(Split split, RunRecorder.Start run) {
        this(split, run.cluster(), run.topology(), run.roles());
        // the first key of a replica must be known when its role changes
        IntStream.range(0, split.labels().isEmpty() ? 0 : cluster.replicas()).forEach(replica -> of(replica, ""));
    }

    /** Creates keys for {@link #inRole} only. */
    public RowKeys(Split split, Scenario scenario) {
        this(
                split,
                scenario.cluster(),
                scenario.network().topology(),
                () -> new NodeRoles(Roles.NONE, scenario.cluster()));
    }

    private RowKeys(Split split, Cluster cluster, Topology topology, Supplier<NodeRoles> roles) {
        this.split = split;
        this.cluster = cluster;
        this.topology = topology;
        this.roles = Suppliers.memoize(roles::get);
    }

    /** Observes any event. {@code changing} receives a replica whose role may have changed, while it still has its former key. */
    public void observe(long timeNanos, int node, ProtocolEvent event, IntConsumer changing) {
        roles.get().observe(timeNanos, node, event, replica -> {
            changing.accept(replica);
            labelsByNode.put(replica, labelsOf(replica, roles.get().of(replica)));
        });
    }

    boolean isUp(int replica) {
        return !roles.get().of(replica).equals(NodeRoles.DOWN);
    }

    /** Returns the present key of a node. */
    public RowKey of(int node, String kind) {
        if (!split.dividesNodes() && !split.isByKind()) {
            return RowKey.ALL;
        }
        List<String> labels = split.labels().isEmpty()
                ? List.of()
                : labelsByNode.computeIfAbsent(
                        node,
                        first -> labelsOf(node, node < 0 ? "" : roles.get().of(node)));
        return new RowKey(labels, split.isByNode() ? node : -1, split.isByKind() ? kind : "");
    }

    /** Returns the key that a replica has in a role. */
    public RowKey inRole(int replica, String role) {
        return new RowKey(labelsOf(replica, role), split.isByNode() ? replica : -1, "");
    }

    /** Returns the labels of the clients, which never change. */
    Set<List<String>> ofClients() {
        return IntStream.range(cluster.replicas(), cluster.size())
                .mapToObj(client -> of(client, "").labels())
                .collect(Collectors.toSet());
    }

    private List<String> labelsOf(int node, String role) {
        String region =
                node >= 0 && topology instanceof Topology.Regions regions ? regions.regionOf(node, cluster) : "";
        NodeLabel.Subject subject = new NodeLabel.Subject(node, role, region, cluster);
        return split.labels().stream()
                .map(label -> counted(label, label.valueOf(subject)))
                .toList();
    }

    private String counted(NodeLabel label, String value) {
        if (values.put(label, value) && values.get(label).size() > NodeLabel.MAX_VALUES) {
            throw new InvalidInputException("label=" + label + " must have at most " + NodeLabel.MAX_VALUES
                    + " values: put the nodes into fewer classes, or split by node instead");
        }
        return value;
    }
}
