package dev.lockstep.network;

import dev.lockstep.node.Internal;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An immutable set of directed links between nodes. Links from a node to itself are never queried. */
public final class LinkSet {

    private final @Nullable BitSet[] receiversBySender;
    private final @Nullable BitSet[] sendersByReceiver;
    private final BitSet allSenders;
    private final BitSet allReceivers;
    private final BitSet vertexCover;

    private LinkSet(
            @Nullable BitSet[] receiversBySender,
            @Nullable BitSet[] sendersByReceiver,
            BitSet allSenders,
            BitSet allReceivers,
            BitSet vertexCover) {
        this.receiversBySender = receiversBySender;
        this.sendersByReceiver = sendersByReceiver;
        this.allSenders = allSenders;
        this.allReceivers = allReceivers;
        this.vertexCover = vertexCover;
    }

    /**
     * Returns the links from every node in {@code from} to every node in {@code to}.
     *
     * @param nodes the total number of nodes
     * @throws IndexOutOfBoundsException if a sender is out of range
     */
    public static LinkSet oneWay(int nodes, Collection<Integer> from, Collection<Integer> to) {
        @Nullable BitSet[] rows = new BitSet[nodes];
        BitSet receivers = bits(to);
        for (int sender : from) {
            rows[sender] = receivers;
        }
        @Nullable BitSet[] columns = new BitSet[nodes];
        BitSet senders = bits(from);
        for (int receiver = 0; receiver < nodes; receiver++) {
            columns[receiver] = receivers.get(receiver) ? senders : null;
        }
        return new LinkSet(rows, columns, senders, receivers, senders);
    }

    /**
     * Returns the links between nodes that each belong to some group but have no group in common.
     *
     * @param nodes the total number of nodes
     * @throws IndexOutOfBoundsException if a group member is out of range
     */
    public static LinkSet across(int nodes, List<? extends Collection<Integer>> groups) {
        BitSet named = new BitSet();
        List<BitSet> members = groups.stream().map(LinkSet::bits).toList();
        members.forEach(named::or);
        @Nullable BitSet[] rows = new BitSet[nodes];
        BitSet seen = new BitSet();
        BitSet inSeveral = new BitSet();
        for (BitSet group : members) {
            // the nodes that are in no other group share a row
            BitSet others = (BitSet) named.clone();
            others.andNot(group);
            for (int node = group.nextSetBit(0); node >= 0; node = group.nextSetBit(node + 1)) {
                inSeveral.set(node, seen.get(node));
                seen.set(node);
                rows[node] = others;
            }
        }
        Map<BitSet, BitSet> distinctRows = new LinkedHashMap<>();
        for (int node = inSeveral.nextSetBit(0); node >= 0; node = inSeveral.nextSetBit(node + 1)) {
            BitSet cut = (BitSet) named.clone();
            for (BitSet group : members) {
                if (group.get(node)) {
                    cut.andNot(group);
                }
            }
            rows[node] = distinctRows.computeIfAbsent(cut, first -> first);
        }
        BitSet outsideLargest = (BitSet) named.clone();
        members.stream().max(Comparator.comparingInt(BitSet::cardinality)).ifPresent(outsideLargest::andNot);
        return new LinkSet(rows, rows, named, named, outsideLargest);
    }

    /** Returns whether the set has no link between two different nodes. */
    @Internal
    public boolean isEmpty() {
        for (int sender = 0; sender < receiversBySender.length; sender++) {
            BitSet receivers = receiversBySender[sender];
            if (receivers != null && receivers.cardinality() > (receivers.get(sender) ? 1 : 0)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the same links in the opposite direction. */
    @Internal
    public LinkSet reversed() {
        return new LinkSet(sendersByReceiver, receiversBySender, allReceivers, allSenders, vertexCover);
    }

    /** Removes from {@code nodes} those to which the set has no link from a sender. */
    @Internal
    public void retainReceivers(int from, BitSet nodes) {
        BitSet receivers = receiversBySender[from];
        if (receivers == null) {
            nodes.clear();
        } else {
            nodes.and(receivers);
        }
    }

    /** Returns whether the set contains the link. */
    public boolean contains(int from, int to) {
        BitSet receivers = receiversBySender[from];
        return receivers != null && receivers.get(to);
    }

    /**
     * Returns the receivers of the links from a node, or null if there are none. The caller must not modify the result.
     */
    @Nullable
    BitSet receivers(int from) {
        return receiversBySender[from];
    }

    /** Returns a superset of the receivers of all links. The caller must not modify it. */
    BitSet receivers() {
        return allReceivers;
    }

    /** Returns a superset of the senders of all links. The caller must not modify it. */
    BitSet senders() {
        return allSenders;
    }

    /** Returns nodes that include at least one end of every link. The caller must not modify them. */
    BitSet vertexCover() {
        return vertexCover;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LinkSet set && java.util.Arrays.equals(receiversBySender, set.receiversBySender);
    }

    @Override
    public int hashCode() {
        return java.util.Arrays.hashCode(receiversBySender);
    }

    private static BitSet bits(Collection<Integer> nodes) {
        BitSet bits = new BitSet();
        nodes.forEach(bits::set);
        return bits;
    }
}
