package dev.lockstep.scenario.engine;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.hosting.DebugAgent;
import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.kernel.SimulationHooks;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Aborts a run in which a node or a controller does not return from a callback. A shared timer thread polls the run for progress, so a
 * healthy run has no overhead.
 *
 * <p>A callback is charged for its CPU time and for the time that it is blocked. Neither advances while the machine is
 * suspended. If a debugger can stop threads, only CPU time counts. While other threads work for the callback, it is charged for their CPU time instead of its wait,
 * which would grow with the machine's load.
 */
final class CallbackWatchdog implements AutoCloseable {

    /** The system property that sets the real time allowed for one callback, such as {@code 20s}. */
    static final String PROPERTY = "lockstep.callbackBudget";

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final ScheduledExecutorService TIMER = timer();
    private static final Duration DEFAULT_BUDGET = Duration.ofMinutes(1);
    private static final int POLLS_PER_BUDGET = 50;
    /** The number of attempts to interrupt a callback that has exceeded its budget. */
    private static final int ATTEMPTS = 8;
    /** The least time between attempts. However small the budget is, a thread needs a core to respond to one. */
    private static final long MIN_ATTEMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The calls to watch. The timer thread calls these methods. */
    interface Callbacks {
        /** Returns the call that a thread is executing, or null. */
        SimulationHooks.@Nullable Running runningOn(Thread thread);

        /** Returns the name of the class that makes a call. */
        String callerClass(SimulationHooks.Running call);

        /**
         * Makes the run fail once the call returns or throws, and returns the violation.
         *
         * @param caller the method of the {@link #callerClass} that made the call
         * @param frames the frames in which the call hangs, innermost first
         */
        InvariantViolation abort(SimulationHooks.Running call, String caller, List<StackTraceElement> frames);
    }

    /** Reads what the JVM knows about a thread. The readings depend on the machine's load, so tests replace them. */
    interface Sampler {
        Sampler JVM = new Sampler() {};

        default long cpuNanos(Thread thread) {
            return THREADS.getThreadCpuTime(thread.threadId());
        }

        default Thread.State state(Thread thread) {
            return thread.getState();
        }

        /** Returns whether a debugger can stop threads. */
        default boolean mayBeSuspended() {
            return DebugAgent.isLoaded();
        }
    }

    private final Callbacks callbacks;
    private final Consumer<InvariantViolation> onStuck;
    private final Sampler sampler;
    private final Thread thread = Thread.currentThread();
    private final long budgetNanos;
    private final long pollNanos;
    private volatile boolean isClosed;
    private volatile @Nullable Future<?> next;

    private SimulationHooks.@Nullable Running running;
    private long cpuNanos;
    private long polledCpuNanos;
    private long waitedNanos;
    private long delegatedNanos;

    /** The CPU time of each thread that has worked for the current callback, when it was last seen, by thread id. */
    private final Map<Long, Long> workerCpuNanos = new TreeMap<>();

    private int attempts;
    /**
     * The stack frames that were common to the samples of the current callback, outermost first. Only the second half of
     * the budget counts, because earlier samples may show the way to the place where the callback hangs.
     */
    private @Nullable List<StackTraceElement> commonFrames;

    /** Whether the callback had used half of its budget at the last sample. */
    private boolean isSettled;

    private volatile @Nullable InvariantViolation violation;

    private CallbackWatchdog(
            Callbacks callbacks, Duration budget, Consumer<InvariantViolation> onStuck, Sampler sampler) {
        this.sampler = sampler;
        this.callbacks = callbacks;
        this.onStuck = onStuck;
        this.budgetNanos = budget.toNanos();
        this.pollNanos = Math.max(1, budgetNanos / POLLS_PER_BUDGET);
    }

    /**
     * Starts to watch the callbacks that the calling thread executes.
     *
     * @param budget the real time allowed for one callback
     * @param onStuck called if a callback does not respond to interrupts
     */
    static CallbackWatchdog start(Callbacks callbacks, Duration budget, Consumer<InvariantViolation> onStuck) {
        return start(callbacks, budget, onStuck, Sampler.JVM);
    }

    static CallbackWatchdog start(
            Callbacks callbacks, Duration budget, Consumer<InvariantViolation> onStuck, Sampler sampler) {
        CallbackWatchdog watch = new CallbackWatchdog(callbacks, budget, onStuck, sampler);
        watch.schedulePoll();
        return watch;
    }

