package dev.lockstep.scenario.syntax;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.Suggestions;
import dev.lockstep.fault.RegionTargets;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.network.Topology;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Machines;
import dev.lockstep.scenario.faults.ClusterSetup;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * The machines and regions of a scenario's replicas. Without shared machines, each replica is a machine. A position is
 * the id of a replica within its group.
 */
final class Layout {

    static final String MACHINE = "machine";
    static final List<String> SELECTORS = List.of("region", "regions", "zone", "zones", MACHINE, "machines");

    private final ClusterSetup scenario;
    private final Cluster cluster;
    private final int groupSize;

    Layout(ClusterSetup scenario) {
        this.scenario = scenario;
        this.cluster = scenario.cluster();
        this.groupSize = GroupIds.of(scenario.groups(), new Cluster(scenario.nodes(), 0))
                .one()
                .replicas();
    }

    ClusterSetup scenario() {
        return scenario;
    }

    int groupSize() {
        return groupSize;
    }

    int machineOf(int replica) {
        return cluster.machineOf(replica);
    }

    IntStream replicasOn(BitSet machines) {
        return IntStream.range(0, cluster.replicas()).filter(replica -> machines.get(machineOf(replica)));
    }

    /** Returns the machines that a selector's value, or list of values, names. Errors begin with {@code path}. */
    BitSet select(String path, String selector, JsonNode values) {
        BitSet machines = new BitSet();
        for (JsonNode value : values.isArray() && !values.isEmpty() ? values : List.of(values)) {
            if (!selector.startsWith(MACHINE)) {
                machinesIn(path, value.isValueNode() ? JsonNodes.text(value) : value.toString())
                        .forEach(machines::set);
            } else if (IdRange.matches(JsonNodes.text(value))) {
                IdRange.parse(path, JsonNodes.text(value), cluster.machines())
                        .ids()
                        .forEach(machines::set);
            } else if (value.isIntegralNumber()
                    && value.canConvertToInt()
                    && value.asInt(0) >= 0
                    && value.asInt(0) < cluster.machines()) {
                machines.set(value.asInt(0));
            } else {
                throw new IllegalArgumentException(
                        path + "=" + value + " must be a machine from 0 to " + (cluster.machines() - 1));
            }
        }
        return machines;
    }

    private IntStream machinesIn(String path, String name) {
        if (!(scenario.network().topology() instanceof Topology.Regions regions)) {
            throw new IllegalArgumentException(
                    path + "=" + name + " requires network.topology.regions: this network has no regions");
        }
        List<String> regionOf = IntStream.range(0, cluster.machines())
                .mapToObj(machine -> regions.regionOfMachine(machine, cluster))
                .toList();
        List<String> known = regionOf.stream().distinct().toList();
        List<String> matching = known.stream()
                .filter(region -> RegionTargets.matches(name, region))
                .toList();
        if (matching.isEmpty()) {
            boolean isListed = regions.names().stream().anyMatch(region -> RegionTargets.matches(name, region));
            throw new IllegalArgumentException(path + "="
                    + (isListed
                            ? name + " must be a region that has a replica: " + String.join(", ", known)
                            : Suggestions.unknown(name, known)));
        }
        return IntStream.range(0, regionOf.size()).filter(machine -> matching.contains(regionOf.get(machine)));
    }

    /** Returns whether each position has the same role in all groups, given the role of each machine. */
    boolean isAligned(IntUnaryOperator roleOf) {
        return IntStream.range(groupSize, cluster.replicas())
                .allMatch(replica ->
                        roleOf.applyAsInt(machineOf(replica)) == roleOf.applyAsInt(machineOf(replica % groupSize)));
    }

    /**
     * Pins each position to the shared machines of one role. Every role other than 0 gets a position.
     *
     * @param areRegions whether whole regions have the roles. They then keep the positions that they have in a single
     *     group. Otherwise the positions are divided in proportion to the machines
     * @throws IllegalArgumentException if there are more roles than positions
     */
    Machines pin(IntUnaryOperator roleOf, boolean areRegions) {
        Map<Integer, List<Integer>> pools = new LinkedHashMap<>();
        for (int machine = 0; machine < cluster.machines(); machine++) {
            pools.computeIfAbsent(roleOf.applyAsInt(machine), first -> new ArrayList<>())
                    .add(machine);
        }
        List<Integer> roles = new ArrayList<>(pools.keySet());
        if (roles.size() > groupSize) {
            roles.remove(Integer.valueOf(0));
        }
        if (roles.size() > groupSize) {
            throw new IllegalArgumentException(
                    "it needs " + roles.size() + " replicas in each group, which has " + groupSize);
        }
        List<Integer> usual = IntStream.range(0, groupSize).map(roleOf).boxed().toList();
        Comparator<Integer> byShortfall = Comparator.comparingDouble(role -> (areRegions
                        ? Collections.frequency(usual, role)
                        : 1.0 * groupSize * pools.getOrDefault(role, List.of()).size() / cluster.machines())
                - Collections.frequency(roles, role));
        while (roles.size() < groupSize) {
            roles.add(Collections.max(pools.keySet(), byShortfall));
        }
        boolean[] keepsUsual = new boolean[groupSize];
        for (int position = 0; position < groupSize; position++) {
            keepsUsual[position] = roles.remove(usual.get(position));
        }
        Machines machines = Objects.requireNonNull(scenario.machines());
        for (int position = 0; position < groupSize; position++) {
            int role = keepsUsual[position] ? usual.get(position) : roles.remove(0);
            machines = role == 0 ? machines : machines.withReplicaOn(position, pools.getOrDefault(role, List.of()));
        }
        return machines;
    }
}
