package dev.lockstep.memory;

import com.google.common.collect.Sets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/** A breadth-first traversal that yields each object once. {@link ObjectGraph} and {@link StateSize} define its edges and sizes. */
final class ObjectWalk {
    private final Set<Object> seen = Sets.newIdentityHashSet();
    private final Deque<Object> pending = new ArrayDeque<>();

    /** Queues an object unless it has been reached before, and returns whether it is new. */
    boolean add(Object object) {
        return seen.add(object) && pending.add(object);
    }

    boolean hasNext() {
        return !pending.isEmpty();
    }

    Object next() {
        return pending.remove();
    }

    /** Treats these objects as reached, without yielding them. */
    void exclude(Set<Object> objects) {
        seen.addAll(objects);
    }

    Set<Object> reached() {
        return seen;
    }
}
