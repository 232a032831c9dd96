package dev.lockstep.gossip;

import dev.lockstep.node.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The most recently used results of a pure function. Nobody modifies a result, so runs cannot affect each other.
 *
 * @param <K> the argument
 * @param <V> the result
 */
@Internal
public final class RecentResults<K, V> {

    private final int capacity;
    private final Function<K, V> function;
    private final Map<K, V> recent;

    /** Creates a cache of this many results. */
    public RecentResults(int capacity, Function<K, V> function) {
        this.capacity = capacity;
        this.function = function;
        this.recent = new LinkedHashMap<>(capacity, 1, true);
    }

    /** Returns the result for an argument, which is computed unless it is recent. */
    public synchronized V get(K key) {
        V result = recent.computeIfAbsent(key, function);
        if (recent.size() > capacity) {
            recent.remove(recent.keySet().iterator().next());
        }
        return result;
    }
}
