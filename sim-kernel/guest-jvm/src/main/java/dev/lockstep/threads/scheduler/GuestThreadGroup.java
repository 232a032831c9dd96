package dev.lockstep.threads.scheduler;

import dev.lockstep.check.FailedCode;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.substitution.Replaces;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces {@link ThreadGroup}. An exception that reaches the root group without a default handler ends the run. */
@Replaces(ThreadGroup.class)
public class GuestThreadGroup implements GuestThread.UncaughtExceptionHandler {
    int unnamedThreads;

    private final @Nullable GuestThreadGroup parent;
    private final String name;
    private final List<GuestThreadGroup> children = new ArrayList<>();
    private int maxPriority = Thread.MAX_PRIORITY;
    private boolean isDaemon;

    public GuestThreadGroup(String name) {
        this(GuestThread.currentThread().group, name);
    }

    public GuestThreadGroup(@Nullable GuestThreadGroup parent, String name) {
        this.parent = parent;
        this.name = name;
        if (parent != null) {
            maxPriority = parent.maxPriority;
            isDaemon = parent.isDaemon;
            parent.children.add(this);
        }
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
        return maxPriority;
    }

    /** Priorities do not influence the scheduler. */
    public final void setMaxPriority(int priority) {
        if (priority >= Thread.MIN_PRIORITY && priority <= Thread.MAX_PRIORITY) {
            maxPriority = parent == null ? priority : Math.min(priority, parent.maxPriority);
            children.forEach(child -> child.setMaxPriority(priority));
        }
    }

    public final boolean isDaemon() {
        return isDaemon;
    }

    public final void setDaemon(boolean isDaemon) {
        this.isDaemon = isDaemon;
    }

    /** Does nothing, like the original. */
    public final void destroy() {}

    public boolean isDestroyed() {
        return false;
    }

    /** There is no security manager. */
    public final void checkAccess() {}

    @SuppressWarnings("ReferenceEquality")
    public final boolean parentOf(@Nullable GuestThreadGroup group) {
        return group != null && (group == this || parentOf(group.parent));
    }

    public int activeCount() {
        return threads(true).size();
    }

    public int activeGroupCount() {
        return groups(true).size();
    }

    public int enumerate(GuestThread[] target) {
        return enumerate(target, true);
    }

    public int enumerate(GuestThread[] target, boolean recurses) {
        return copy(threads(recurses), target);
    }

    public int enumerate(GuestThreadGroup[] target) {
        return enumerate(target, true);
    }

    public int enumerate(GuestThreadGroup[] target, boolean recurses) {
        return copy(groups(recurses), target);
    }

    public final void interrupt() {
        threads(true).forEach(GuestThread::interrupt);
    }

    @Override
    public String toString() {
        return ThreadGroup.class.getName() + "[name=" + name + ",maxpri=" + maxPriority + "]";
    }

    @SuppressWarnings("ReferenceEquality")
    private List<GuestThread> threads(boolean recurses) {
        return Incarnation.current().scheduler.threads().stream()
                .filter(thread -> !thread.isVirtual)
                .filter(thread -> recurses ? parentOf(thread.group) : thread.group == this)
                .toList();
    }

    private List<GuestThreadGroup> groups(boolean recurses) {
        List<GuestThreadGroup> groups = new ArrayList<>(children);
        if (recurses) {
            children.forEach(child -> groups.addAll(child.groups(true)));
        }
        return groups;
    }

    private static <T> int copy(List<T> source, T[] target) {
        int count = Math.min(source.size(), target.length);
        System.arraycopy(source.toArray(), 0, target, 0, count);
        return count;
    }

    @Override
    public void uncaughtException(GuestThread thread, Throwable thrown) {
        GuestThread.UncaughtExceptionHandler next = parent != null ? parent : thread.incarnation.defaultHandler;
        if (next != null) {
            next.uncaughtException(thread, thrown);
        } else if (thrown instanceof Exception
                && ShutdownHooks.of(thread.incarnation).hasBegun()) {
            // hooks close what other threads still use, and the process is about to end anyway
            String text = "Exception in thread \"" + thread.getName() + "\" " + thrown;
            thread.incarnation.emit(FailedCode.logged(thread.getName(), thrown));
            thread.incarnation.emit(new LogLine(LogLine.Level.ERROR, "stderr", thread.getName(), text));
        } else {
            throw thread.incarnation.fail(thrown);
        }
    }
}
