package dev.lockstep.threads.jdk.rewritten;

import dev.lockstep.threads.substitution.Replaces;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/** Makes {@code Collectors.groupingByConcurrent} fill the guests' copy of the map, which orders its keys by deterministic hashes. */
public final class ConcurrentGroups {
    private ConcurrentGroups() {}

    @Replaces(Collectors.class)
    public static <T, K> Collector<T, ?, ConcurrentMap<K, List<T>>> groupingByConcurrent(Function<T, K> key) {
        return groupingByConcurrent(key, Collectors.toList());
    }

    @Replaces(Collectors.class)
    public static <T, K, V> Collector<T, ?, ConcurrentMap<K, V>> groupingByConcurrent(
            Function<T, K> key, Collector<T, ?, V> values) {
        return Collectors.groupingBy(key, ConcurrentHashMap::new, values);
    }
}
