package dev.lockstep.measure.waits;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Core;
import dev.lockstep.protocol.PermanentFault;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The faulty nodes and links of one group, from which its healthy core is computed. */
final class GroupHealth {

    private final Cluster group;
    private final BitSet stopped = new BitSet();
    private final BitSet degraded = new BitSet();
    private final BitSet byzantine = new BitSet();

    /** For each sender, the receivers that it cannot reach. */
    private final BitSet[] cut;

    /** For each sender, the receivers that it reaches only with delay or loss. */
    private final BitSet[] unreliable;

    /**
     * A healthy core and the faults outside it.
     *
     * @param clients the clients that are correct, fault-free and connected to the whole core
     * @param faults the faults of each replica; empty for core members
     * @param byzantine the number of Byzantine replicas
     */
    record HealthyCore(BitSet replicas, BitSet clients, List<Set<PermanentFault>> faults, int byzantine)
            implements Core {

        @Override
        public BitSet members() {
            return (BitSet) replicas.clone();
        }

        /** Returns the replicas outside the core. */
        BitSet others() {
            BitSet others = members();
            others.flip(0, faults.size());
            return others;
        }

        @Override
        public boolean suffers(int replica, PermanentFault fault) {
            return faults.get(replica).contains(fault);
        }
    }

    GroupHealth(Cluster group) {
        this.group = group;
        cut = Stream.generate(BitSet::new).limit(group.size()).toArray(BitSet[]::new);
        unreliable = Stream.generate(BitSet::new).limit(group.size()).toArray(BitSet[]::new);
    }

    void stop(int node) {
        stopped.set(node);
    }

    void degrade(int node) {
        degraded.set(node);
    }

    boolean isDegraded(int node) {
        return degraded.get(node);
    }

    void compromise(int node) {
        byzantine.set(node);
    }

    void impair(int from, int to, boolean isCut) {
        (isCut ? cut : unreliable)[from].set(to);
    }

    /**
     * Computes the core by repeatedly removing the replica with the most faulty links, until the rest are fully
     * connected. This greedy search can miss the largest core, which at worst leaves the check undecided.
     */
    HealthyCore core() {
        BitSet clients = healthy(group.replicas(), group.size());
        BitSet core = healthy(0, group.replicas());
        IntStream.range(0, group.replicas())
                .filter(replica -> !clients.isEmpty() && faultyLinks(replica, clients) == clients.cardinality())
                .forEach(core::clear);
        while (core.stream().anyMatch(replica -> faultyLinks(replica, core) > 0)) {
            core.clear(core.stream()
                    .boxed()
                    .max(Comparator.<Integer>comparingLong(replica -> faultyLinks(replica, core))
                            .thenComparingLong(replica -> faultyLinks(replica, clients)))
                    .orElseThrow());
        }
        IntStream.range(group.replicas(), group.size())
                .filter(client -> faultyLinks(client, core) > 0)
                .forEach(clients::clear);
        List<Set<PermanentFault>> faults = IntStream.range(0, group.replicas())
                .mapToObj(replica ->
                        core.get(replica) ? EnumSet.noneOf(PermanentFault.class) : faultsOf(replica, core, clients))
                .toList();
        return new HealthyCore(
                core, clients, faults, byzantine.get(0, group.replicas()).cardinality());
    }

    private Set<PermanentFault> faultsOf(int replica, BitSet core, BitSet clients) {
        if (stopped.get(replica)) {
            return EnumSet.of(PermanentFault.CRASH);
        } else if (isCutOff(replica, core)) {
            return EnumSet.of(isCutOff(replica, clients) ? PermanentFault.CRASH : PermanentFault.ISOLATION);
        }
        Set<PermanentFault> faults = EnumSet.noneOf(PermanentFault.class);
        if (isLinked(cut, replica, core)) {
            faults.add(PermanentFault.PARTIAL_CONNECTIVITY);
        }
        if (degraded.get(replica) || isLinked(unreliable, replica, core) || faultyLinks(replica, clients) > 0) {
            faults.add(PermanentFault.DEGRADATION);
        }
        return faults;
    }

    private BitSet healthy(int from, int to) {
        BitSet nodes = new BitSet();
        nodes.set(from, to);
        Stream.of(stopped, degraded, byzantine).forEach(nodes::andNot);
        return nodes;
    }

    private long faultyLinks(int node, BitSet others) {
        return others.stream()
                .filter(other -> isLinked(cut, node, other) || isLinked(unreliable, node, other))
                .count();
    }

    private boolean isCutOff(int node, BitSet others) {
        return others.stream().allMatch(other -> cut[node].get(other) && cut[other].get(node));
    }

    private static boolean isLinked(BitSet[] links, int node, BitSet others) {
        return others.stream().anyMatch(other -> isLinked(links, node, other));
    }

    private static boolean isLinked(BitSet[] links, int node, int other) {
        return links[node].get(other) || links[other].get(node);
    }
}
