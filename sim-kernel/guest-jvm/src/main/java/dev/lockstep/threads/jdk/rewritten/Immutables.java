package dev.lockstep.threads.jdk.rewritten;

import dev.lockstep.threads.substitution.Replaces;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;

/**
 * Creates the copies of the JDK's immutable sets and maps, and replaces the package-private methods that they call. Source code cannot
 * name the copies, so the rewriter implements each native method for the class in its name.
 */
public final class Immutables {
    private Immutables() {}

    /** Substitutes for {@code Set.of} with at most one element. */
    public static final class SmallSets {
        private SmallSets() {}

        @Replaces(Set.class)
        public static Set<?> of() {
            return Empty.SET;
        }

        @Replaces(Set.class)
        public static Set<?> of(Object element) {
            return newSet12(element);
        }
    }

    /** Substitutes for {@code Map.of} with at most one entry. */
    public static final class SmallMaps {
        private SmallMaps() {}

        @Replaces(Map.class)
        public static Map<?, ?> of() {
            return Empty.MAP;
        }

        @Replaces(Map.class)
        public static Map<?, ?> of(Object key, Object value) {
            return newMap1(key, value);
        }
    }

    private static final class Empty {
        static final Set<?> SET = newSetN(new Object[0]);
        static final Map<?, ?> MAP = newMapN(new Object[0]);

        private Empty() {}
    }

    @SuppressWarnings("unchecked")
    static <E> Set<E> setOf(Object[] elements) {
        return (Set<E>)
                switch (elements.length) {
                    case 0 -> Empty.SET;
                    case 1 -> newSet12(elements[0]);
                    case 2 -> newSet12(elements[0], elements[1]);
                    default -> newSetN(elements);
                };
    }

    @SuppressWarnings("unchecked")
    static <E> Set<E> copyOf(Collection<? extends E> elements) {
        return isAbstractImmutableSet(elements) ? (Set<E>) elements : setOf(new HashSet<>(elements).toArray());
    }

    @SuppressWarnings("unchecked")
    static <K, V> Map<K, V> mapOf(Object[] keysAndValues) {
        return (Map<K, V>)
                switch (keysAndValues.length) {
                    case 0 -> Empty.MAP;
                    case 2 -> newMap1(keysAndValues[0], keysAndValues[1]);
                    default -> newMapN(keysAndValues);
                };
    }

    static <K, V> Map<K, V> mapOfEntries(Map.Entry<? extends K, ? extends V>[] entries) {
        Object[] keysAndValues = new Object[2 * entries.length];
        for (int i = 0; i < entries.length; i++) {
            keysAndValues[2 * i] = entries[i].getKey();
            keysAndValues[2 * i + 1] = entries[i].getValue();
        }
        return mapOf(keysAndValues);
    }

    public static UnsupportedOperationException uoe() {
        return new UnsupportedOperationException();
    }

    public static List<Object> listFromTrustedArrayNullsAllowed(Object[] elements) {
        return Arrays.stream(elements).toList();
    }

    public static Spliterator<Object> singletonSpliterator(Object element) {
        return Collections.singleton(element).spliterator();
    }

    static native boolean isAbstractImmutableMap(Object object);

    private static native boolean isAbstractImmutableSet(Object object);

    private static native Set<?> newSet12(Object element);

    private static native Set<?> newSet12(Object first, Object second);

    private static native Set<?> newSetN(Object[] elements);

    private static native Map<?, ?> newMap1(Object key, Object value);

    private static native Map<?, ?> newMapN(Object[] keysAndValues);
}
