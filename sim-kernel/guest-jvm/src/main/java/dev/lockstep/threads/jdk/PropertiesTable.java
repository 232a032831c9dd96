package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** The table within a guest's {@link Properties}. It rejects an iteration whose order would follow from real identity hashes. */
public final class PropertiesTable extends ConcurrentHashMap<Object, Object> {
    private static final long serialVersionUID = 1L;

    private PropertiesTable() {}

    /** Replaces the table of a new object by one of the same capacity, and so with the same order. */
    public static void install(Properties properties) {
        Object original = Objects.requireNonNull(Privileged.read(properties, "map"));
        PropertiesTable table = new PropertiesTable();
        Privileged.write(table, "sizeCtl", Privileged.read(original, "sizeCtl"));
        Privileged.write(properties, "map", table);
    }

    @Override
    public KeySetView<Object, Object> keySet() {
        checkOrder();
        return super.keySet();
    }

    @Override
    public Collection<Object> values() {
        checkOrder();
        return super.values();
    }

    @Override
    public Set<Map.Entry<Object, Object>> entrySet() {
        checkOrder();
        return super.entrySet();
    }

    @Override
    public void forEach(BiConsumer<? super Object, ? super Object> action) {
        checkOrder();
        super.forEach(action);
    }

    @Override
    public void replaceAll(BiFunction<? super Object, ? super Object, ?> function) {
        checkOrder();
        super.replaceAll(function);
    }

    private void checkOrder() {
        if (size() < 2 || !Texts.areReplaced()) {
            return;
        }
        for (Object key : super.keySet()) {
            if (IdentityHashes.isComputed(key.getClass()) && IdentityHashes.hashCode(key) != key.hashCode()) {
                throw Incarnation.current()
                        .reject(
                                "it iterates over keys that the machine orders (java.util.Properties with an enum constant,"
                                        + " a class or a plain object as a key) [remedy: use strings as keys, or a HashMap]");
            }
        }
    }
}
