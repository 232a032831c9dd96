package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.ReplacesInternal;
import org.jspecify.annotations.Nullable;

/** Creates virtual threads, which are scheduled like all others. They have no carriers that they could pin. */
public final class GuestVirtualThreads {
    private final GuestThreadGroup group = new GuestThreadGroup(null, "VirtualThreads");

    private GuestVirtualThreads() {}

    /** Returns an unstarted virtual thread. */
    public static Object create(Runnable task, String name, boolean inheritsLocals) {
        GuestThreadGroup group =
                Incarnation.current().service(GuestVirtualThreads.class, GuestVirtualThreads::new).group;
        GuestThread thread = new GuestThread(group, task, name, 0, inheritsLocals);
        thread.setDaemon(true);
        thread.setPriority(Thread.NORM_PRIORITY);
        thread.isVirtual = true;
        return thread;
    }

    /** Starts a thread of a thread-per-task executor. */
    @ReplacesInternal("jdk/internal/access/JavaLangAccess")
    public static void start(Object access, GuestThread thread, Object container) {
        thread.start();
    }

    /** Replaces the superclass of such an executor, which lists its threads for diagnostic tools. */
    @ReplacesInternal("jdk/internal/vm/ThreadContainer")
    public static class Container {
        protected Container(boolean isShared) {}
    }

    /** Replaces the registry of those containers. */
    @ReplacesInternal("jdk/internal/vm/ThreadContainers")
    public static final class Containers {
        private Containers() {}

        public static Object registerContainer(Container container) {
            return container;
        }

        public static void deregisterContainer(@Nullable Object key) {}
    }
}
