package dev.lockstep.threads.scheduler;

import com.google.common.math.LongMath;
import dev.lockstep.check.FailedCode;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.random.Mix;
import dev.lockstep.threads.substitution.Replaces;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A simulated thread. It has the methods of {@link Thread}, which it replaces in guest code. */
@Replaces(Thread.class)
public class GuestThread implements Runnable {
    public static final int MIN_PRIORITY = Thread.MIN_PRIORITY;
    public static final int NORM_PRIORITY = Thread.NORM_PRIORITY;
    public static final int MAX_PRIORITY = Thread.MAX_PRIORITY;

    final Incarnation incarnation;
    final long id;

    /** The held monitors, with one entry per acquisition. */
    final List<Object> monitors = new ArrayList<>();

    final List<Synchronizer> readLocks = new ArrayList<>();
    final GuestThreadLocal.Values locals = new GuestThreadLocal.Values();
    final Spin spin = new Spin();

    GuestScopedValue.@Nullable Carrier bindings;

    /** The call stack, managed by {@link Stacks}; null before the thread first runs and after it terminates. */
    @Nullable
    Object stack;

    /** The monitor that this thread has released in {@code wait}. */
    @Nullable
    Object releasedMonitor;

    @Nullable
    Awaited awaited;

    @Nullable
    Object parkBlocker;

    /** Where the thread waited when the run ended, if {@link #recordsFinalStack} was set. */
    @Nullable
    Throwable finalStack;

    /** The number of race points passed since the thread last waited. */
    long racePoints;

    /** The time at which the thread last began to wait. */
    long blockedNanos;

    /** Whether the thread runs a call of the host, such as {@code start} or {@code receive}. */
    boolean isCall;

    /** Whether the thread waits for an event from outside the process, such as a sync or a packet. */
    boolean waitsForOutside;

    /** The exception that this thread caught last, at {@link #lastCaughtNanos}. */
    @Nullable
    Throwable lastCaught;

    long lastCaughtNanos;

    /** The source of this thread's random numbers; null until it needs one. */
    @Nullable
    SplittableRandom randomNumbers;

    StackTraceElement[] lastStack = {};
    long deadline;
    boolean hasStarted;
    boolean isVirtual;
    boolean isBlocked;
    boolean isParked;
    boolean hasPermit;
    boolean isInterruptPending;
    boolean isInspected;
    boolean recordsFinalStack;
    boolean calledThreadSafeCollection;

    /** {@code ForkJoinWorkerThread} looks up this field and the next by name. */
    @Nullable
    Object threadLocals;

    @Nullable
    Object inheritableThreadLocals;

    /** Libraries that copy {@code Striped64} or {@code ThreadLocalRandom} reach these three through {@code Unsafe}. */
    long threadLocalRandomSeed;

    int threadLocalRandomProbe = 0x9e3779b9;
    int threadLocalRandomSecondarySeed;

    private final @Nullable Runnable task;
    final GuestThreadGroup group;
    private String name;
    private int priority = NORM_PRIORITY;
    private boolean isDaemon;
    private boolean hasTerminated;
    private @Nullable ClassLoader contextLoader;
    private @Nullable UncaughtExceptionHandler handler;

    /** Replaces the JDK's interface, whose method takes a real thread. */
    @Replaces(Thread.UncaughtExceptionHandler.class)
    @FunctionalInterface
    public interface UncaughtExceptionHandler {
        void uncaughtException(GuestThread thread, Throwable thrown);
    }

    /** Creates a thread on behalf of the host. */
    GuestThread(Incarnation incarnation, String name, Runnable task) {
        this.incarnation = incarnation;
        this.name = name;
        this.task = task;
        isCall = true;
        id = incarnation.scheduler.newThreadId();
        group = incarnation.mainGroup;
        contextLoader = incarnation.loader();
    }

    public GuestThread() {
        this(null, null, defaultName(), 0, true);
    }

    public GuestThread(@Nullable Runnable task) {
        this(null, task, defaultName(), 0, true);
    }

    public GuestThread(String name) {
        this(null, null, name, 0, true);
    }

    public GuestThread(@Nullable Runnable task, String name) {
        this(null, task, name, 0, true);
    }

    public GuestThread(@Nullable GuestThreadGroup group, @Nullable Runnable task) {
        this(group, task, defaultName(), 0, true);
    }

    public GuestThread(@Nullable GuestThreadGroup group, String name) {
        this(group, null, name, 0, true);
    }

    public GuestThread(@Nullable GuestThreadGroup group, @Nullable Runnable task, String name) {
        this(group, task, name, 0, true);
    }

