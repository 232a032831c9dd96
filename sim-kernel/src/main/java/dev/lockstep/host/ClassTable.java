package dev.lockstep.host;

import dev.lockstep.node.Internal;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Values by class, for those who look one up for each event. A {@code HashMap} shares its code with all others of the process, so
 * the compiler knows nothing of its keys. The table is never iterated, so the identity hashes of the classes cannot affect a run.
 */
@Internal
public final class ClassTable<V> {

    /** Several times the kinds of events that a protocol has. More classes make chains longer, and nothing else. */
    private static final int PLACES = 128;

    private final Function<Class<?>, V> maker;
    private final @Nullable Entry<V>[] places;

    private record Entry<V>(
            Class<?> type, V value, @Nullable Entry<V> next) {}

    /** A table that makes the value of a class when it is first asked for. */
    @SuppressWarnings("unchecked") // there is nothing in it
    public ClassTable(Function<Class<?>, V> maker) {
        this.maker = maker;
        this.places = (Entry<V>[]) new Entry<?>[PLACES];
    }

    /** The value of a class. */
    public V get(Class<?> type) {
        int place = type.hashCode() & (PLACES - 1);
        for (Entry<V> entry = places[place]; entry != null; entry = entry.next) {
            if (entry.type == type) {
                return entry.value;
            }
        }
        V value = maker.apply(type);
        places[place] = new Entry<>(type, value, places[place]);
        return value;
    }
}
