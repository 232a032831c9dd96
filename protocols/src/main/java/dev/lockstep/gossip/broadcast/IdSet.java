package dev.lockstep.gossip.broadcast;

import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.node.NodeContext;
import dev.lockstep.random.Draws;
import java.util.Arrays;

/** A small, unordered set of node ids with a fixed capacity. */
final class IdSet {

    private final int[] ids;
    private int size;

    IdSet(int capacity) {
        this.ids = new int[capacity];
    }

    /** Creates a full set that owns an array of distinct ids. */
    IdSet(int[] ids) {
        this.ids = ids;
        this.size = ids.length;
    }

    int size() {
        return size;
    }

    boolean isFull() {
        return size == ids.length;
    }

    int get(int position) {
        return ids[position];
    }

    boolean contains(int id) {
        return position(id) >= 0;
    }

    /** Adds an id. The id must be absent and the set must not be full. */
    void add(int id) {
        checkNot(isFull(), "a view stays within its capacity");
        checkNot(contains(id), "a view contains a node once");
        ids[size++] = id;
    }

    /** Removes an id and returns whether it was present. */
    boolean remove(int id) {
        int position = position(id);
        if (position < 0) {
            return false;
        }
        ids[position] = ids[--size];
        return true;
    }

    /** Returns a random id other than {@code except}, or -1 if there is none. */
    int random(NodeContext context, int except) {
        int others = size - (contains(except) ? 1 : 0);
        if (others == 0) {
            return -1;
        }
        int rank = (int) Draws.below(context.draw(BroadcastPurpose.VIEW), others);
        int position = position(except);
        return ids[position >= 0 && rank >= position ? rank + 1 : rank];
    }

    /** Returns {@code count} distinct random ids, or all ids if there are fewer. */
    int[] sample(NodeContext context, BroadcastPurpose purpose, int count) {
        int[] pool = Arrays.copyOf(ids, size);
        int taken = Math.min(count, size);
        for (int i = 0; i < taken; i++) {
            int other = i + (int) Draws.below(context.draw(purpose), size - (long) i);
            int swapped = pool[i];
            pool[i] = pool[other];
            pool[other] = swapped;
        }
        return Arrays.copyOf(pool, taken);
    }

    private int position(int id) {
        for (int i = 0; i < size; i++) {
            if (ids[i] == id) {
                return i;
            }
        }
        return -1;
    }
}
