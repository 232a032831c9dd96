package dev.lockstep.threads.management;

import com.google.common.base.Throwables;
import com.sun.management.ThreadMXBean;
import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.process.GuestProcess;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.scheduler.ThreadDump;
import java.lang.invoke.MethodType;
import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The simulated threads. Their CPU time and allocation grow with the age of the process. The peak and the total are those that calls
 * of this bean have seen, so that starting a thread costs nothing more.
 */
public final class ThreadsBean extends PlatformBean implements ThreadMXBean {
    /** The part of the process's CPU time that each thread reports, as a divisor. */
    private static final int THREADS_PER_PROCESS = 100;

    private static final long UNKNOWN = -1;

    private int peak;
    private long highestId;
    private boolean monitorsContention;
    private boolean measuresCpu = true;
    private boolean measuresAllocation = true;

    ThreadsBean() {
        super(ManagementFactory.THREAD_MXBEAN_NAME);
    }

    @Override
    public int getThreadCount() {
        return threads().size();
    }

    @Override
    public int getPeakThreadCount() {
        return Math.max(getThreadCount(), peak);
    }

    @Override
    public void resetPeakThreadCount() {
        peak = getThreadCount();
    }

    @Override
    public long getTotalStartedThreadCount() {
        return Math.max(getThreadCount(), highestId);
    }

    @Override
    public int getDaemonThreadCount() {
        return (int) threads().stream().filter(GuestThread::isDaemon).count();
    }

    @Override
    public long[] getAllThreadIds() {
        return threads().stream().mapToLong(GuestThread::threadId).toArray();
    }

    @Override
    public @Nullable ThreadInfo getThreadInfo(long id) {
        return getThreadInfo(id, 0);
    }

    @Override
    public @Nullable ThreadInfo[] getThreadInfo(long[] ids) {
        return getThreadInfo(ids, 0);
    }

    @Override
    public @Nullable ThreadInfo getThreadInfo(long id, int depth) {
        return getThreadInfo(new long[] {id}, depth)[0];
    }

    @Override
    public @Nullable ThreadInfo[] getThreadInfo(long[] ids, int depth) {
        return getThreadInfo(ids, false, false, depth);
    }

    @Override
    public @Nullable ThreadInfo[] getThreadInfo(long[] ids, boolean withMonitors, boolean withLocks) {
        return getThreadInfo(ids, withMonitors, withLocks, Integer.MAX_VALUE);
    }

    @Override
    public @Nullable ThreadInfo[] getThreadInfo(long[] ids, boolean withMonitors, boolean withLocks, int depth) {
        if (depth < 0) {
            throw new IllegalArgumentException("Invalid maxDepth parameter: " + depth);
        }
        return Arrays.stream(ids)
                .mapToObj(id -> find(id).map(thread -> describe(thread, withMonitors, depth))
                        .orElse(null))
                .toArray(ThreadInfo[]::new);
    }

    @Override
    public @Nullable ThreadInfo[] dumpAllThreads(boolean withMonitors, boolean withLocks) {
        return getThreadInfo(getAllThreadIds(), withMonitors, withLocks);
    }

    @Override
    public @Nullable ThreadInfo[] dumpAllThreads(boolean withMonitors, boolean withLocks, int depth) {
        return getThreadInfo(getAllThreadIds(), withMonitors, withLocks, depth);
    }

    /** Returns null, because a deadlock ends the run. */
    @Override
    public long @Nullable [] findDeadlockedThreads() {
        return null;
    }

    @Override
    public long @Nullable [] findMonitorDeadlockedThreads() {
        return findDeadlockedThreads();
    }

    @Override
    public boolean isObjectMonitorUsageSupported() {
        return true;
    }

    @Override
    public boolean isSynchronizerUsageSupported() {
        return true;
    }

    @Override
    public boolean isThreadContentionMonitoringSupported() {
        return true;
    }

    @Override
    public boolean isThreadContentionMonitoringEnabled() {
        return monitorsContention;
    }

    @Override
    public void setThreadContentionMonitoringEnabled(boolean isEnabled) {
        monitorsContention = isEnabled;
    }

    @Override
    public boolean isThreadCpuTimeSupported() {
        return true;
    }

    @Override
    public boolean isCurrentThreadCpuTimeSupported() {
        return true;
    }

    @Override
    public boolean isThreadCpuTimeEnabled() {
        return measuresCpu;
    }

    @Override
    public void setThreadCpuTimeEnabled(boolean isEnabled) {
        measuresCpu = isEnabled;
    }

    @Override
    public long getCurrentThreadCpuTime() {
        return measuresCpu ? work() : UNKNOWN;
    }

    @Override
    public long getCurrentThreadUserTime() {
        return getCurrentThreadCpuTime();
    }

