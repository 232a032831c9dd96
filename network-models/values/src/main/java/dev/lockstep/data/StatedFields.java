package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the fields that the {@code with} methods of a record have set. The value of {@code withLoss(0)} does not show that, because
 * it is the default. A released record cannot gain a component, so the names are kept beside each instance for as long as it lives.
 * They affect neither equality nor serialization.
 */
@Internal
public final class StatedFields {
    private static final Map<Instance, Set<String>> NAMES = new LinkedHashMap<>();
    private static final ReferenceQueue<Record> COLLECTED = new ReferenceQueue<>();

    private StatedFields() {}

    /** Returns a new copy of a record, after recording that it states these fields and those of the original. */
    public static synchronized <R extends Record> R add(R original, R copy, String... fields) {
        for (Reference<?> gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
            if (gone instanceof Instance instance) {
                NAMES.remove(instance);
            }
        }
        Set<String> names = new TreeSet<>(of(original));
        names.addAll(List.of(fields));
        NAMES.put(new Instance(copy, COLLECTED), Collections.unmodifiableSet(names));
        return copy;
    }

    /** Returns the fields that this instance states. An equal one may state others. */
    public static synchronized Set<String> of(Record value) {
        return NAMES.getOrDefault(new Instance(value, null), Set.of());
    }

    /** A weak key that compares by identity. */
    private static final class Instance extends WeakReference<Record> {
        private final int hash;

        Instance(Record value, @Nullable ReferenceQueue<Record> queue) {
            super(value, queue);
            hash = System.identityHashCode(value);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Record value = get();
            return this == other || (value != null && other instanceof Instance that && that.refersTo(value));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
