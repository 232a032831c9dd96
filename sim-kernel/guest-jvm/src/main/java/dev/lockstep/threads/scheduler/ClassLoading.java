package dev.lockstep.threads.scheduler;

import java.lang.StackWalker.StackFrame;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Finds the class loaders that a guest has created on the running thread's stack. Most guests create none, and then no stack is walked. */
public final class ClassLoading {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** A thread that has spun for longer is probably waiting for another one. */
    private static final long MAX_DEFERRED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Set<String> LOADING =
            Set.of("loadClass", "findClass", "getResource", "getResources", "getResourceAsStream");

    private boolean hasOwnLoaders;

    private ClassLoading() {}

    /** Records that the running incarnation has created a class loader. */
    public static void loaderCreated() {
        ofIncarnation().hasOwnLoaders = true;
    }

    /** Returns the loader of the innermost class on the stack that is the guest's own. */
    public static ClassLoader callersLoader() {
        ClassLoader shared = Incarnation.current().loader();
        if (!ofIncarnation().hasOwnLoaders) {
            return shared;
        }
        return WALKER.walk(frames -> frames.map(StackFrame::getDeclaringClass)
                .filter(type -> !type.getModule().isNamed()
                        && !type.getName().startsWith("dev.lockstep.")
                        && !type.getName().startsWith(CallSites.COPY_PREFIX))
                .findFirst()
                .map(Class::getClassLoader)
                .orElse(shared));
    }

    /**
     * Returns whether the running thread is loading a class or a resource through a guest's loader, or holds its monitor. It is then suspended
     * only if it waits, because the JVM calls such a loader, for any thread, under real locks and with the continuation pinned.
     */
    static boolean isInProgress() {
        return ofIncarnation().hasOwnLoaders
                && (Incarnation.current().scheduler.running().monitors.stream().anyMatch(ClassLoader.class::isInstance)
                        || WALKER.walk(frames -> frames.anyMatch(ClassLoading::isLoading)));
    }

    /** Returns whether a thread that has computed for this long keeps running, instead of letting virtual time advance. */
    static boolean defers(long spunNanos) {
        return spunNanos <= MAX_DEFERRED_NANOS && isInProgress();
    }

    private static boolean isLoading(StackFrame frame) {
        return ClassLoader.class.isAssignableFrom(frame.getDeclaringClass()) && LOADING.contains(frame.getMethodName());
    }

    private static ClassLoading ofIncarnation() {
        return Incarnation.current().service(ClassLoading.class, ClassLoading::new);
    }
}