    public GuestThread(@Nullable GuestThreadGroup group, @Nullable Runnable task, String name, long stackSize) {
        this(group, task, name, stackSize, true);
    }

    public GuestThread(
            @Nullable GuestThreadGroup group,
            @Nullable Runnable task,
            String name,
            long stackSize,
            boolean inheritsLocals) {
        GuestThread parent = currentThread();
        incarnation = parent.incarnation;
        id = incarnation.scheduler.newThreadId();
        this.group = group == null ? parent.group : group;
        this.task = task;
        this.name = Objects.requireNonNull(name, "name cannot be null");
        priority = Math.min(parent.priority, this.group.getMaxPriority());
        isDaemon = parent.isDaemon;
        contextLoader = parent.contextLoader;
        if (inheritsLocals) {
            locals.inheritFrom(parent.locals);
        }
    }

    private static String defaultName() {
        return "Thread-" + Incarnation.current().mainGroup.unnamedThreads++;
    }

    /** Runs the thread to completion on its own stack. Never throws. */
    final void execute() {
        try {
            try {
                run();
            } catch (Throwable thrown) {
                incarnation.caught(thrown);
                if (thrown instanceof LinkageError && FailedCode.isLinkageFailure(thrown)) {
                    throw thrown;
                }
                getUncaughtExceptionHandler().uncaughtException(this, thrown);
            }
        } catch (Throwable thrown) {
            incarnation.end(thrown);
        }
        hasTerminated = true;
        stack = null;
        incarnation.scheduler.terminated(this);
    }

    final boolean takeInterrupt() {
        boolean wasPending = isInterruptPending;
        isInterruptPending = false;
        return wasPending;
    }

    @Override
    public void run() {
        if (task != null) {
            task.run();
        }
    }

    public void start() {
        if (hasStarted) {
            throw new IllegalThreadStateException();
        }
        incarnation.scheduler.start(this);
    }

    public static GuestThread currentThread() {
        return Incarnation.current().scheduler.running();
    }

    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    public static void sleep(long millis, int nanos) throws InterruptedException {
        Incarnation.current().scheduler.sleep(timeoutNanos(millis, nanos));
    }

    public static void sleep(Duration duration) throws InterruptedException {
        Incarnation.current().scheduler.sleep(Math.max(0, TimeUnit.NANOSECONDS.convert(duration)));
    }

    public static void yield() {
        Incarnation.current().scheduler.yieldNow();
    }

    /** Does not yield: the enclosing loop already consumes the time slice. */
    public static void onSpinWait() {
        Incarnation.current().scheduler.notePoll(Poll.MEMORY);
    }

    public static boolean interrupted() {
        return currentThread().takeInterrupt();
    }

    public static void dumpStack() {
        Incarnation.current()
                .emit(new LogLine(
                        LogLine.Level.WARN,
                        "stderr",
                        currentThread().name,
                        "java.lang.Exception: Stack trace" + CallSites.format(new Throwable().getStackTrace())));
    }

    public static boolean holdsLock(Object monitor) {
        Objects.requireNonNull(monitor);
        return Incarnation.current().scheduler.monitors().isHeld(monitor);
    }

    public static int activeCount() {
        return currentThread().group.activeCount();
    }

    public static int enumerate(GuestThread[] target) {
        return currentThread().group.enumerate(target);
    }

    /** There is no security manager. */
    public final void checkAccess() {}

    public static Map<GuestThread, StackTraceElement[]> getAllStackTraces() {
        Map<GuestThread, StackTraceElement[]> stacks = new LinkedHashMap<>();
        Incarnation.current().scheduler.threads().stream()
                .filter(thread -> !thread.isVirtual)
                .forEach(thread -> stacks.put(thread, thread.getStackTrace()));
        return stacks;
    }

    public static void setDefaultUncaughtExceptionHandler(@Nullable UncaughtExceptionHandler handler) {
        Incarnation.current().defaultHandler = handler;
    }

    public static @Nullable UncaughtExceptionHandler getDefaultUncaughtExceptionHandler() {
        return Incarnation.current().defaultHandler;
    }

    public void interrupt() {
        isInterruptPending = true;
        incarnation.scheduler.wake(this);
    }

    public boolean isInterrupted() {
        return isInterruptPending;
    }

    public final boolean isAlive() {
        return hasStarted && !hasTerminated;
    }

    public final void join() throws InterruptedException {
        join(0, 0);
    }

    public final void join(long millis) throws InterruptedException {
        join(millis, 0);
    }

