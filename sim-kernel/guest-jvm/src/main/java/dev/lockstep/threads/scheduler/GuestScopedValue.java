package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.Replaces;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Replaces {@link ScopedValue}: bindings belong to simulated threads, not to their carriers. */
@Replaces(ScopedValue.class)
public final class GuestScopedValue<T> {
    private GuestScopedValue() {}

    public static <T> GuestScopedValue<T> newInstance() {
        return new GuestScopedValue<>();
    }

    public static <T> Carrier where(GuestScopedValue<T> key, @Nullable T value) {
        return new Carrier(key, value, null);
    }

    public boolean isBound() {
        return Carrier.find(GuestThread.currentThread().bindings, this) != null;
    }

    public @Nullable T get() {
        return valueIn(GuestThread.currentThread().bindings);
    }

    public @Nullable T orElse(T other) {
        Objects.requireNonNull(other);
        return isBound() ? get() : other;
    }

    public <X extends Throwable> @Nullable T orElseThrow(Supplier<? extends X> exception) throws X {
        Objects.requireNonNull(exception);
        if (!isBound()) {
            throw exception.get();
        }
        return get();
    }

    @SuppressWarnings("unchecked") // only values of T are bound to this key
    private @Nullable T valueIn(@Nullable Carrier bindings) {
        Carrier binding = Carrier.find(bindings, this);
        if (binding == null) {
            throw new NoSuchElementException("ScopedValue not bound");
        }
        return (T) binding.value;
    }

    /** An operation that returns a result. */
    @Replaces(ScopedValue.CallableOp.class)
    @FunctionalInterface
    public interface CallableOp<T, X extends Throwable> {
        @Nullable
        T call() throws X;
    }

    /** A list of bindings, the latest first. */
    @Replaces(ScopedValue.Carrier.class)
    public static final class Carrier {
        private final GuestScopedValue<?> key;
        private final @Nullable Object value;
        private final @Nullable Carrier previous;

        private Carrier(GuestScopedValue<?> key, @Nullable Object value, @Nullable Carrier previous) {
            this.key = Objects.requireNonNull(key);
            this.value = value;
            this.previous = previous;
        }

        public <T> Carrier where(GuestScopedValue<T> next, @Nullable T itsValue) {
            return new Carrier(next, itsValue, this);
        }

        public <T> @Nullable T get(GuestScopedValue<T> wanted) {
            return wanted.valueIn(this);
        }

        public <R, X extends Throwable> @Nullable R call(CallableOp<? extends R, X> operation) throws X {
            GuestThread thread = GuestThread.currentThread();
            Carrier outer = thread.bindings;
            thread.bindings = before(outer);
            try {
                return operation.call();
            } finally {
                thread.bindings = outer;
            }
        }

        public void run(Runnable operation) {
            var _ = this.<Object, RuntimeException>call(() -> {
                operation.run();
                return null;
            });
        }

        private Carrier before(@Nullable Carrier outer) {
            return new Carrier(key, value, previous == null ? outer : previous.before(outer));
        }

        private static @Nullable Carrier find(@Nullable Carrier bindings, GuestScopedValue<?> key) {
            Carrier binding = bindings;
            while (binding != null && !binding.key.equals(key)) {
                binding = binding.previous;
            }
            return binding;
        }
    }
}
