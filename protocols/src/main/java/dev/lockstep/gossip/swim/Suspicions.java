package dev.lockstep.gossip.swim;

import static dev.lockstep.node.NodeAssertions.checkAtMost;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The members that a member suspects, each until it refutes that or its deadline passes. During a partition these are half of
 * the group, and every update asks for the next deadline, so that is cached and members are searched in a primitive array.
 */
final class Suspicions {

    private static final long NONE = -1;
    private static final int[] NO_MEMBERS = {};

    private final List<Suspicion> open = new ArrayList<>(2);
    /**
     * The member of each open suspicion, at the same position; its complement once the suspicion has all its witnesses. Most
     * confirmations come after that, and then cost no cache miss for the suspicion.
     */
    private int[] members = NO_MEMBERS;

    private long nextDeadlineNanos = NONE;

    void begin(Suspicion suspicion) {
        if (members.length == open.size()) {
            members = Arrays.copyOf(members, 2 * members.length + 2);
        }
        members[open.size()] = suspicion.member();
        open.add(suspicion);
        include(suspicion);
    }

    /** Ends a suspicion, if there is one. */
    void end(int member) {
        int position = position(member, ~member);
        if (position >= 0) {
            remove(position);
        }
    }

    /** Another member suspects, too. Returns whether that is worth passing on: it was one of the first to do so. */
    boolean confirm(int member, int by) {
        int position = position(member, member);
        if (position < 0 || !open.get(position).confirm(by)) {
            return false;
        }
        include(open.get(position));
        if (open.get(position).hasAllWitnesses()) {
            members[position] = ~member;
        }
        return true;
    }

    /** The earliest deadline, or -1 if there is none. */
    long nextDeadlineNanos() {
        return nextDeadlineNanos;
    }

    /** Removes and returns a member whose deadline has passed, or -1. */
    int takeDue(long nowNanos) {
        for (int i = 0; i < open.size() && nextDeadlineNanos <= nowNanos; i++) {
            if (open.get(i).deadlineNanos() <= nowNanos) {
                int member = open.get(i).member();
                checkAtMost(nextDeadlineNanos, open.get(i).deadlineNanos(), "the cached deadline is the earliest");
                remove(i);
                return member;
            }
        }
        return -1;
    }

    private void remove(int position) {
        Suspicion removed = open.get(position);
        int last = open.size() - 1;
        open.set(position, open.get(last));
        members[position] = members[last];
        open.remove(last);
        if (removed.deadlineNanos() == nextDeadlineNanos) {
            nextDeadlineNanos = NONE;
            for (int i = 0; i < last; i++) {
                include(open.get(i));
            }
        }
    }

    private void include(Suspicion suspicion) {
        if (nextDeadlineNanos == NONE || suspicion.deadlineNanos() < nextDeadlineNanos) {
            nextDeadlineNanos = suspicion.deadlineNanos();
        }
    }

    private int position(int either, int or) {
        for (int i = 0, size = open.size(); i < size; i++) {
            if (members[i] == either || members[i] == or) {
                return i;
            }
        }
        return -1;
    }
}
