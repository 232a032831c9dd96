package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.GuestLockSupport;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.util.Collection;
import java.util.Spliterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Substitutes for the JDK methods outside {@code Thread} and {@code LockSupport} that block or start threads. */
public final class Waiting {
    private static final String UNSAFE = "sun/misc/Unsafe";
    private static final String INTERNAL_UNSAFE = "jdk/internal/misc/Unsafe";

    private Waiting() {}

    @Replaces(Object.class)
    public static void wait(Object monitor) throws InterruptedException {
        wait(monitor, 0, 0);
    }

    @Replaces(Object.class)
    public static void wait(Object monitor, long millis) throws InterruptedException {
        wait(monitor, millis, 0);
    }

    @Replaces(Object.class)
    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        monitors().await(monitor, GuestThread.timeoutNanos(millis, nanos));
    }

    @Replaces(Object.class)
    public static void notify(Object monitor) {
        monitors().signal(monitor, false);
    }

    @Replaces(Object.class)
    public static void notifyAll(Object monitor) {
        monitors().signal(monitor, true);
    }

    @Replaces(TimeUnit.class)
    public static void sleep(TimeUnit unit, long timeout) throws InterruptedException {
        if (timeout > 0) {
            Incarnation.current().scheduler().sleep(unit.toNanos(timeout));
        }
    }

    @Replaces(TimeUnit.class)
    public static void timedWait(TimeUnit unit, Object monitor, long timeout) throws InterruptedException {
        if (timeout > 0) {
            monitors().await(monitor, unit.toNanos(timeout));
        }
    }

    @Replaces(TimeUnit.class)
    public static void timedJoin(TimeUnit unit, GuestThread thread, long timeout) throws InterruptedException {
        if (timeout > 0) {
            thread.join(unit.toMillis(timeout), (int) (unit.toNanos(timeout) % 1_000_000));
        }
    }

    @ReplacesInternal({UNSAFE, INTERNAL_UNSAFE})
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        if (isAbsolute) {
            GuestLockSupport.parkUntil(time);
        } else if (time == 0) {
            GuestLockSupport.park();
        } else {
            GuestLockSupport.parkNanos(time);
        }
    }

    @ReplacesInternal({UNSAFE, INTERNAL_UNSAFE})
    public static void unpark(Object unsafe, @Nullable Object thread) {
        GuestLockSupport.unpark((GuestThread) thread);
    }

    @ReplacesInternal("jdk/internal/access/JavaLangAccess")
    public static GuestThread currentCarrierThread(Object access) {
        return GuestThread.currentThread();
    }

    /** Does nothing, so that the guests' copy of {@code ForkJoinPool} does not register itself instead of the JDK's. */
    @ReplacesInternal("jdk/internal/access/SharedSecrets")
    public static void setJavaUtilConcurrentFJPAccess(Object access) {}

    /** Returns a sequential stream, because a parallel stream would run on the real common pool. */
    @Replaces(value = Collection.class, delegates = true)
    public static <T> Stream<T> parallelStream(Collection<T> collection) {
        return collection.stream();
    }

    @Replaces(BaseStream.class)
    public static BaseStream<?, ?> parallel(BaseStream<?, ?> stream) {
        return stream;
    }

    @Replaces(StreamSupport.class)
    public static <T> Stream<T> stream(Spliterator<T> spliterator, boolean isParallel) {
        return StreamSupport.stream(spliterator, false);
    }

    private static Monitors monitors() {
        return Incarnation.current().scheduler().monitors();
    }

    /** A stub for the container in which the JDK's pools register their threads for diagnostic tools. */
    @ReplacesInternal("jdk/internal/vm/SharedThreadContainer")
    public static final class ThreadContainer {
        private ThreadContainer() {}

        public static ThreadContainer create(String name) {
            return new ThreadContainer();
        }

        public void start(GuestThread thread) {
            thread.start();
        }

        public void close() {}
    }
}
