package dev.lockstep.measure.waits;

import dev.lockstep.network.LinkSet;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Core;
import dev.lockstep.protocol.PermanentFault;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The faulty nodes and links of one group, from which its healthy core is computed. */
final class GroupHealth {

    private final Cluster group;
    private final BitSet stopped = new BitSet();
    private final BitSet degraded = new BitSet();
    private final BitSet byzantine = new BitSet();

    /** For each sender, the receivers that it cannot reach. */
    private final BitSet[] cut;

    /** For each receiver, the senders that cannot reach it. */
    private final BitSet[] cutInbound;

    /** For each node, the nodes to or from which it has a link with delay or loss. */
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
        cut = emptySets(group.size());
        cutInbound = emptySets(group.size());
        unreliable = emptySets(group.size());
    }

    private static BitSet[] emptySets(int count) {
        BitSet[] sets = new BitSet[count];
        Arrays.setAll(sets, _ -> new BitSet());
        return sets;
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

    /**
     * Marks the links from the senders to the receivers as faulty.
     *
     * @param only restricts the links, unless null
     */
    void impair(BitSet senders, BitSet receivers, @Nullable LinkSet only, boolean isCut) {
        addLinks(isCut ? cut : unreliable, senders, receivers, only);
        addLinks(isCut ? cutInbound : unreliable, receivers, senders, only == null ? null : only.reversed());
    }

    private void addLinks(BitSet[] links, BitSet nodes, BitSet others, @Nullable LinkSet only) {
        for (int node = nodes.nextSetBit(0); node >= 0; node = nodes.nextSetBit(node + 1)) {
            // links between clients do not affect the core
            BitSet peers = others.get(0, group.isReplica(node) ? group.size() : group.replicas());
            peers.clear(node);
            if (only != null) {
                only.retainReceivers(node, peers);
            }
            links[node].or(peers);
        }
    }

    /**
     * Computes the core by repeatedly removing the replica with the most faulty links, until the rest are fully
     * connected. This greedy search can miss the largest core, which at worst leaves the check undecided.
     */
    HealthyCore core() {
        BitSet clients = healthy(group.replicas(), group.size());
        BitSet core = healthy(0, group.replicas());
        for (int replica = 0; replica < group.replicas() && !clients.isEmpty(); replica++) {
            if (faultyLinks(replica, clients) == clients.cardinality()) {
                core.clear(replica);
            }
        }
        removeUntilConnected(core, clients);
        for (int client = group.replicas(); client < group.size(); client++) {
            if (faultyLinks(client, core) > 0) {
                clients.clear(client);
            }
        }
        List<Set<PermanentFault>> faults = IntStream.range(0, group.replicas())
                .mapToObj(replica ->
                        core.get(replica) ? EnumSet.noneOf(PermanentFault.class) : faultsOf(replica, core, clients))
                .toList();
        return new HealthyCore(
                core, clients, faults, byzantine.get(0, group.replicas()).cardinality());
    }

    /** Of replicas with equally many faulty links, the first with the most to clients is removed. */
    private void removeUntilConnected(BitSet core, BitSet clients) {
        int[] toCore = new int[group.replicas()];
        int[] toClients = new int[group.replicas()];
        core.stream().forEach(replica -> {
            toCore[replica] = faultyLinks(replica, core);
            toClients[replica] = faultyLinks(replica, clients);
        });
        for (int worst = worst(toCore, toClients); toCore[worst] > 0; worst = worst(toCore, toClients)) {
            core.clear(worst);
            toCore[worst] = 0;
            faultyPeers(worst, core).stream().forEach(peer -> toCore[peer]--);
        }
    }

    private static int worst(int[] toCore, int[] toClients) {
        int worst = 0;
        for (int replica = 1; replica < toCore.length; replica++) {
            if (toCore[replica] > toCore[worst]
                    || (toCore[replica] == toCore[worst] && toClients[replica] > toClients[worst])) {
                worst = replica;
            }
        }
        return worst;
    }

    private Set<PermanentFault> faultsOf(int replica, BitSet core, BitSet clients) {
        if (stopped.get(replica)) {
            return EnumSet.of(PermanentFault.CRASH);
        } else if (isCutOff(replica, core)) {
            return EnumSet.of(isCutOff(replica, clients) ? PermanentFault.CRASH : PermanentFault.ISOLATION);
        }
        Set<PermanentFault> faults = EnumSet.noneOf(PermanentFault.class);
        if (cut[replica].intersects(core) || cutInbound[replica].intersects(core)) {
            faults.add(PermanentFault.PARTIAL_CONNECTIVITY);
        }
        if (degraded.get(replica) || unreliable[replica].intersects(core) || faultyLinks(replica, clients) > 0) {
            faults.add(PermanentFault.DEGRADATION);
        }
        return faults;
    }

    private BitSet healthy(int from, int to) {
        BitSet nodes = new BitSet();
        nodes.set(from, to);
        nodes.andNot(stopped);
        nodes.andNot(degraded);
        nodes.andNot(byzantine);
        return nodes;
    }

    private int faultyLinks(int node, BitSet others) {
        return faultyPeers(node, others).cardinality();
    }

    private BitSet faultyPeers(int node, BitSet others) {
        BitSet peers = (BitSet) unreliable[node].clone();
        peers.or(cut[node]);
        peers.or(cutInbound[node]);
        peers.and(others);
        return peers;
    }

    private boolean isCutOff(int node, BitSet others) {
        BitSet severed = (BitSet) others.clone();
        severed.and(cut[node]);
        severed.and(cutInbound[node]);
        return severed.equals(others);
    }
}
