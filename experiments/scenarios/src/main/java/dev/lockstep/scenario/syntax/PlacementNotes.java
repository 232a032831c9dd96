package dev.lockstep.scenario.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.protocol.AttachedClients;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.SizedProtocol;
import dev.lockstep.scenario.Machines;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Warns of placements that are valid, but may not be what the user intended. */
@Internal
public final class PlacementNotes {

    private PlacementNotes() {}

    /** Returns the notes of a scenario, one line each. */
    public static List<String> of(Scenario scenario) {
        List<String> notes = new ArrayList<>();
        Machines machines = scenario.machines();
        Map<Integer, List<Integer>> pinned = machines == null ? null : machines.placement();
        if (scenario.groups() > 1
                && scenario.network().topology() instanceof Topology.Regions regions
                && LocationExpansion.acceptsLocations(scenario.options(), LocationExpansion.WITNESSES)) {
            scatteredWitness(scenario, regions, pinned).ifPresent(notes::add);
        }
        if (scenario.network().topology() instanceof Topology.Regions regions) {
            remoteClients(scenario, regions).ifPresent(notes::add);
            if (!RuntimeFeature.LOCAL_REPLICAS.isIn(scenario.effectiveRevision())
                    && mayUseDistantReplica(scenario, regions)) {
                notes.add(
                        "in this runtime revision, clients that can use any replica ignore regions, so some may use a distant one");
            }
        }
        if (pinned != null) {
            Cluster cluster = scenario.cluster();
            IntSummaryStatistics counts = IntStream.range(0, cluster.machines())
                    .map(machine -> cluster.replicasOn(machine).size())
                    .summaryStatistics();
            if (counts.getMax() > 2 * counts.getMin() + 1) {
                notes.add(
                        "machines hold from " + counts.getMin() + " to " + counts.getMax()
                                + " replicas, because every group has a replica in each location of its witnesses, priorities or machines.placement");
            }
        }
        return notes;
    }

    private static Optional<String> remoteClients(Scenario scenario, Topology.Regions regions) {
        Cluster cluster = scenario.cluster();
        GroupIds ids = GroupIds.of(scenario.groups(), cluster);
        SetMultimap<Integer, String> served = LinkedHashMultimap.create();
        IntStream.range(0, cluster.replicas())
                .forEach(node -> served.put(ids.groupOf(node), regions.regionOf(node, cluster)));
        SortedSet<String> remote = new TreeSet<>();
        for (int node = cluster.replicas(); node < cluster.replicas() + cluster.clients(); node++) {
            String region = regions.regionOf(node, cluster);
            if (!served.containsEntry(ids.groupOf(node), region)) {
                remote.add(region);
            }
        }
        return remote.isEmpty()
                ? Optional.empty()
                : Optional.of("clients in " + String.join(", ", remote) + " have no replica"
                        + (scenario.groups() > 1 ? " of their group" : "")
                        + " in their region, so all of their requests cross regions");
    }

    /** Applies the assignment of earlier revisions, which is known for the built-in protocols. */
    private static boolean mayUseDistantReplica(Scenario scenario, Topology.Regions regions) {
        Protocol<?> protocol = Protocols.named(scenario.protocol());
        if (!(protocol instanceof AttachedClients)
                && !(protocol instanceof SizedProtocol && scenario.deployment().needsNoQuorum())) {
            return false;
        }
        Cluster cluster = scenario.cluster();
        GroupIds ids = GroupIds.of(scenario.groups(), cluster);
        int replicas = ids.one().replicas();
        return IntStream.range(cluster.replicas(), cluster.size()).anyMatch(node -> {
            int client = ids.within(node) - replicas;
            int home = protocol instanceof AttachedClients own
                    ? own.replicaOfClient(scenario.options(), client, replicas)
                    : client % replicas;
            // a client that only publishes picks a replica at random
            IntStream used = protocol.servesReads() ? IntStream.of(home) : IntStream.range(0, replicas);
            String region = regions.regionOf(node, cluster);
            return used.anyMatch(replica -> !regions.regionOf(ids.inRun(ids.groupOf(node), replica), cluster)
                    .equals(region));
        });
    }

    private static Optional<String> scatteredWitness(
            Scenario scenario, Topology.Regions regions, @Nullable Map<Integer, List<Integer>> pinned) {
        Cluster cluster = scenario.cluster();
        int groupSize = scenario.nodes() / scenario.groups();
        for (JsonNode witness : LockstepMapper.json().toTree(scenario.options()).path(LocationExpansion.WITNESSES)) {
            List<String> used = IntStream.range(0, scenario.groups())
                    .mapToObj(group -> regions.regionOf(group * groupSize + witness.asInt(), cluster))
                    .distinct()
                    .toList();
            if (used.size() > 1 && (pinned == null || !pinned.containsKey(witness.asInt()))) {
                return Optional.of("witness " + witness + " is in a different region from group to group ("
                        + String.join(", ", used) + "); to keep it in one, set options.witnesses=[" + used.get(0)
                        + "]");
            }
        }
        return Optional.empty();
    }
}
