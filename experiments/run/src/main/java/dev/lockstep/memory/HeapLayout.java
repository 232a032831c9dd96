package dev.lockstep.memory;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sizes of objects in the manner of HotSpot. The fields of JDK classes differ between releases, so their sizes are
 * constants, and the spare capacity of a collection is estimated from its size.
 *
 * @param isModel whether sizes are those of a simulated node: a value has its modeled size, and no two references share
 *     a boxed number, because that depends on the JVM
 */
record HeapLayout(int headerBytes, int referenceBytes, boolean isModel) {

    /** The layout in virtual time, on every JVM. */
    static final HeapLayout MODEL = new HeapLayout(12, 4, true);

    private static final int ALIGNMENT = 8;
    private static final double LOAD_FACTOR = 0.75;

    /** Lists grow by half, so their capacity is between 1 and 1.5 times their size. */
    private static final double MEAN_CAPACITY = 1.25;

    /** The internal objects of a collection: its entries, which have this class name, and its array. */
    record Overhead(String entryClass, long entryBytes, long arrayBytes) {}

    long objectBytes(long primitiveBytes, long references) {
        long bytes = headerBytes + primitiveBytes + references * referenceBytes;
        return Math.ceilDiv(bytes, ALIGNMENT) * ALIGNMENT;
    }

    long arrayBytes(long contentBytes) {
        return objectBytes(Integer.BYTES + contentBytes, 0);
    }

    Overhead overhead(Object container, long size) {
        long tableBytes = arrayBytes(2 * Long.highestOneBit((long) (size / LOAD_FACTOR)) * referenceBytes);
        if (container instanceof SortedMap<?, ?> || container instanceof SortedSet<?>) {
            return new Overhead("java.util.TreeMap$Entry", size * entryBytes(5), 0);
        } else if (container instanceof LinkedHashMap<?, ?> || container instanceof LinkedHashSet<?>) {
            return new Overhead("java.util.LinkedHashMap$Entry", size * entryBytes(5), tableBytes);
        } else if (container instanceof ConcurrentHashMap<?, ?>) {
            return new Overhead("java.util.concurrent.ConcurrentHashMap$Node", size * entryBytes(3), tableBytes);
        } else if (container instanceof Map<?, ?> || container instanceof HashSet<?>) {
            return new Overhead("java.util.HashMap$Node", size * entryBytes(3), tableBytes);
        } else if (container instanceof LinkedList<?>) {
            return new Overhead("java.util.LinkedList$Node", size * entryBytes(2), 0);
        }
        return new Overhead("", 0, arrayBytes((long) (size * MEAN_CAPACITY) * referenceBytes));
    }

    /** Returns the size of a collection entry, which has references and one more word, such as a hash. */
    private long entryBytes(int references) {
        return objectBytes(Integer.BYTES, references);
    }

    int slotBytes(Class<?> type) {
        return type.isPrimitive() ? primitiveBytes(type) : referenceBytes;
    }

    static int primitiveBytes(Class<?> type) {
        return switch (type.getName()) {
            case "long", "double" -> Long.BYTES;
            case "int", "float" -> Integer.BYTES;
            case "short", "char" -> Short.BYTES;
            default -> Byte.BYTES;
        };
    }
}
