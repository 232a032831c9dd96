package dev.lockstep.threads.scheduler;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.Services;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.ProtocolEvent;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's process, from boot to crash: its threads, clocks, random numbers and static fields. */
public final class Incarnation {
    /** The result of {@link #run} if no thread is in a timed wait. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Unwinds the threads of an incarnation that has ended. Each rewritten handler rethrows it, so no catch or finally block runs. */
    static final Error KILLED = new Killed();

    private static final int RUNS_PER_CPU_ACCOUNTING = 1024;

    final GuestRuntime runtime;
    final Scheduler scheduler;
    final StaticsTable staticsTable;
    final GuestThreadGroup mainGroup = GuestThreadGroup.root();
    GuestThread.@Nullable UncaughtExceptionHandler defaultHandler;

    /** Null in a shared initializer, in which only missing native code is recognized as the cause of a failure. */
    @Nullable
    GapTracker gaps;

    private final Settings settings;
    private final Choices choices;
    private final Consumer<ProtocolEvent> events;
    private final Map<Class<?>, Object> services = new IdentityHashMap<>();
    private String name;
    private long clockNanos;
    private int runs;
    private @Nullable Throwable failure;

    /**
     * The scheduling settings of an incarnation.
     *
     * @param preemptOneIn the inverse of the probability that a thread yields before acquiring a lock; 0 disables
     *     preemption
     * @param spinLimitNanos how long a thread may run without blocking
     * @param scheduleKey the key of the scheduling choices, which all incarnations of a node share
     */
    public record Settings(int node, long seed, int preemptOneIn, long spinLimitNanos, long scheduleKey) {
        /** Creates settings whose schedule key is the seed. */
        public Settings(int node, long seed, int preemptOneIn, long spinLimitNanos) {
            this(node, seed, preemptOneIn, spinLimitNanos, seed);
        }

        /** Returns a copy with the given schedule key. */
        public Settings withScheduleKey(long key) {
            return new Settings(node, seed, preemptOneIn, spinLimitNanos, key);
        }
    }

    /** Creates an incarnation with no threads. */
    public Incarnation(GuestRuntime runtime, Settings settings, Consumer<ProtocolEvent> events) {
        this.runtime = runtime;
        this.settings = settings;
        this.events = events;
        name = "node " + settings.node();
        choices = new Choices(settings);
        scheduler = new Scheduler(this, choices, settings);
        staticsTable = new StaticsTable(this);
    }

    /**
     * Creates an incarnation that runs on the caller's stack and must not block. Its seed is fixed, and it has no disk and no network,
     * so that what it computes is the same for every node and run.
     */
    static Incarnation throwAway(GuestRuntime runtime) {
        Incarnation incarnation = new Incarnation(runtime, new Settings(-1, 0, 0, NEVER), event -> {});
        incarnation.scheduler.borrowStack(new GuestThread(incarnation, "initializer", () -> {}));
        return incarnation;
    }

    /** Returns the incarnation of the calling guest thread. */
    public static Incarnation current() {
        return GuestRuntime.current().incarnation();
    }

    /** Returns the name of the node in messages to the user. */
    String name() {
        return name;
    }

    /** Replaces the default name, such as {@code node 4}. */
    public void rename(String newName) {
        name = newName;
    }

    /** Rejects the guest from now on if it ends because of something that is not simulated. */
    public void watchGaps(GapTracker.Code code, boolean isRestart) {
        gaps = new GapTracker(this, code, isRestart);
    }

    /** Implements {@link dev.lockstep.hosting.ThreadedProcess#survivedGaps}. */
    public List<String> survivedGaps() {
        return gaps == null || hasEnded() ? List.of() : gaps.suspects();
    }

    /** Adds a thread that starts in the next {@link #run}. */
    public void spawn(String name, Runnable body) {
        scheduler.start(new GuestThread(this, name, body));
    }

    /**
     * Runs threads until all of them are blocked. The caller must then check {@link #failure}.
     *
     * @return the monotonic time of the earliest wakeup, or {@link #NEVER}
     */
    public long run(long monotonicNanos, long clockNanos) {
        this.clockNanos = clockNanos;
        scheduler.advanceTo(monotonicNanos);
        execute();
        scheduler.held.report(this);
        InvariantViolation deadlock = hasEnded() ? null : Deadlocks.find(this);
        if (deadlock != null) {
            end(deadlock);
        }
        if (++runs % RUNS_PER_CPU_ACCOUNTING == 0) {
            runtime.accountCpu();
        }
        return scheduler.nextDeadline();
    }

    /** Terminates all threads immediately. */
    public void kill() {
        scheduler.end();
        execute();
        runtime.accountCpu();
        // an abandoned runtime has a thread that may still use its buffers
        if (!runtime.isAbandoned() && services.get(DirectBuffers.class) instanceof DirectBuffers buffers) {
            buffers.freeAll();
        }
    }

    /** Returns the failure that ended this incarnation, or null if it is running or was killed. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Returns whether this incarnation was killed or has failed. */
    public boolean hasEnded() {
        return scheduler.hasEnded();
    }

    /**
     * Ends this incarnation in a way that guest code cannot intercept. The calling guest thread must throw the returned
     * error.
     */
    public Error fail(Throwable cause) {
        end(cause);
        return KILLED;
    }

