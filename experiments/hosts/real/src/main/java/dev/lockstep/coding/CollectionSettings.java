package dev.lockstep.coding;

import com.google.common.collect.MinMaxPriorityQueue;
import com.google.common.collect.SortedMultiset;
import dev.lockstep.hosting.PrivilegedLookup;
import java.lang.invoke.VarHandle;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import org.jspecify.annotations.Nullable;

/** Reads what a library's collection has in addition to its elements: a comparator, a capacity, an access order or defaults. */
final class CollectionSettings {

    private static final @Nullable VarHandle ACCESS_ORDER = accessOrder();

    private CollectionSettings() {}

    /** Returns a value that differs for two collections of one class and size if their settings differ. */
    static Object of(Object collection) {
        Comparator<?> order = comparatorOf(collection);
        if (order != null) {
            return order;
        } else if (collection instanceof BlockingQueue<?> queue) {
            return queue.remainingCapacity();
        } else if (collection instanceof Properties) {
            // the defaults may be any objects, so two instances cannot be shown to agree
            return new Object();
        } else if (collection instanceof LinkedHashMap<?, ?> map) {
            return ACCESS_ORDER == null ? new Object() : mayHaveAccessOrder(map);
        }
        return Optional.empty();
    }

    /** Returns whether a plain copy might behave differently. */
    static boolean mayDifferFromDefault(Object collection) {
        return collection instanceof LinkedHashMap<?, ?> map
                ? mayHaveAccessOrder(map)
                : collection instanceof Properties || collection instanceof BlockingQueue;
    }

    /** Returns null for the natural order, and for a collection that is not sorted. */
    static @Nullable Comparator<?> comparatorOf(@Nullable Object collection) {
        if (collection instanceof SortedMap<?, ?> map) {
            return map.comparator();
        } else if (collection instanceof SortedSet<?> set) {
            return set.comparator();
        } else if (collection instanceof SortedMultiset<?> multiset) {
            return multiset.comparator();
        } else if (collection instanceof PriorityQueue<?> queue) {
            return queue.comparator();
        } else if (collection instanceof MinMaxPriorityQueue<?> queue) {
            return queue.comparator();
        }
        return collection instanceof PriorityBlockingQueue<?> queue ? queue.comparator() : null;
    }

    /** No method returns the order, and reading the map would change it. True if the JVM does not reveal it. */
    static boolean mayHaveAccessOrder(LinkedHashMap<?, ?> map) {
        return ACCESS_ORDER == null || (boolean) ACCESS_ORDER.get(map);
    }

    private static @Nullable VarHandle accessOrder() {
        try {
            return PrivilegedLookup.create().findVarHandle(LinkedHashMap.class, "accessOrder", boolean.class);
        } catch (ReflectiveOperationException denied) {
            return null;
        }
    }
}
