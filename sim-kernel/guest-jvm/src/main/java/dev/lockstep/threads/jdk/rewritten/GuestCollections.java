package dev.lockstep.threads.jdk.rewritten;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.reflect.Constructor;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/**
 * Substitutes for the JDK collection factories whose results have a nondeterministic iteration order or use a real
 * monitor.
 */
public final class GuestCollections {
    private GuestCollections() {}

    /**
     * Replaces every overload of {@code Set.of}. Its order changes with each incarnation, as the JDK's does with each
     * JVM start.
     */
    @Replaces(Set.class)
    public static <E> Set<E> of(E[] elements) {
        return Immutables.setOf(elements);
    }

    @Replaces(Set.class)
    public static <E> Set<E> copyOf(Collection<? extends E> elements) {
        return Immutables.copyOf(elements);
    }

    /** Replaces the overloads of {@code Map.of}. */
    public static Map<Object, Object> ofKeysAndValues(Object[] keysAndValues) {
        return Immutables.mapOf(keysAndValues);
    }

    @Replaces(Map.class)
    public static <K, V> Map<K, V> ofEntries(Map.Entry<? extends K, ? extends V>[] entries) {
        return Immutables.mapOfEntries(entries);
    }

    @Replaces(Map.class)
    @SuppressWarnings("unchecked")
    public static Map<Object, Object> copyOf(Map<?, ?> map) {
        if (Immutables.isAbstractImmutableMap(map)) {
            return (Map<Object, Object>) map;
        }
        return ofEntries(map.entrySet().toArray(new Map.Entry<?, ?>[0]));
    }

    @Replaces(Collectors.class)
    public static <T> Collector<T, ?, ? extends Set<T>> toSet() {
        return Collectors.toCollection(HashSet::new);
    }

    @Replaces(Collectors.class)
    public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
        return Collectors.collectingAndThen(Collectors.<T>toList(), GuestCollections::copyOf);
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(Function<T, K> key, Function<T, V> value) {
        return toMap(key, value, GuestCollections::duplicate);
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Collectors.toMap(key, value, merge, HashMap::new);
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(
            Function<T, K> key, Function<T, V> value) {
        return toUnmodifiableMap(key, value, GuestCollections::duplicate);
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<Object, Object>> toUnmodifiableMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Collectors.collectingAndThen(toMap(key, value, merge), GuestCollections::copyOf);
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, ConcurrentMap<K, V>> toConcurrentMap(
            Function<T, K> key, Function<T, V> value) {
        return toConcurrentMap(key, value, GuestCollections::duplicate);
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, ConcurrentMap<K, V>> toConcurrentMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Collectors.toConcurrentMap(key, value, merge, ConcurrentHashMap::new);
    }

    @Replaces(Collectors.class)
    public static <T, K> Collector<T, ?, Map<K, List<T>>> groupingBy(Function<T, K> key) {
        return groupingBy(key, Collectors.toList());
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, Map<K, V>> groupingBy(Function<T, K> key, Collector<T, ?, V> values) {
        return Collectors.groupingBy(key, HashMap::new, values);
    }

    @Replaces(Collections.class)
    public static Object synchronizedCollection(Collection<?> collection) {
        return wrap("Collection", Collection.class, collection);
    }

    /** Replaces the package-private method through which {@code Hashtable} creates its view. */
    @Replaces(Collections.class)
    public static Object synchronizedCollection(Collection<?> collection, Object mutex) {
        return create("Collection", new Class<?>[] {Collection.class, Object.class}, collection, mutex);
    }

    @Replaces(Collections.class)
    public static Object synchronizedSet(Set<?> set, Object mutex) {
        return create("Set", new Class<?>[] {Set.class, Object.class}, set, mutex);
    }

    @Replaces(Collections.class)
    public static Object synchronizedList(List<?> list) {
        return wrap(list instanceof RandomAccess ? "RandomAccessList" : "List", List.class, list);
    }

    @Replaces(Collections.class)
    public static Object synchronizedSet(Set<?> set) {
        return wrap("Set", Set.class, set);
    }

    @Replaces(Collections.class)
    public static Object synchronizedSortedSet(SortedSet<?> set) {
        return wrap("SortedSet", SortedSet.class, set);
    }

    @Replaces(Collections.class)
    public static Object synchronizedNavigableSet(NavigableSet<?> set) {
        return wrap("NavigableSet", NavigableSet.class, set);
    }

    @Replaces(Collections.class)
    public static Object synchronizedMap(Map<?, ?> map) {
        return wrap("Map", Map.class, map);
    }

    @Replaces(Collections.class)
    public static Object synchronizedSortedMap(SortedMap<?, ?> map) {
        return wrap("SortedMap", SortedMap.class, map);
    }

    @Replaces(Collections.class)
    public static Object synchronizedNavigableMap(NavigableMap<?, ?> map) {
        return wrap("NavigableMap", NavigableMap.class, map);
    }

    /** Instantiates the guests' copy of a JDK synchronized wrapper. */
    private static Object wrap(String kind, Class<?> parameter, Object wrapped) {
        return create(kind, new Class<?>[] {parameter}, Objects.requireNonNull(wrapped));
    }

    private static Object create(String kind, Class<?>[] parameters, Object... arguments) {
        try {
            Constructor<?> constructor = Class.forName(
                            CallSites.COPY_PREFIX + "java.util.Collections$Synchronized" + kind)
                    .getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has no synchronized " + kind, e);
        }
    }

    private static <V> V duplicate(V first, V second) {
        throw new IllegalStateException("Duplicate key (attempted merging values " + first + " and " + second + ")");
    }
}
