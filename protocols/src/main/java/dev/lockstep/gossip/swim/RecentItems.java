package dev.lockstep.gossip.swim;

import java.util.Arrays;

/**
 * A set of operation ids in a sorted array. Ids grow with time, and most lookups are for one of the latest, so a search
 * starts at the end. It then reads few cache lines, unlike a tree or a hash table.
 */
final class RecentItems {

    /** The items are in {@code [start, end)}. */
    private long[] items = {};

    private int start;
    private int end;

    int size() {
        return end - start;
    }

    /** Adds an item and returns whether it was absent. */
    boolean add(long item) {
        int found = search(item);
        if (found >= 0) {
            return false;
        }
        int larger = end - ~found;
        if (end == items.length) {
            items = Arrays.copyOfRange(items, start, end + size() / 2 + 4);
            end -= start;
            start = 0;
        }
        int position = end++ - larger;
        System.arraycopy(items, position, items, position + 1, larger);
        items[position] = item;
        return true;
    }

    /** Removes an item that is present. This is fastest for the smallest. */
    void remove(long item) {
        System.arraycopy(items, start, items, start + 1, search(item) - start);
        start++;
    }

    /** An exponential search from the end, with the result of {@link Arrays#binarySearch}. */
    private int search(long item) {
        int span = 8;
        while (span < size() && items[end - span] > item) {
            span *= 2;
        }
        return Arrays.binarySearch(items, Math.max(start, end - span), end, item);
    }
}
