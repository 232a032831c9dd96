package dev.lockstep.gossip.antientropy;

import dev.lockstep.random.Mix;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Numbers keys from 0, so that observers can keep their state in arrays. Unlike a {@code HashMap}, it reads no objects to find
 * a short key. It remembers the last key, so observers that share it search once per event.
 */
final class KeyNumbers {

    static final int ABSENT = -1;

    private String[] keys = new String[8];
    /** The numbers, in a hash table with linear probing that is at most half full. */
    private int[] slots = emptySlots(2 * keys.length);

    /** The {@link KeyPrefix} of each slot's key. */
    private long[] prefixes = new long[slots.length];

    private int size;
    private @Nullable String lastKey;
    private int lastNumber;

    /** Returns the number of a key, or {@link #ABSENT}. */
    @SuppressWarnings("ReferenceEquality") // an equal key is found in the table
    int find(String key) {
        if (key != lastKey) {
            lastKey = key;
            // a workload reuses its strings, so most keys are found without computing a prefix
            int first = slots[firstSlotOf(key)];
            lastNumber = first != ABSENT && keys[first] == key ? first : slots[slotOf(key)];
        }
        return lastNumber;
    }

    /** Returns the number of a key, and assigns the next one if the key is new. */
    int number(String key) {
        if (find(key) == ABSENT) {
            lastNumber = add(key);
        }
        return lastNumber;
    }

    int size() {
        return size;
    }

    private int add(String key) {
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size);
            slots = emptySlots(2 * keys.length);
            prefixes = new long[slots.length];
            for (int number = 0; number < size; number++) {
                insert(number);
            }
        }
        keys[size] = key;
        insert(size);
        return size++;
    }

    private void insert(int number) {
        int slot = slotOf(keys[number]);
        slots[slot] = number;
        prefixes[slot] = KeyPrefix.of(keys[number]);
    }

    private int slotOf(String key) {
        long prefix = KeyPrefix.of(key);
        int slot = firstSlotOf(key);
        while (slots[slot] != ABSENT && !matches(slot, key, prefix)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private int firstSlotOf(String key) {
        return (int) Mix.mix64(key.hashCode()) & (slots.length - 1);
    }

    private boolean matches(int slot, String key, long prefix) {
        return prefixes[slot] == prefix && (KeyPrefix.isWholeKey(prefix) || keys[slots[slot]].equals(key));
    }

    private static int[] emptySlots(int count) {
        int[] slots = new int[count];
        Arrays.fill(slots, ABSENT);
        return slots;
    }
}
