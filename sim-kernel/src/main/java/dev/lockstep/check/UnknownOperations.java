package dev.lockstep.check;

import dev.lockstep.node.LookupOnly;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations of which nobody knows whether they took place, sorted into kinds: two that ask for the same do the same
 * from their invocation on, so that the one which was invoked first may always go first. Which of them took place is a
 * sorted list of kinds, with one item for each time.
 */
final class UnknownOperations<O> {

    private final List<O> kinds = new ArrayList<>();
    /** By kind: positions in the history, in the order of invocation. */
    private final List<int[]> members = new ArrayList<>();

    private final History<O, ?> history;

    @LookupOnly("kinds are numbered in the order of the history")
    UnknownOperations(History<O, ?> history, int[] positions) {
        this.history = history;
        Map<O, Integer> known = new HashMap<>();
        for (int position : positions) {
            O operation = history.operation(position);
            int kind = known.computeIfAbsent(operation, unseen -> kinds.size());
            if (kind == kinds.size()) {
                kinds.add(operation);
                members.add(new int[] {position});
            } else {
                int[] earlier = members.get(kind);
                int[] all = Arrays.copyOf(earlier, earlier.length + 1);
                all[earlier.length] = position;
                members.set(kind, all);
            }
        }
    }

    /** Number of kinds. */
    int kinds() {
        return kinds.size();
    }

    /** What the operations of a kind ask for. */
    O operation(int kind) {
        return kinds.get(kind);
    }

    /** Whether one more of a kind may take place before this time, beside those that did. */
    boolean isAvailable(int kind, int[] used, long beforeNanos) {
        int position = next(kind, used);
        return position >= 0 && history.invokedNanos(position) <= beforeNanos;
    }

    /** The position in the history of the first operation of a kind that has not taken place, or -1. */
    int next(int kind, int[] used) {
        int count = 0;
        for (int other : used) {
            count += other == kind ? 1 : 0;
        }
        int[] positions = members.get(kind);
        return count < positions.length ? positions[count] : -1;
    }

    /** Those that took place, with one more. */
    static int[] with(int[] used, int kind) {
        int[] more = Arrays.copyOf(used, used.length + 1);
        int place = used.length;
        while (place > 0 && more[place - 1] > kind) {
            more[place] = more[place - 1];
            place--;
        }
        more[place] = kind;
        return more;
    }

    /** Whether all of the first took place among the second: what is left of the first can do all that the other can. */
    static boolean isWithin(int[] few, int[] many) {
        int next = 0;
        for (int i = 0; i < many.length && next < few.length; i++) {
            next += many[i] == few[next] ? 1 : 0;
        }
        return next == few.length;
    }

    /**
     * Notes one way to a state unless one is known that needed no more of the unknown operations. Returns whether it is
     * worth going on from.
     */
    static boolean addUnlessWorse(List<int[]> ways, int[] used) {
        for (int[] way : ways) {
            if (isWithin(way, used)) {
                return false;
            }
        }
        ways.add(used);
        return true;
    }
}
