package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.Replaces;
import org.jspecify.annotations.Nullable;

/** Replaces {@link ThreadGroup}. An exception that reaches the root group without a default handler ends the run. */
@Replaces(ThreadGroup.class)
public class GuestThreadGroup implements GuestThread.UncaughtExceptionHandler {
    int unnamedThreads;

    private final @Nullable GuestThreadGroup parent;
    private final String name;

    public GuestThreadGroup(String name) {
        this(GuestThread.currentThread().getThreadGroup(), name);
    }

    public GuestThreadGroup(@Nullable GuestThreadGroup parent, String name) {
        this.parent = parent;
        this.name = name;
    }

    static GuestThreadGroup root() {
        return new GuestThreadGroup(null, "main");
    }

    public final String getName() {
        return name;
    }

    public final @Nullable GuestThreadGroup getParent() {
        return parent;
    }

    public final int getMaxPriority() {
        return Thread.MAX_PRIORITY;
    }

    @Override
    public void uncaughtException(GuestThread thread, Throwable thrown) {
        GuestThread.UncaughtExceptionHandler next = parent != null ? parent : thread.incarnation.defaultHandler;
        if (next == null) {
            throw thread.incarnation.fail(thrown);
        }
        next.uncaughtException(thread, thrown);
    }
}
