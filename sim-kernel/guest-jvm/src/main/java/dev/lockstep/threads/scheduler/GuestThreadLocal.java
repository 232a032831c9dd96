package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.Replaces;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Replaces {@link ThreadLocal}: values belong to simulated threads, not to their carriers. */
@Replaces(ThreadLocal.class)
public class GuestThreadLocal<T> {
    private static final Object NULL = new Object();

    public GuestThreadLocal() {}

    public static <S> GuestThreadLocal<S> withInitial(Supplier<? extends S> supplier) {
        Objects.requireNonNull(supplier);
        return new GuestThreadLocal<>() {
            @Override
            protected S initialValue() {
                return supplier.get();
            }
        };
    }

    protected @Nullable T initialValue() {
        return null;
    }

    public @Nullable T get() {
        Values values = GuestThread.currentThread().locals;
        Object stored = values.map().get(this);
        if (stored != null) {
            return unwrap(stored);
        }
        T initial = initialValue();
        values.put(this, initial);
        return initial;
    }

    public void set(@Nullable T value) {
        GuestThread.currentThread().locals.put(this, value);
    }

    public void remove() {
        GuestThread.currentThread().locals.remove(this);
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // only values of T are stored under this key
    final @Nullable T unwrap(@Nullable Object stored) {
        return stored == NULL ? null : (T) stored;
    }

    /** Replaces {@link InheritableThreadLocal}. */
    @Replaces(InheritableThreadLocal.class)
    public static class Inheritable<T> extends GuestThreadLocal<T> {
        public Inheritable() {}

        protected @Nullable T childValue(@Nullable T parentValue) {
            return parentValue;
        }

        private void inherit(Values parent, Values child) {
            child.put(this, childValue(unwrap(parent.map().get(this))));
        }
    }

    /** The thread-local values of one thread. */
    static final class Values {
        /**
         * In order of first use, because {@code childValue} is guest code and must be called in a deterministic order.
         */
        private final List<Inheritable<?>> inheritable = new ArrayList<>();

        private @Nullable Map<GuestThreadLocal<?>, Object> map;

        void inheritFrom(Values parent) {
            for (int i = 0; i < parent.inheritable.size(); i++) {
                parent.inheritable.get(i).inherit(parent, this);
            }
        }

        private Map<GuestThreadLocal<?>, Object> map() {
            if (map == null) {
                map = new IdentityHashMap<>(4);
            }
            return map;
        }

        private void put(GuestThreadLocal<?> local, @Nullable Object value) {
            if (map().put(local, value == null ? NULL : value) == null && local instanceof Inheritable<?> inherited) {
                inheritable.add(inherited);
            }
        }

        private void remove(GuestThreadLocal<?> local) {
            if (map().remove(local) != null && local instanceof Inheritable) {
                inheritable.remove(Monitors.lastIndexOf(inheritable, local));
            }
        }
    }
}
