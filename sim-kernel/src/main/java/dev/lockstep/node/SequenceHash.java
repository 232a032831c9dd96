package dev.lockstep.node;

import dev.lockstep.random.Mix;
import java.lang.reflect.Array;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the primitive arrays and strings in a message, and caches the hashes of long ones by content.
 *
 * <p>The hash of an array is a chain with one {@link Mix#mix} per element. Released fingerprints depend on its value,
 * and each step needs the result of the previous one, so it cannot be vectorized. Comparing arrays can be, and payloads
 * recur: they are forwarded, retransmitted, or only padding. A cached hash is used only if every element equals that of
 * a private copy, so no result depends on the cache, even if the caller has modified the array.
 *
 * <p>Threads share the cache without locking: entries are immutable, and a lost update only causes a miss.
 */
final class SequenceHash {

    /** The hash of a sequence without elements, from which the chain starts. */
    static final long EMPTY = ContentHash.hash("[]");

    /** Shorter sequences are hashed without a look-up. */
    static final int MIN_CACHED_LENGTH = 128;

    /** Contents of 2^k to 2^(k+1) bytes share a table, so that large ones cannot fill many slots. */
    private static final int SIZE_CLASSES = 23;

    /** The capacity of a table, except that each has at least one slot. All tables together retain under 24 MiB. */
    private static final int TABLE_BYTES = 1 << 20;

    private static final int MAX_SLOTS = 256;

    /** The number of elements that select a slot at the start, at the end, and evenly spaced in between. */
    private static final int SAMPLES = 12;

    private static final @Nullable Entry[][] TABLES = new Entry[SIZE_CLASSES][];

    static {
        for (int sizeClass = 0; sizeClass < SIZE_CLASSES; sizeClass++) {
            TABLES[sizeClass] = new Entry[Math.clamp(TABLE_BYTES >> (sizeClass + 1), 1, MAX_SLOTS)];
        }
    }

    private record Entry(Object content, long hash) {}

    private SequenceHash() {}

    /** Returns {@link ContentHash#hash(String)}. */
    static long ofString(String text) {
        return text.length() < MIN_CACHED_LENGTH ? ContentHash.hash(text) : cached(text, text.length());
    }

    /** Returns the hash of an array of any primitive type, which equals that of a list of the boxed elements. */
    static long ofArray(Object array) {
        int length = Array.getLength(array);
        return length < MIN_CACHED_LENGTH ? compute(array, length) : cached(array, length);
    }

    private static long cached(Object content, int length) {
        int sizeClass = Long.SIZE - 1 - Long.numberOfLeadingZeros((long) length * elementBytes(content));
        if (sizeClass >= SIZE_CLASSES) {
            return compute(content, length);
        }
        @Nullable Entry[] table = TABLES[sizeClass];
        int slot = (int) sample(content, length) & (table.length - 1);
        Entry entry = table[slot];
        if (entry == null || !Objects.deepEquals(entry.content, content)) {
            Object copy = content instanceof String ? content : copy(content, length);
            entry = new Entry(copy, compute(copy, length));
            table[slot] = entry;
        }
        return entry.hash;
    }

    private static long sample(Object content, int length) {
        int stride = length / SAMPLES;
        long sample = length;
        for (int i = 0; i < SAMPLES; i++) {
            sample = Mix.chain(sample, element(content, i), element(content, length - 1 - i))
                    + element(content, i * stride + stride / 2);
        }
        return Mix.mix64(sample);
    }

    private static Object copy(Object array, int length) {
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        return copy;
    }

    private static long compute(Object content, int length) {
        if (content instanceof String text) {
            return ContentHash.hash(text);
        }
        long hash = EMPTY;
        for (int i = 0; i < length; i++) {
            hash = Mix.mix(hash, content instanceof byte[] bytes ? bytes[i] : element(content, i));
        }
        return hash;
    }

    /** Returns the hash of one element. */
    private static long element(Object content, int index) {
        if (content instanceof byte[] bytes) {
            return bytes[index];
        } else if (content instanceof long[] longs) {
            return longs[index];
        } else if (content instanceof int[] ints) {
            return ints[index];
        } else if (content instanceof double[] doubles) {
            return Double.doubleToLongBits(doubles[index]);
        } else if (content instanceof float[] floats) {
            return Double.doubleToLongBits(floats[index]);
        } else if (content instanceof short[] shorts) {
            return shorts[index];
        } else if (content instanceof char[] chars) {
            return chars[index];
        } else if (content instanceof boolean[] flags) {
            return flags[index] ? 1 : 2;
        }
        return ((String) content).charAt(index);
    }

    private static int elementBytes(Object content) {
        if (content instanceof byte[] || content instanceof boolean[]) {
            return Byte.BYTES;
        } else if (content instanceof long[] || content instanceof double[]) {
            return Long.BYTES;
        }
        return content instanceof int[] || content instanceof float[] ? Integer.BYTES : Character.BYTES;
    }
}