    /**
     * Returns the real time allowed for one callback in this process.
     *
     * @throws InvalidInputException if the system property is not a positive duration
     */
    static Duration budget() {
        String text = System.getProperty(PROPERTY, "");
        if (text.isEmpty()) {
            return DEFAULT_BUDGET;
        }
        try {
            Duration budget = Duration.ofNanos(DurationText.parseNanos(text));
            if (budget.isZero() || budget.isNegative()) {
                throw new IllegalArgumentException("it must be positive");
            }
            return budget;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    "-D" + PROPERTY + "=" + text + " must be a time above zero, such as 20s", e);
        }
    }

    /**
     * Creates a timer whose thread exits when idle. The JDK's own timer thread never exits, and {@code mvn exec:java}
     * would wait 15 s for it.
     */
    private static ScheduledExecutorService timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("lockstep-callback-watch").factory());
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(250, TimeUnit.MILLISECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /** Passes the failure of a run that cannot be aborted to the uncaught exception handler. */
    static void reportLost(Throwable lost) {
        Thread timer = Thread.currentThread();
        Objects.requireNonNullElse(Thread.getDefaultUncaughtExceptionHandler(), timer.getThreadGroup())
                .uncaughtException(timer, lost);
    }

    private void schedulePoll() {
        long delayNanos = attempts == 0 || running == null ? pollNanos : Math.max(pollNanos, MIN_ATTEMPT_NANOS);
        Future<?> timer = TIMER.schedule(this::poll, delayNanos, TimeUnit.NANOSECONDS);
        next = timer;
        if (isClosed) {
            timer.cancel(false);
        }
    }

    private void poll() {
        if (isClosed) {
            return;
        }
        long cpuNow = sampler.cpuNanos(thread);
        SimulationHooks.Running now = callbacks.runningOn(thread);
        if (now == null || !now.equals(running)) {
            running = now;
            cpuNanos = cpuNow;
            waitedNanos = 0;
            delegatedNanos = 0;
            workerCpuNanos.clear();
            commonFrames = null;
            isSettled = false;
        } else {
            List<StackTraceElement> frames = outermostFirst(thread.getStackTrace());
            Thread worker =
                    LockSupport.getBlocker(thread) instanceof DelegatedCpu.Handoff handoff ? handoff.worker() : null;
            if (worker != null) {
                chargeFor(worker);
                frames.addAll(outermostFirst(worker.getStackTrace()));
            }
            // a thread that waits for input is runnable, in a native method
            boolean awaitsInput = cpuNow == polledCpuNanos
                    && !frames.isEmpty()
                    && frames.getLast().isNativeMethod();
            // a virtual thread reports no CPU time, so all its time counts
            boolean isWaiting =
                    worker == null && (cpuNow < 0 || awaitsInput || sampler.state(thread) != Thread.State.RUNNABLE);
            polledCpuNanos = cpuNow;
            waitedNanos += isWaiting ? pollNanos : 0;
            long blockedNanos = sampler.mayBeSuspended() ? 0 : waitedNanos;
            long usedNanos = cpuNow - cpuNanos + blockedNanos + delegatedNanos;
            commonFrames = commonFrames == null || !isSettled ? frames : commonPrefix(commonFrames, frames);
            isSettled = usedNanos >= budgetNanos / 2;
            if (usedNanos >= budgetNanos) {
                abort(now, commonFrames);
            }
        }
        schedulePoll();
    }

    private void chargeFor(Thread worker) {
        long nanos = sampler.cpuNanos(worker);
        Long before = workerCpuNanos.put(worker.threadId(), nanos);
        delegatedNanos += before == null ? 0 : Math.max(0, nanos - before);
        // a worker that waits for input is runnable, and uses no CPU time
        waitedNanos +=
                before != null && before == nanos && sampler.state(worker) == Thread.State.RUNNABLE ? pollNanos : 0;
    }

    private void abort(SimulationHooks.Running call, List<StackTraceElement> frames) {
        InvariantViolation reported = violation;
        if (reported == null) {
            reported = failRun(call, frames);
            violation = reported;
        }
        if (attempts < ATTEMPTS) {
            interrupt();
        } else if (attempts == ATTEMPTS) {
            onStuck.accept(reported);
        }
        attempts++;
    }

    /** Interrupts the callback, unless it has returned in the meantime. */
    private synchronized void interrupt() {
        if (!isClosed && callbacks.runningOn(thread) != null) {
            thread.interrupt();
        }
    }

    private InvariantViolation failRun(SimulationHooks.Running call, List<StackTraceElement> frames) {
        int caller = 0;
        while (caller < frames.size() - 1 && !isCaller(call, frames.get(caller + 1))) {
            caller++;
        }
        while (caller < frames.size() - 1 && isCaller(call, frames.get(caller + 1))) {
            caller++;
        }
        return callbacks.abort(
                call,
                frames.get(caller).getMethodName(),
                frames.subList(caller + 1, frames.size()).reversed());
    }

    private boolean isCaller(SimulationHooks.Running call, StackTraceElement frame) {
        return frame.getClassName().equals(callbacks.callerClass(call));
    }

    private static List<StackTraceElement> outermostFirst(StackTraceElement[] frames) {
        return new ArrayList<>(Arrays.asList(frames).reversed());
    }

    /** Returns the common prefix of two stacks that are ordered outermost first. */
    private static List<StackTraceElement> commonPrefix(List<StackTraceElement> left, List<StackTraceElement> right) {
        int same = 0;
        while (same < left.size()
                && same < right.size()
                && left.get(same).getClassName().equals(right.get(same).getClassName())
                && left.get(same).getMethodName().equals(right.get(same).getMethodName())) {
            same++;
        }
        return left.subList(0, same);
    }

    /** Returns the violation with which the run was aborted, or null if it was not. */
    @Nullable
    InvariantViolation violation() {
        return violation;
    }

    /** Stops watching. Must be called on the watched thread. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (violation != null) {
            // clear the interrupt that this watchdog caused
            var _ = Thread.interrupted();
        }
        Future<?> timer = next;
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
