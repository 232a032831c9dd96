package dev.lockstep.network;

import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The links between regions that have their own bandwidth. */
final class RegionLinks {

    private final RegionMatrix matrix;

    /** The regions of the topology, as the measurements spell them. */
    private final List<String> regions;

    private final int[] regionOf;
    private final @Nullable SharedLink[][] links;

    /** The links from and to each region. */
    private final List<List<SharedLink>> adjacent = new ArrayList<>();

    private RegionLinks(Topology.Regions topology, List<RegionLink> entries, Cluster cluster) {
        this.matrix = topology.matrix();
        this.regions = Stream.of(
                        topology.names().stream(),
                        topology.placement().values().stream(),
                        Stream.ofNullable(topology.clients()).flatMap(List::stream))
                .flatMap(names -> names.map(this::canonical))
                .distinct()
                .toList();
        this.regionOf = RegionNumbers.of(topology, cluster, cluster.size(), name -> regions.indexOf(canonical(name)));
        this.links = new SharedLink[regions.size()][regions.size()];
        regions.forEach(region -> adjacent.add(new ArrayList<>()));
        RegionLink others = null;
        for (int i = 0; i < entries.size(); i++) {
            RegionLink entry = entries.get(i);
            String path = "topology.regions.links[" + i + "].between";
            if (entry.between() != null) {
                addNamed(path, entry.between(), entry);
            } else if (others == null) {
                others = entry;
            } else {
                throw new IllegalArgumentException(
                        path + " must be given: only one entry can apply to all other pairs");
            }
        }
        if (others != null) {
            addRemaining(others);
        }
    }

    /**
     * Returns the links of a topology, or null if it has none.
     *
     * @throws IllegalArgumentException if a link names a region that the topology lacks, or repeats a pair
     */
    static @Nullable RegionLinks of(Topology topology, Cluster cluster) {
        return topology instanceof Topology.Regions regions && regions.links() != null
                ? new RegionLinks(regions, Objects.requireNonNull(regions.links()), cluster)
                : null;
    }

    /** Returns the link from one node to another, or null if its bandwidth is unlimited. */
    @Nullable
    SharedLink between(int from, int to) {
        return links[regionOf[from]][regionOf[to]];
    }

    /** Returns the links from and to the region of a node. */
    List<SharedLink> adjacentTo(int node) {
        return adjacent.get(regionOf[node]);
    }

    Stream<SharedLink> all() {
        return adjacent.stream().flatMap(List::stream);
    }

    private void addNamed(String path, List<String> pair, RegionLink entry) {
        int one = indexOf(path, pair.get(0));
        int other = indexOf(path, pair.get(1));
        if (one == other) {
            throw new IllegalArgumentException(path + "=" + pair + " must name two different regions");
        } else if (links[one][other] != null) {
            throw new IllegalArgumentException(
                    path + "=" + pair + " must not repeat a pair: an entry applies to both directions");
        }
        add(one, other, entry);
        add(other, one, entry);
    }

    private void addRemaining(RegionLink entry) {
        for (int from = 0; from < links.length; from++) {
            for (int to = 0; to < links.length; to++) {
                if (from != to && links[from][to] == null) {
                    add(from, to, entry);
                }
            }
        }
    }

    private void add(int from, int to, RegionLink entry) {
        SharedLink link = new SharedLink(entry.rate(), entry.queue());
        links[from][to] = link;
        adjacent.get(from).add(link);
        adjacent.get(to).add(link);
    }

    private int indexOf(String path, String name) {
        matrix.requireKnown(path, name);
        int index = regions.indexOf(canonical(name));
        if (index < 0) {
            throw new IllegalArgumentException(
                    path + "=" + name + " must be one of the regions in use: " + String.join(", ", regions));
        }
        return index;
    }

    private String canonical(String name) {
        return matrix.regions().get(matrix.indexOf(name));
    }
}
