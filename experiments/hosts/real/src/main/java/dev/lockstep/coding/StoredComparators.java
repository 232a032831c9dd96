package dev.lockstep.coding;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lets a run store a comparator that contains a function. Only a later run reads the file, and that run is rejected. */
final class StoredComparators {

    private final boolean isFile;
    private final Map<Class<?>, Boolean> isStorable = new HashMap<>();

    StoredComparators(ObjectCoder.Format format) {
        isFile = format != ObjectCoder.Format.POSITIONAL;
    }

    /** Returns the comparator, or a marker if a file cannot hold it. */
    Object toStored(Comparator<?> order) {
        boolean isOmitted = isFile && !isStorable.computeIfAbsent(order.getClass(), type -> canEncode(order));
        return isOmitted ? new CollectionCoder.UnstoredComparator() : order;
    }

    /** Rejects the marker. */
    static void requireStored(@Nullable Object stored) {
        if (stored instanceof CollectionCoder.UnstoredComparator) {
            throw new IllegalArgumentException(
                    "the comparator of a sorted collection contained a function, which cannot be stored; use a class or an enum");
        }
    }

    private static boolean canEncode(Comparator<?> order) {
        try {
            new ObjectCoder().write(order);
            return true;
        } catch (IllegalArgumentException containsFunction) {
            return false;
        }
    }
}
