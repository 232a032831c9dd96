package dev.lockstep.threads.scheduler;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.hosting.Services;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.ProtocolEvent;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process of a node, from its boot to its crash: its threads, clocks, random numbers and static fields. */
public final class Incarnation {
    /** The result of {@link #run} if no thread waits for a deadline. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Unwinds the threads of an incarnation that has ended. Each rewritten handler rethrows it, so no catch or finally block runs. */
    static final Error KILLED = new Killed();

    private static final int RUNS_PER_CPU_ACCOUNTING = 1024;

    final GuestRuntime runtime;
    final Scheduler scheduler;
    final StaticsTable staticsTable;
    final GuestThreadGroup mainGroup = GuestThreadGroup.root();
    GuestThread.@Nullable UncaughtExceptionHandler defaultHandler;

    private final Settings settings;
    private final SplittableRandom random;
    private final Consumer<ProtocolEvent> events;
    private final Map<Class<?>, Object> services = new IdentityHashMap<>();
    private long clockNanos;
    private int runs;
    private @Nullable Throwable failure;

    /**
     * How an incarnation is scheduled.
     *
     * @param preemptOneIn a thread gives way before one in this many lock acquisitions; never if 0
     * @param spinLimitNanos how long a thread may run without waiting
     */
    public record Settings(int node, long seed, int preemptOneIn, long spinLimitNanos) {}

    /** An incarnation without threads. */
    public Incarnation(GuestRuntime runtime, Settings settings, Consumer<ProtocolEvent> events) {
        this.runtime = runtime;
        this.settings = settings;
        this.events = events;
        random = new SplittableRandom(settings.seed);
        scheduler = new Scheduler(this, random.split(), settings);
        staticsTable = new StaticsTable(this);
    }

    /** An incarnation that runs on the caller's stack and must not wait. */
    static Incarnation throwAway(GuestRuntime runtime) {
        Incarnation incarnation = new Incarnation(runtime, new Settings(-1, 0, 0, NEVER), event -> {});
        incarnation.scheduler.borrowStack(new GuestThread(incarnation, "initializer", () -> {}));
        return incarnation;
    }

    /** The incarnation of the calling guest thread. */
    public static Incarnation current() {
        return GuestRuntime.current().incarnation();
    }

    /** Adds a thread that begins in the next {@link #run}. */
    public void spawn(String name, Runnable body) {
        scheduler.start(new GuestThread(this, name, body));
    }

    /**
     * Runs threads until all of them wait. Afterwards the caller must look at {@link #failure}.
     *
     * @return the monotonic time at which a thread wants to continue, or {@link #NEVER}
     */
    public long run(long monotonicNanos, long clockNanos) {
        this.clockNanos = clockNanos;
        scheduler.advanceTo(monotonicNanos);
        execute();
        InvariantViolation deadlock = hasEnded() ? null : Deadlocks.find(this);
        if (deadlock != null) {
            end(deadlock);
        }
        if (++runs % RUNS_PER_CPU_ACCOUNTING == 0) {
            runtime.accountCpu();
        }
        return scheduler.nextDeadline();
    }

    /** Ends all threads, wherever they are. */
    public void kill() {
        scheduler.end();
        execute();
        runtime.accountCpu();
    }

    /** Why this incarnation has ended of its own accord, or null. */
    public @Nullable Throwable failure() {
        return failure;
    }

    /** Whether it was killed or has failed. */
    public boolean hasEnded() {
        return scheduler.hasEnded();
    }

    /** Ends this incarnation, which guest code cannot prevent. The calling guest thread throws the result. */
    public Error fail(Throwable cause) {
        end(cause);
        return KILLED;
    }

    /**
     * Ends the run because the calling guest thread does what cannot be simulated. The caller throws the result.
     *
     * @param what the call or the activity
     */
    public Error reject(String what) {
        UnsupportedGuestException rejection = unsupported(what, scheduler.running(), new Throwable().getStackTrace());
        if (scheduler.isOnBorrowedStack()) {
            throw rejection;
        }
        return fail(rejection);
    }

    /** Called by each rewritten exception handler, before its own code. */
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
    }

    /** The id of the node. */
    public int node() {
        return settings.node;
    }

    /** The scheduler of this incarnation's threads. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** The static fields of this incarnation. */
    public StaticsTable statics() {
        return staticsTable;
    }

    /** The loader of the guest classes. */
    public ClassLoader loader() {
        return runtime.loader();
    }

    /** The node's time of day, in nanoseconds since 1970. */
    public long epochNanos() {
        return TimeUnit.SECONDS.toNanos(Services.BEGINNING.getEpochSecond()) + clockNanos;
    }

    /** 64 seeded random bits. */
    public long nextRandom() {
        return random.nextLong();
    }

    /** Reports an event to the observers. */
    public void emit(ProtocolEvent event) {
        events.accept(event);
    }

    /** Gives this incarnation its instance of a class. */
    public <T> void provide(Class<T> type, T service) {
        services.put(type, service);
    }

    /** The instance that was {@linkplain #provide provided}. */
    public <T> T service(Class<T> type) {
        return service(type, () -> {
            throw reject(type.getSimpleName() + " in the initializer of an enum");
        });
    }

    /** This incarnation's instance of a class, which is created on first use. */
    public <T> T service(Class<T> type, Supplier<T> factory) {
        Object service = services.get(type);
        if (service == null) {
            service = factory.get();
            services.put(type, service);
        }
        return type.cast(service);
    }

    /** The stack of a waiting thread, for the host. */
    StackTraceElement[] stackOf(GuestThread thread) {
        scheduler.inspect(thread);
        execute();
        return thread.lastStack;
    }

    void end(Throwable cause) {
        if (!hasEnded()) {
            failure = cause;
            scheduler.end();
        }
    }

    UnsupportedGuestException unsupported(String what, GuestThread thread, StackTraceElement[] stack) {
        return new UnsupportedGuestException("node " + node() + " cannot be simulated: " + what + ", in thread \""
                + thread.getName() + "\"" + CallSites.format(stack));
    }

    private void execute() {
        if (!runtime.execute(this) && !hasEnded()) {
            end(new UnsupportedGuestException("node " + node()
                    + " cannot be simulated: a thread is stuck in JDK code that the scheduler does not control"
                    + CallSites.format(runtime.stacks.stuckAt())));
        }
    }

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("the process has ended", null, false, false);
        }
    }
}
