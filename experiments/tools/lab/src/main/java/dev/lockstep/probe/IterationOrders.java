package dev.lockstep.probe;

import dev.lockstep.node.RecordClass;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Detects collections whose iteration order can differ between JVMs. */
final class IterationOrders {

    private final IdentityHashes identities = new IdentityHashes();

    /** The reason an iteration order is unstable, and a description of the collection. */
    record Instability(Leak leak, String collection) {}

    /** Returns whether an object's hash code depends on object identity. */
    boolean hasIdentityHash(Object object) {
        return identities.get(object.getClass());
    }

    /** Returns why the order of a collection or map is unstable, or null if it appears to be stable. */
    @Nullable
    Instability instability(Object collection) {
        String name = collection.getClass().getName();
        if (name.startsWith("java.util.ImmutableCollections$")) {
            boolean isRandomized = !(collection instanceof List) && size(collection) > 1;
            return isRandomized
                    ? new Instability(Leak.SALTED_ORDER, collection instanceof Map ? "Map.of" : "Set.of")
                    : null;
        } else if (!isHashTable(collection) || size(collection) < 2) {
            return null;
        }
        Object key = firstKey(collection);
        boolean isByIdentity = collection instanceof IdentityHashMap || (key != null && hasIdentityHash(key));
        return isByIdentity && key != null
                ? new Instability(
                        Leak.HASH_ORDER,
                        collection.getClass().getSimpleName() + " of "
                                + key.getClass().getName().replaceFirst("^.*[.]", ""))
                : null;
    }

    private static boolean isHashTable(Object collection) {
        return (collection instanceof HashMap && !(collection instanceof LinkedHashMap))
                || (collection instanceof HashSet && !(collection instanceof LinkedHashSet))
                || collection instanceof ConcurrentHashMap
                || collection instanceof ConcurrentHashMap.KeySetView
                || collection instanceof Hashtable
                || collection instanceof WeakHashMap
                || collection instanceof IdentityHashMap;
    }

    private static int size(Object collection) {
        return collection instanceof Map<?, ?> map ? map.size() : ((Collection<?>) collection).size();
    }

    private static @Nullable Object firstKey(Object collection) {
        Iterator<?> keys =
                collection instanceof Map<?, ?> map ? map.keySet().iterator() : ((Collection<?>) collection).iterator();
        return keys.hasNext() ? keys.next() : null;
    }

    /** Caches whether the hash codes of a class depend on object identity. */
    private static final class IdentityHashes extends ClassValue<Boolean> {

        @Override
        protected Boolean computeValue(Class<?> type) {
            if (type.isArray() || type == Class.class || Enum.class.isAssignableFrom(type)) {
                return true;
            }
            try {
                if (type.isRecord()) {
                    for (var component : RecordClass.of(type).components()) {
                        Class<?> part = component.getType();
                        boolean isKnown = part.isArray() || part.isEnum() || part.isRecord();
                        if (isKnown && get(part)) {
                            return true;
                        }
                    }
                    return false;
                }
                return type.getMethod("hashCode").getDeclaringClass() == Object.class;
            } catch (NoSuchMethodException | LinkageError unknown) {
                return false;
            }
        }
    }
}
