package dev.lockstep.fault;

import dev.lockstep.data.Suggestions;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Resolves region names to fault targets. Zones are ordinary regions. Shared machines stand for their replicas. */
@Internal
public final class RegionTargets {

    private static final String WILDCARD = "*";

    private final Map<String, List<NodeTarget>> byRegion = new LinkedHashMap<>();

    public RegionTargets(Topology topology, Cluster cluster) {
        if (topology instanceof Topology.Regions regions) {
            boolean areShared = MachineTargets.areShared(cluster);
            for (int machine = 0; areShared && machine < cluster.machines(); machine++) {
                List<Integer> replicas = cluster.replicasOn(machine);
                if (!replicas.isEmpty()) {
                    byRegion.computeIfAbsent(regions.regionOf(replicas.get(0), cluster), region -> new ArrayList<>())
                            .add(MachineTargets.machine(machine));
                }
            }
            for (int node = areShared ? cluster.replicas() : 0; node < cluster.size(); node++) {
                byRegion.computeIfAbsent(regions.regionOf(node, cluster), region -> new ArrayList<>())
                        .add(NodeTarget.node(node));
            }
        }
    }

    /** Returns the names of the regions that contain a node. */
    public List<String> names() {
        return List.copyOf(byRegion.keySet());
    }

    /**
     * Returns the replicas and clients of a region, or of all regions that match a prefix followed by {@code *}. The
     * result may be empty.
     */
    public List<NodeTarget> matching(String name) {
        return byRegion.entrySet().stream()
                .filter(region -> matches(name, region.getKey()))
                .flatMap(region -> region.getValue().stream())
                .sorted(Comparator.comparingInt(NodeTarget::id).thenComparingInt(MachineTargets::id))
                .toList();
    }

    /**
     * Like {@link #matching}, but requires at least one node.
     *
     * @param field the field that supplied the name, for the error message
     * @throws IllegalArgumentException if no node matches; the message lists the known regions
     */
    public List<NodeTarget> nodesIn(String field, String name) {
        if (byRegion.isEmpty()) {
            throw new IllegalArgumentException(
                    field + "=" + name + " requires network.topology.regions: this network has no regions");
        }
        List<NodeTarget> nodes = matching(name);
        if (nodes.isEmpty()) {
            String hint = matching(name + WILDCARD).isEmpty() ? "" : "; " + name + "* selects all with that prefix";
            throw new IllegalArgumentException(field + "=" + Suggestions.unknown(name, names()) + hint);
        }
        return nodes;
    }

    /** Returns whether a name, or a prefix followed by {@code *}, selects a region. */
    public static boolean matches(String name, String region) {
        if (name.endsWith(WILDCARD)) {
            String prefix = name.substring(0, name.length() - 1);
            return region.toLowerCase(Locale.ROOT).startsWith(prefix.toLowerCase(Locale.ROOT));
        }
        return Suggestions.isSameName(name, region);
    }
}