    @Override
    public long getThreadCpuTime(long id) {
        return find(id).isPresent() ? getCurrentThreadCpuTime() : UNKNOWN;
    }

    @Override
    public long[] getThreadCpuTime(long[] ids) {
        return Arrays.stream(ids).map(this::getThreadCpuTime).toArray();
    }

    @Override
    public long getThreadUserTime(long id) {
        return getThreadCpuTime(id);
    }

    @Override
    public long[] getThreadUserTime(long[] ids) {
        return getThreadCpuTime(ids);
    }

    @Override
    public boolean isThreadAllocatedMemorySupported() {
        return true;
    }

    @Override
    public boolean isThreadAllocatedMemoryEnabled() {
        return measuresAllocation;
    }

    @Override
    public void setThreadAllocatedMemoryEnabled(boolean isEnabled) {
        measuresAllocation = isEnabled;
    }

    @Override
    public long getCurrentThreadAllocatedBytes() {
        return measuresAllocation ? work() : UNKNOWN;
    }

    @Override
    public long getThreadAllocatedBytes(long id) {
        return find(id).isPresent() ? getCurrentThreadAllocatedBytes() : UNKNOWN;
    }

    @Override
    public long[] getThreadAllocatedBytes(long[] ids) {
        return Arrays.stream(ids).map(this::getThreadAllocatedBytes).toArray();
    }

    @Override
    public long getTotalThreadAllocatedBytes() {
        return measuresAllocation ? GuestProcess.current().cpuNanos() : UNKNOWN;
    }

    /** Returns a thread's CPU time in nanoseconds, in each of which it allocates a byte. */
    private static long work() {
        return GuestProcess.current().cpuNanos() / THREADS_PER_PROCESS;
    }

    private List<GuestThread> threads() {
        List<GuestThread> threads = ThreadDump.threads();
        peak = Math.max(peak, threads.size());
        highestId = Math.max(highestId, threads.getLast().threadId());
        return threads;
    }

    private Optional<GuestThread> find(long id) {
        if (id <= 0) {
            throw new IllegalArgumentException("Invalid thread ID parameter: " + id);
        }
        return threads().stream().filter(thread -> thread.threadId() == id).findFirst();
    }

    private ThreadInfo describe(GuestThread thread, boolean withMonitors, int depth) {
        StackTraceElement[] stack = depth == 0 ? new StackTraceElement[0] : thread.getStackTrace();
        ThreadInfo info =
                Infos.create(monitorsContention ? 0 : UNKNOWN, Arrays.copyOf(stack, Math.min(depth, stack.length)));
        BiConsumer<String, @Nullable Object> set = (field, value) -> Privileged.write(info, field, value);
        set.accept("threadId", thread.threadId());
        set.accept("threadName", thread.getName());
        set.accept("threadState", thread.getState());
        set.accept("daemon", thread.isDaemon());
        set.accept("priority", thread.getPriority());
        Object blocker = ThreadDump.blockerOf(thread);
        if (blocker != null) {
            LockInfo lock = new LockInfo(classNameOf(blocker), IdentityHashes.identityHashCode(blocker));
            set.accept("lock", lock);
            set.accept("lockName", lock.toString());
        }
        GuestThread owner = ThreadDump.ownerAwaitedBy(thread);
        if (owner != null) {
            set.accept("lockOwnerId", owner.threadId());
            set.accept("lockOwnerName", owner.getName());
        }
        if (withMonitors) {
            set.accept(
                    "lockedMonitors",
                    ThreadDump.monitorsOf(thread).stream()
                            .map(monitor -> new MonitorInfo(
                                    classNameOf(monitor), IdentityHashes.identityHashCode(monitor), -1, null))
                            .toArray(MonitorInfo[]::new));
        }
        return info;
    }

    private static String classNameOf(Object object) {
        return object.getClass().getName().replace(CallSites.COPY_PREFIX, "");
    }

    /** Creates a {@code ThreadInfo}, whose constructor is private and copies the fields of a real thread. */
    private static final class Infos {
        static ThreadInfo create(long contentionMillis, StackTraceElement[] stack) {
            MethodType type = MethodType.methodType(
                    void.class,
                    Thread.class,
                    int.class,
                    Object.class,
                    Thread.class,
                    long.class,
                    long.class,
                    long.class,
                    long.class,
                    StackTraceElement[].class);
            try {
                return (ThreadInfo) JdkInternals.privilegedLookup()
                        .findConstructor(ThreadInfo.class, type)
                        .invokeWithArguments(
                                Thread.currentThread(),
                                0,
                                null,
                                null,
                                0L,
                                contentionMillis,
                                0L,
                                contentionMillis,
                                stack);
            } catch (Throwable e) {
                Throwables.throwIfUnchecked(e);
                throw new IllegalStateException("cannot create a ThreadInfo on this JDK", e);
            }
        }
    }
}
