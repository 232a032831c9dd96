package dev.lockstep.threads.jdk.rewritten;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The contents of {@code Set.of} and {@code Map.of}, which throw if they are asked for null. They serialize as the JDK's classes. */
final class NullHostile {
    private NullHostile() {}

    static final class Elements<E> extends LinkedHashSet<E> {
        private static final long serialVersionUID = 1L;

        /** For serializers that instantiate collections by reflection. */
        Elements() {}

        Elements(Collection<E> elements) {
            super(elements);
        }

        @Override
        public boolean contains(@Nullable Object element) {
            return super.contains(Objects.requireNonNull(element));
        }

        private Object writeReplace() {
            return new LinkedHashSet<>(this);
        }
    }

    static final class Entries<K, V> extends LinkedHashMap<K, V> {
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable V get(@Nullable Object key) {
            return super.get(Objects.requireNonNull(key));
        }

        @Override
        public @Nullable V getOrDefault(@Nullable Object key, @Nullable V fallback) {
            return super.getOrDefault(Objects.requireNonNull(key), fallback);
        }

        @Override
        public boolean containsKey(@Nullable Object key) {
            return super.containsKey(Objects.requireNonNull(key));
        }

        @Override
        public boolean containsValue(@Nullable Object value) {
            return super.containsValue(Objects.requireNonNull(value));
        }

        private Object writeReplace() {
            return new LinkedHashMap<>(this);
        }
    }
}
