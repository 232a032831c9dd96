package dev.lockstep.story;

import java.util.ArrayList;
import java.util.List;

/** A ring buffer of the most recently added items. It grows on demand up to its capacity. */
final class RingBuffer<T> {

    private final int capacity;
    private final List<T> items = new ArrayList<>();
    private int oldest;

    RingBuffer(int capacity) {
        this.capacity = capacity;
    }

    void add(T item) {
        if (items.size() < capacity) {
            items.add(item);
            return;
        }
        items.set(oldest, item);
        oldest = oldest + 1 == capacity ? 0 : oldest + 1;
    }

    void clear() {
        items.clear();
        oldest = 0;
    }

    /** Returns the retained items, oldest first. */
    List<T> inOrder() {
        List<T> ordered = new ArrayList<>(items.size());
        ordered.addAll(items.subList(oldest, items.size()));
        ordered.addAll(items.subList(0, oldest));
        return ordered;
    }
}