    /**
     * Ends the run because the calling guest thread attempted an operation that cannot be simulated. The caller must
     * throw the returned error.
     *
     * @param what a description of the operation, which may end with a remedy: after a semicolon, or as {@code [remedy: ...]}
     */
    public Error reject(String what) {
        UnsupportedGuestException rejection =
                unsupported(what, scheduler.running(), CallSites.fromGuestCall(new Throwable().getStackTrace()));
        if (scheduler.isOnBorrowedStack()) {
            throw rejection;
        }
        return fail(rejection);
    }

    /** Called at the start of each rewritten exception handler. */
    public void caught(Throwable thrown) {
        if (hasEnded()) {
            throw KILLED;
        }
        if (thrown instanceof OutOfMemoryError || thrown instanceof VerifyError) {
            throw fail(thrown);
        }
        if (thrown instanceof IncompatibleClassChangeError && CallSites.namesSubstitute(thrown)) {
            throw fail(unsupported(CallSites.missingMember(thrown), scheduler.running(), thrown.getStackTrace()));
        }
        if (gaps != null) {
            gaps.caught(thrown);
        }
        scheduler.running().lastCaught = thrown;
        scheduler.running().lastCaughtNanos = scheduler.nowNanos();
    }

    /** Returns the last exception that the running thread has caught at the current instant, or null. */
    public @Nullable Throwable justCaught() {
        GuestThread thread = scheduler.running();
        return thread.lastCaughtNanos == scheduler.nowNanos() ? thread.lastCaught : null;
    }

    /** Returns the node id. */
    public int node() {
        return settings.node;
    }

    /** Returns the scheduler of this incarnation's threads. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** Returns this incarnation's static fields. */
    public StaticsTable statics() {
        return staticsTable;
    }

    /** Returns the loader of the guest classes. */
    public ClassLoader loader() {
        return runtime.loader();
    }

    /** Returns the node's time of day, in nanoseconds since the epoch. */
    public long epochNanos() {
        return TimeUnit.SECONDS.toNanos(Services.BEGINNING.getEpochSecond()) + clockNanos;
    }

    /** Returns 64 seeded random bits. */
    public long nextRandom() {
        return choices.forGuest(scheduler.running());
    }

    /** Returns the salt of this incarnation's identity hashes. It is never 0. */
    public long hashSalt() {
        return settings.seed | 1;
    }

    /** Reports an event to the observers. */
    public void emit(ProtocolEvent event) {
        if (gaps != null && event instanceof LogLine line) {
            gaps.logged(line);
        }
        events.accept(event);
    }

    /** Registers this incarnation's instance of a service. */
    public <T> void provide(Class<T> type, T service) {
        services.put(type, service);
    }

    /** Returns the service instance that was {@linkplain #provide provided}. */
    public <T> T service(Class<T> type) {
        return service(type, () -> {
            throw reject(type.getSimpleName() + " in the initializer of an enum");
        });
    }

    /** Returns this incarnation's instance of a service, creating it on first use. */
    public <T> T service(Class<T> type, Supplier<T> factory) {
        Object service = services.get(type);
        if (service == null) {
            service = factory.get();
            services.put(type, service);
        }
        return type.cast(service);
    }

    /** Captures the stack trace of a blocked thread. Called by the host. */
    StackTraceElement[] stackOf(GuestThread thread) {
        scheduler.inspect(thread);
        execute();
        return thread.lastStack;
    }

    void end(Throwable cause) {
        if (!hasEnded()) {
            failure = Objects.requireNonNullElse(rejectionOf(cause), cause);
            scheduler.end();
        }
    }

    private @Nullable Throwable rejectionOf(Throwable cause) {
        if (gaps != null) {
            // the host reports these, while no thread runs
            boolean isFromHost = cause instanceof InvariantViolation || cause instanceof UnsupportedGuestException;
            return isFromHost ? null : gaps.rejectionOf(cause);
        }
        Throwable nativeCall = NativeCode.among(cause);
        return nativeCall == null
                ? null
                : unsupported(String.valueOf(nativeCall.getMessage()), scheduler.running(), nativeCall.getStackTrace());
    }

    private UnsupportedGuestException unsupported(String what, GuestThread thread, StackTraceElement[] stack) {
        boolean hasRemedy = what.contains("; ") || what.contains("[remedy: ");
        return unsupported(what, thread, stack, hasRemedy ? "" : Gap.RUNTIME_REMEDY);
    }

    UnsupportedGuestException unsupported(String what, GuestThread thread, StackTraceElement[] stack, String remedy) {
        return new UnsupportedGuestException(name() + " cannot be simulated: " + what + ", in thread \""
                + thread.getName() + "\"" + CallSites.format(stack) + (remedy.isEmpty() ? "" : "\n" + remedy));
    }

    private void execute() {
        if (!runtime.execute(this) && !hasEnded()) {
            end(new UnsupportedGuestException(name()
                    + " cannot be simulated: a thread is stuck in JDK code that the scheduler does not control"
                    + CallSites.format(runtime.stacks.stuckAt()) + "\n" + Gap.RUNTIME_REMEDY));
        }
    }

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("the process has ended", null, false, false);
        }
    }
}
