package dev.lockstep.scenario;

import dev.lockstep.network.Topology;
import dev.lockstep.protocol.Cluster;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Rejects the fields of a scenario that contradict its shared machines. */
final class MachineValidation {

    private MachineValidation() {}

    static void check(Scenario scenario) {
        if (scenario.machines() == null) {
            return;
        }
        if (scenario.process() != null) {
            throw new IllegalArgumentException(
                    "process must not be set with machines, because it puts all nodes on the cores of one machine");
        }
        if (scenario.logicalProcesses() != null) {
            throw new IllegalArgumentException("logicalProcesses=" + scenario.logicalProcesses()
                    + " must not be set with machines, which are simulated on one thread");
        }
        Cluster cluster = scenario.cluster();
        if (scenario.network().topology() instanceof Topology.Regions regions) {
            checkRegions(regions, cluster);
        }
        checkDisks(scenario, cluster);
    }

    private static void checkRegions(Topology.Regions regions, Cluster cluster) {
        Map<Integer, Integer> placedBy = new TreeMap<>();
        regions.placement().forEach((node, region) -> {
            Integer other = cluster.isReplica(node) ? placedBy.putIfAbsent(cluster.machineOf(node), node) : null;
            if (other != null && !region.equals(regions.regionOf(other, cluster))) {
                throw new IllegalArgumentException("network.topology.regions.placement." + node + "=" + region
                        + " must be " + regions.regionOf(other, cluster) + ", as for node " + other
                        + ", because both are on machine " + cluster.machineOf(node));
            }
        });
    }

    private static void checkDisks(Scenario scenario, Cluster cluster) {
        SortedMap<Integer, ReplicaSettings> overridden = ReplicaSettings.ofOverridden(scenario);
        overridden.keySet().stream().map(cluster::machineOf).distinct().forEach(machine -> {
            int first = cluster.replicasOn(machine).get(0);
            for (int replica : cluster.replicasOn(machine)) {
                if (!diskOf(replica, overridden, scenario).equals(diskOf(first, overridden, scenario))) {
                    throw new IllegalArgumentException("overrides must give nodes " + first + " and " + replica
                            + " the same disk, because they share that of machine " + machine);
                }
            }
        });
    }

    private static Disk diskOf(int replica, Map<Integer, ReplicaSettings> overridden, Scenario scenario) {
        ReplicaSettings own = overridden.get(replica);
        return own == null ? scenario.disk() : own.disk();
    }
}
