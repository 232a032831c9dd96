package dev.lockstep.network;

import dev.lockstep.node.Internal;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An immutable set of directed links between nodes. A link from a node to itself is never asked for. */
public final class LinkSet {

    private final @Nullable BitSet[] receiversBySender;
    private final @Nullable BitSet[] sendersByReceiver;

    private LinkSet(@Nullable BitSet[] receiversBySender, @Nullable BitSet[] sendersByReceiver) {
        this.receiversBySender = receiversBySender;
        this.sendersByReceiver = sendersByReceiver;
    }

    /**
     * The links from some nodes to some nodes.
     *
     * @param nodes number of nodes there are
     * @throws IndexOutOfBoundsException if a sender is not among them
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
        return new LinkSet(rows, columns);
    }

    /**
     * The links between nodes that share no group, both of which are in some group.
     *
     * @param nodes number of nodes there are
     * @throws IndexOutOfBoundsException if a node of a group is not among them
     */
    public static LinkSet across(int nodes, List<? extends Collection<Integer>> groups) {
        BitSet named = new BitSet();
        List<BitSet> members = groups.stream().map(LinkSet::bits).toList();
        members.forEach(named::or);
        @Nullable BitSet[] rows = new BitSet[nodes];
        for (int node = named.nextSetBit(0); node >= 0; node = named.nextSetBit(node + 1)) {
            BitSet cut = (BitSet) named.clone();
            for (BitSet group : members) {
                if (group.get(node)) {
                    cut.andNot(group);
                }
            }
            // neighbours are mostly in the same groups, and share one row
            rows[node] = node > 0 && cut.equals(rows[node - 1]) ? rows[node - 1] : cut;
        }
        return new LinkSet(rows, rows);
    }

    /** Whether it has no link between two different nodes. */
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

    /** Removes from {@code nodes} every other node whose link to the receiver is in this set. */
    @Internal
    public void removeSenders(int receiver, BitSet nodes) {
        BitSet senders = sendersByReceiver[receiver];
        if (senders != null) {
            boolean hasReceiver = nodes.get(receiver);
            nodes.andNot(senders);
            nodes.set(receiver, hasReceiver);
        }
    }

    /** Whether the link is in the set. */
    public boolean contains(int from, int to) {
        BitSet receivers = receiversBySender[from];
        return receivers != null && receivers.get(to);
    }

    /** To whom the links from a node lead; null if none does. Not to be changed. */
    @Nullable
    BitSet receivers(int from) {
        return receiversBySender[from];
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
