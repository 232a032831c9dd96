package dev.lockstep.threads.loader;

import dev.lockstep.threads.scheduler.GuestRuntime;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.IntStream;

/** Lets a guest report what would make memory grow from run to run. Being one of Lockstep's classes, it is not rewritten. */
public final class Probe {
    /** The loader that was last passed to {@link #watch}. */
    private static volatile WeakReference<ClassLoader> watched = new WeakReference<>(null);

    private Probe() {}

    public static void watch(ClassLoader loader) {
        watched = new WeakReference<>(loader);
    }

    public static boolean isWatchedLoaderCollected() {
        System.gc();
        return watched.refersTo(null);
    }

    /** Returns the real identity of the shared loader. */
    public static int sharedLoader() {
        return System.identityHashCode(GuestLoader.current());
    }

    /** Returns the real identity of a class, and the ids of the initialized classes. */
    public static String footprintOf(Class<?> type) {
        GuestRuntime runtime = GuestLoader.current().runtime();
        List<Integer> ids = IntStream.range(0, runtime.statics.length)
                .filter(id -> runtime.statics[id] != null)
                .boxed()
                .toList();
        return System.identityHashCode(type) + " " + ids;
    }
}
