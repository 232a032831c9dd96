package dev.lockstep.network;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts, for each link, how many of a changing collection of overlapping link sets contain it. The counters are
 * bit-sliced, with one bit plane per binary digit, so the cost of adding or removing a set depends on its size and not
 * on the number of other sets.
 */
@Internal
public final class LinkCount {

    private final int nodes;
    /** Indexed by digit (least significant first) and then by sender: the receivers whose count has that bit set. */
    private final List<@Nullable BitSet[]> planes = new ArrayList<>();

    private int sets;

    /** Creates an empty collection of links between this many nodes. */
    public LinkCount(int nodes) {
        this.nodes = nodes;
    }

    /** Returns whether any set contains the link. */
    public boolean contains(int from, int to) {
        if (sets == 0) {
            return false;
        }
        // an indexed loop avoids allocating an iterator per message
        for (int digit = 0; digit < planes.size(); digit++) {
            BitSet receivers = planes.get(digit)[from];
            if (receivers != null && receivers.get(to)) {
                return true;
            }
        }
        return false;
    }

    /** Removes from {@code receivers} every other node to which some set contains a link from {@code sender}. */
    public void removeReceivers(int sender, BitSet receivers) {
        boolean hasSender = receivers.get(sender);
        for (@Nullable BitSet[] plane : planes) {
            BitSet linked = plane[sender];
            if (linked != null) {
                receivers.andNot(linked);
            }
        }
        receivers.set(sender, hasSender);
    }

    /** Adds a set. */
    public void add(LinkSet set) {
        sets++;
        for (int sender = 0; sender < nodes; sender++) {
            BitSet carry = set.receivers(sender);
            for (int digit = 0; carry != null && !carry.isEmpty(); digit++) {
                if (digit == planes.size()) {
                    planes.add(new BitSet[nodes]);
                }
                carry = flip(planes.get(digit), sender, carry, true);
            }
        }
    }

    /** Removes a previously added set. */
    public void remove(LinkSet set) {
        sets--;
        for (int sender = 0; sender < nodes; sender++) {
            BitSet borrow = set.receivers(sender);
            for (int digit = 0; borrow != null && !borrow.isEmpty(); digit++) {
                borrow = flip(planes.get(digit), sender, borrow, false);
            }
        }
    }

    /**
     * Flips one digit of the given links' counters. Returns the carry or borrow: the links whose digit had the given
     * value.
     */
    private static BitSet flip(@Nullable BitSet[] plane, int sender, BitSet links, boolean carriesOn) {
        BitSet digits = plane[sender];
        if (digits == null) {
            digits = new BitSet();
        }
        BitSet next = (BitSet) links.clone();
        if (carriesOn) {
            next.and(digits);
        } else {
            next.andNot(digits);
        }
        digits.xor(links);
        plane[sender] = digits.isEmpty() ? null : digits;
        return next;
    }
}
