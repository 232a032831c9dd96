package dev.lockstep.threads.jdk;

import com.google.common.base.Suppliers;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hides garbage collection from guests. References keep their referents alive, and cleaning actions run only when the
 * guest invokes them.
 */
public final class References {
    private static final Supplier<Cleaner> UNUSED_CLEANER = Suppliers.memoize(Cleaner::create);

    private long collections;

    private References() {}

    @Replaces(System.class)
    public static void gc() {
        current().collections++;
    }

    @Replaces(Runtime.class)
    public static void gc(Runtime runtime) {
        gc();
    }

    /** Returns the number of collections that the guest has requested. */
    public static long collections() {
        return current().collections;
    }

    @Replaces(System.class)
    public static void runFinalization() {}

    @Replaces(Runtime.class)
    public static void runFinalization(Runtime runtime) {}

    private static References current() {
        return Incarnation.current().service(References.class, References::new);
    }

    @Replaces(Cleaner.class)
    public static Cleaner create() {
        return UNUSED_CLEANER.get();
    }

    @Replaces(Cleaner.class)
    public static Cleaner create(Object threadFactory) {
        return create();
    }

    @Replaces(Cleaner.class)
    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        AtomicBoolean hasRun = new AtomicBoolean();
        return () -> {
            if (!hasRun.getAndSet(true)) {
                action.run();
            }
        };
    }

    @Replaces(ReferenceQueue.class)
    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
        return remove(queue, 0);
    }

    @Replaces(ReferenceQueue.class)
    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        Reference<?> enqueued = queue.poll();
        if (enqueued != null) {
            return enqueued;
        }
        GuestThread.sleep(millis == 0 ? Long.MAX_VALUE : millis);
        return queue.poll();
    }

    /** A {@code WeakReference} that holds its referent strongly. */
    @Replaces(WeakReference.class)
    public static class Weak<T> extends WeakReference<T> {
        final @Nullable T kept;

        public Weak(@Nullable T referent) {
            this(referent, null);
        }

        public Weak(@Nullable T referent, @Nullable ReferenceQueue<? super T> queue) {
            super(referent, queue);
            kept = referent;
        }
    }

    /** A {@code SoftReference} that holds its referent strongly. */
    @Replaces(SoftReference.class)
    public static class Soft<T> extends SoftReference<T> {
        final @Nullable T kept;

        public Soft(@Nullable T referent) {
            this(referent, null);
        }

        public Soft(@Nullable T referent, @Nullable ReferenceQueue<? super T> queue) {
            super(referent, queue);
            kept = referent;
        }
    }

    /** A phantom reference that the collector never enqueues. */
    @Replaces(PhantomReference.class)
    public static class Phantom<T> extends PhantomReference<T> {
        public Phantom(@Nullable T referent, @Nullable ReferenceQueue<? super T> queue) {
            super(null, queue);
        }
    }
}
