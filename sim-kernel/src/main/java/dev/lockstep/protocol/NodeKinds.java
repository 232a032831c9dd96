package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The named kinds into which the replicas of one group are divided, such as three {@code zookeeper} and two
 * {@code worker}. Each kind has consecutive ids. The first is the service: clients connect to it, and only it votes.
 *
 * @param all the kinds in the order of their ids; empty if all replicas are alike
 */
@Internal
public record NodeKinds(List<Kind> all) {
    /** The value for replicas that are all alike. */
    public static final NodeKinds NONE = new NodeKinds(List.of());

    /** The maximum number of replicas in a scenario. */
    public static final int MAX_NODES = 1_000_000;

    /** The replicas with the ids from {@code first} to {@code first + nodes - 1}. */
    public record Kind(String name, int first, int nodes) {
        public boolean contains(int node) {
            return node >= first && node < first + nodes;
        }

        public List<Integer> ids() {
            return IntStream.range(first, first + nodes).boxed().toList();
        }

        /** Returns the name of one of its nodes, such as {@code worker-0}. It is also the host name. */
        public String nameOf(int node) {
            return name + "-" + (node - first);
        }
    }

    /** Options that may define kinds. */
    public interface Source {
        NodeKinds nodeKinds();

        /** Returns whether the first kind is declared to be a service, and not merely listed first. */
        boolean declaresService();
    }

    public NodeKinds {
        all = List.copyOf(all);
    }

    /** Returns the kinds that a protocol's options define. */
    public static NodeKinds of(Record options) {
        return options instanceof Source source ? source.nodeKinds() : NONE;
    }

    /** Assigns ids to kinds with these numbers of nodes, in the order of the map. */
    public static NodeKinds of(Map<String, Integer> sizes) {
        List<Kind> kinds = new ArrayList<>();
        int first = 0;
        for (Map.Entry<String, Integer> size : sizes.entrySet()) {
            kinds.add(new Kind(size.getKey(), first, size.getValue()));
            first += size.getValue();
        }
        return new NodeKinds(kinds);
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the total number of nodes. */
    public int nodes() {
        return all.stream().mapToInt(Kind::nodes).sum();
    }

    public List<String> names() {
        return all.stream().map(Kind::name).toList();
    }

    public Optional<Kind> named(String name) {
        return all.stream().filter(kind -> kind.name.equals(name)).findFirst();
    }

    /** Returns the kind of a node; empty for a client, or if there are no kinds. */
    public Optional<Kind> of(int node) {
        return all.stream().filter(kind -> kind.contains(node)).findFirst();
    }

    /** Returns the name of each node, by id. */
    public List<String> nodeNames() {
        return all.stream()
                .flatMap(kind -> kind.ids().stream().map(kind::nameOf))
                .toList();
    }

    /** Returns the ids in a run that a name denotes: the nodes of a kind in all groups, or one node of the first group. */
    public List<Integer> select(String name, int groups) {
        int node = nodeNames().indexOf(name);
        return node >= 0
                ? List.of(node)
                : IntStream.range(0, groups * nodes())
                        .filter(id -> named(name)
                                .filter(kind -> kind.contains(id % nodes()))
                                .isPresent())
                        .boxed()
                        .toList();
    }
}
