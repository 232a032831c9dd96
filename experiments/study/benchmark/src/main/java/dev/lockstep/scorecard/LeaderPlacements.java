package dev.lockstep.scorecard;

import dev.lockstep.network.Topology;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The rotations of a cluster that put replica 0 into each of its regions. A protocol may always start with the same leader, whose
 * region would then decide its latency. Each region keeps its number of replicas and its clients.
 */
final class LeaderPlacements {

    private LeaderPlacements() {}

    /** Returns the number of placements, which is 1 without a leader or regions, or if the scenario places replica 0. */
    static int count(Scenario scenario) {
        return Math.max(1, (int) regionsOfReplicas(scenario).stream().distinct().count());
    }

    /** Returns a placement. They repeat in the alphabetical order of the regions. */
    static Scenario at(long index, Scenario scenario) {
        List<String> current = regionsOfReplicas(scenario);
        List<String> distinct = current.stream().distinct().sorted().toList();
        if (distinct.size() < 2) {
            return scenario;
        }
        int offset = current.indexOf(distinct.get(Math.floorMod(index, distinct.size())));
        Topology.Regions regions = (Topology.Regions) scenario.network().topology();
        SortedMap<Integer, String> placement = new TreeMap<>(regions.placement());
        for (int node = 0; node < current.size(); node++) {
            placement.put(node, current.get((node + offset) % current.size()));
        }
        Topology rotated =
                new Topology.Regions(regions.names(), placement, regions.clients(), regions.csv(), regions.links());
        return scenario.edit().network(scenario.network().withTopology(rotated)).build();
    }

    private static List<String> regionsOfReplicas(Scenario scenario) {
        if (!(scenario.network().topology() instanceof Topology.Regions regions)
                || regions.placement().containsKey(0)
                || scenario.deployment().roles().leaderRole() == null) {
            return List.of();
        }
        return IntStream.range(0, scenario.nodes())
                .mapToObj(node -> regions.regionOf(node, scenario.cluster()))
                .toList();
    }
}
