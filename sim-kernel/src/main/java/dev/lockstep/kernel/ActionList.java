package dev.lockstep.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores scheduled actions by index, so that a queued event can refer to one. Indexes are reused. */
final class ActionList<A> {

    private final List<@Nullable A> actions = new ArrayList<>();
    private int[] free = new int[16];
    private int freeCount;

    int add(A action) {
        if (freeCount > 0) {
            int index = free[--freeCount];
            actions.set(index, action);
            return index;
        }
        actions.add(action);
        return actions.size() - 1;
    }

    A take(int index) {
        A action = actions.get(index);
        if (action == null) {
            throw new IllegalStateException("no action at index " + index);
        }
        actions.set(index, null);
        if (freeCount == free.length) {
            free = Arrays.copyOf(free, 2 * freeCount);
        }
        free[freeCount++] = index;
        return action;
    }
}
