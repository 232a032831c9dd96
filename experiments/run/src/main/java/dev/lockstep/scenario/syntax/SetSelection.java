package dev.lockstep.scenario.syntax;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeSet;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Mix;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the nodes of the sets in one fault. Counts and shares take the first free nodes of one random order, so a larger
 * one contains a smaller one. How many nodes a set gets, and therefore whether it is valid, does not depend on the seed.
 */
final class SetSelection {

    private static final String FIELD = "nodes";

    private final FaultTargets targets;
    private final Cluster cluster;
    private final long key;
    private final boolean isPartition;
    private final List<Item> items = new ArrayList<>();
    private final Set<NodeTarget> taken = new LinkedHashSet<>();

    /** The lists whose nodes must be distinct: all sides of a partition, or else a single list. */
    private static final class Scope {
        final Set<NodeTarget> taken = new LinkedHashSet<>();
        final Map<List<NodeTarget>, BigDecimal> shareByPool = new LinkedHashMap<>();
    }

    /** A count, share or rest, and the list that receives its nodes. */
    private record Item(NodeSet set, List<NodeTarget> pool, Scope scope, List<NodeTarget> nodes) {}

    SetSelection(FaultTargets targets, Cluster cluster, long key, boolean isPartition) {
        this.targets = targets;
        this.cluster = cluster;
        this.key = key;
        this.isPartition = isPartition;
    }

    /** Returns the nodes of each target of each list. Call this once. */
    List<List<List<NodeTarget>>> select(List<List<NodeTarget>> lists) {
        List<List<List<NodeTarget>>> selected = new ArrayList<>();
        Scope sides = new Scope();
        for (List<NodeTarget> list : lists) {
            Scope scope = isPartition ? sides : new Scope();
            Set<NodeTarget> listed = new LinkedHashSet<>(list);
            selected.add(
                    list.stream().map(target -> enter(target, listed, scope)).toList());
        }
        // a selection from a larger pool could leave a smaller one too few nodes
        items.sort(Comparator.<Item>comparingInt(item -> item.pool.size()).thenComparing(item -> !item.set.isSample()));
        requireNestedPools();
        for (Item item : items) {
            Set<NodeTarget> chosen = new LinkedHashSet<>(item.set.isSample() ? sample(item) : rest(item, lists));
            item.pool.stream().filter(chosen::contains).forEach(item.nodes::add);
            take(item.nodes, item.scope);
        }
        return selected;
    }

    /** Returns a pool in the random order of a key. Two nodes have the same order in every pool. */
    static List<NodeTarget> shuffled(List<NodeTarget> pool, long key) {
        return pool.stream()
                .sorted(Comparator.comparingLong(
                        node -> Mix.mix(key, node.isRole() ? MachineTargets.id(node) : node.id())))
                .toList();
    }

    private List<NodeTarget> enter(NodeTarget target, Set<NodeTarget> listed, Scope scope) {
        NodeSet set = targets.setOf(target);
        List<NodeTarget> nodes = new ArrayList<>();
        if (set == null) {
            nodes.add(target);
        } else if (set.form() == NodeSet.Form.RANGE) {
            IdRange.parse(FIELD, set.amount(), cluster.size())
                    .ids()
                    .mapToObj(NodeTarget::node)
                    .filter(listed::add)
                    .forEach(nodes::add);
        } else if (set.form() == NodeSet.Form.REGION) {
            targets.regionNodes(set).stream().filter(listed::add).forEach(nodes::add);
        } else {
            items.add(new Item(set, targets.pool(set), scope, nodes));
        }
        take(nodes, scope);
        return nodes;
    }

    private void take(List<NodeTarget> nodes, Scope scope) {
        for (NodeTarget node : nodes) {
            List<NodeTarget> withReplicas = Stream.concat(Stream.of(node), MachineTargets.nodes(node, cluster))
                    .toList();
            taken.addAll(withReplicas);
            scope.taken.addAll(withReplicas);
        }
    }

    private void requireNestedPools() {
        Map<List<NodeTarget>, Item> samples = new LinkedHashMap<>();
        for (Item item : items) {
            Set<NodeTarget> pool = new LinkedHashSet<>(item.pool);
            for (Item other : samples.values()) {
                boolean overlaps =
                        item.pool.get(0).isRole() != other.pool.get(0).isRole()
                                ? item.set.isSample()
                                : !pool.containsAll(other.pool) && !Collections.disjoint(pool, other.pool);
                if (overlaps && (item.scope.equals(other.scope) || !item.set.isSample())) {
                    throw invalid(item, "must select from all or none of the candidates of " + other.set);
                }
            }
            if (item.set.isSample()) {
                samples.put(item.pool, item);
            }
        }
    }

    /** Takes nodes of the fault's other list only if no others are left. */
    private List<NodeTarget> sample(Item item) {
        int count = item.set.form() == NodeSet.Form.COUNT ? item.set.number() : countOfShare(item);
        List<NodeTarget> free = shuffled(item.pool, key).stream()
                .filter(node -> !item.scope.taken.contains(node))
                .sorted(Comparator.comparing(taken::contains))
                .toList();
        if (count == 0) {
            throw invalid(item, "must select at least one node, but selects none of " + item.pool.size());
        } else if (count > free.size()) {
            throw invalid(
                    item,
                    "must be a count or share of at most " + NumberFormats.counted(free.size(), "node")
                            + (free.size() < item.pool.size()
                                    ? ", which the fault leaves of " + item.pool.size()
                                    : ""));
        }
        return free.subList(0, count);
    }

    /** Rounds the running total, so that shares which add up to one leave no node to bridge a partition. */
    private static int countOfShare(Item item) {
        BigDecimal share = item.set.share(FIELD);
        BigDecimal total =
                item.scope.shareByPool.getOrDefault(item.pool, BigDecimal.ZERO).add(share);
        item.scope.shareByPool.put(item.pool, total);
        if (total.floatValue() > 1) {
            throw invalid(
                    item,
                    "must not bring the sum of the shares above 100%, but makes it "
                            + total.movePointRight(2).toPlainString() + "%");
        }
        return rounded(total, item.pool.size()) - rounded(total.subtract(share), item.pool.size());
    }

    private static int rounded(BigDecimal share, int size) {
        return share.multiply(BigDecimal.valueOf(size))
                .setScale(0, RoundingMode.HALF_UP)
                .intValue();
    }

    private List<NodeTarget> rest(Item item, List<List<NodeTarget>> lists) {
        List<NodeTarget> written = lists.stream().flatMap(List::stream).toList();
        if (written.size() == 1) {
            throw invalid(item, "requires other nodes in the same fault; all selects every replica");
        }
        // A partition removes a role's node from the other sides when it begins, and a single node has no link to
        // itself.
        boolean isOnlyPeer = written.size() == 2 && lists.size() == 2;
        if (!isPartition && !isOnlyPeer && taken.stream().anyMatch(MachineTargets::isUnresolved)) {
            throw invalid(item, "must not be combined with roles, except in a partition or opposite a single role");
        }
        List<NodeTarget> rest =
                item.pool.stream().filter(node -> !taken.contains(node)).toList();
        if (rest.isEmpty()) {
            throw invalid(item, "must select at least one node, but the fault already names all " + item.pool.size());
        }
        return rest;
    }

    private static IllegalArgumentException invalid(Item item, String rule) {
        return new IllegalArgumentException(FIELD + "=" + item.set + " " + rule);
    }
}