    public final void join(long millis, int nanos) throws InterruptedException {
        Scheduler scheduler = incarnation.scheduler;
        long timeout = timeoutNanos(millis, nanos);
        long end = timeout == 0 ? Incarnation.NEVER : scheduler.after(timeout);
        GuestThread joiner = scheduler.running();
        scheduler.monitors().enter(this);
        try {
            while (isAlive() && scheduler.nowNanos() < end) {
                joiner.awaited = new Awaited.Termination(this);
                scheduler.monitors().await(this, timeout == 0 ? 0 : end - scheduler.nowNanos());
            }
        } finally {
            joiner.awaited = null;
            scheduler.monitors().exit(this);
        }
    }

    public final boolean join(Duration duration) throws InterruptedException {
        long nanos = TimeUnit.NANOSECONDS.convert(duration);
        if (!hasStarted) {
            throw new IllegalThreadStateException("Thread not started");
        }
        if (nanos > 0) {
            join(TimeUnit.NANOSECONDS.toMillis(nanos), (int) (nanos % 1_000_000));
        }
        return hasTerminated;
    }

    public Thread.State getState() {
        if (!isAlive()) {
            return hasStarted ? Thread.State.TERMINATED : Thread.State.NEW;
        }
        if (!isBlocked || spin.nanos > 0) {
            return Thread.State.RUNNABLE;
        }
        if (awaited instanceof Awaited.Monitor) {
            return Thread.State.BLOCKED;
        }
        return deadline == Incarnation.NEVER ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
    }

    public StackTraceElement[] getStackTrace() {
        if (id != incarnation.scheduler.running().id) {
            return GuestStackTraces.visible(incarnation.scheduler.stackOf(this));
        }
        List<StackTraceElement> frames = new ArrayList<>(List.of(CallSites.ofGuest(new Throwable().getStackTrace())));
        frames.add(0, new StackTraceElement(Thread.class.getName(), "getStackTrace", "Thread.java", -1));
        return frames.toArray(StackTraceElement[]::new);
    }

    public final String getName() {
        return name;
    }

    public final void setName(String name) {
        this.name = Objects.requireNonNull(name, "name cannot be null");
    }

    public long getId() {
        return id;
    }

    public final long threadId() {
        return id;
    }

    public final boolean isVirtual() {
        return isVirtual;
    }

    public final boolean isDaemon() {
        return isDaemon;
    }

    public final void setDaemon(boolean isDaemon) {
        if (isVirtual && !isDaemon) {
            throw new IllegalArgumentException("'false' not legal for virtual threads");
        }
        if (isAlive()) {
            throw new IllegalThreadStateException();
        }
        this.isDaemon = isDaemon;
    }

    public final int getPriority() {
        return priority;
    }

    public final void setPriority(int priority) {
        if (priority < MIN_PRIORITY || priority > MAX_PRIORITY) {
            throw new IllegalArgumentException("priority out of range: " + priority);
        }
        if (!isVirtual) {
            this.priority = Math.min(priority, group.getMaxPriority());
        }
    }

    public final @Nullable GuestThreadGroup getThreadGroup() {
        return hasTerminated ? null : group;
    }

    public @Nullable ClassLoader getContextClassLoader() {
        return contextLoader;
    }

    public void setContextClassLoader(@Nullable ClassLoader loader) {
        contextLoader = loader;
    }

    public UncaughtExceptionHandler getUncaughtExceptionHandler() {
        return handler == null ? group : handler;
    }

    public void setUncaughtExceptionHandler(@Nullable UncaughtExceptionHandler handler) {
        this.handler = handler;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return (int) Mix.mix(incarnation.hashSalt(), id) & Integer.MAX_VALUE;
    }

    @Override
    public String toString() {
        if (isVirtual) {
            return "VirtualThread[#" + id + (name.isEmpty() ? "" : "," + name) + "]/"
                    + getState().name().toLowerCase(Locale.ROOT);
        }
        return "Thread[" + name + "," + priority + "," + (getThreadGroup() == null ? "" : group.getName()) + "]";
    }

    /** Validates the timeout of {@code sleep}, {@code join} or {@code wait}, and converts it to nanoseconds. */
    public static long timeoutNanos(long millis, int nanos) {
        if (millis < 0 || nanos < 0 || nanos > 999_999) {
            throw new IllegalArgumentException("timeout value is negative or out of range");
        }
        return LongMath.saturatedAdd(TimeUnit.MILLISECONDS.toNanos(millis), nanos);
    }
}
