package dev.lockstep.threads.scheduler;

/** Holds the call stacks of simulated threads, and switches between them. The choice does not affect a run. */
interface Stacks {
    /** Set to {@code false}, this system property selects carrier threads even where the JDK has continuations. */
    String CONTINUATIONS = "lockstep.continuations";

    static Stacks create(GuestRuntime runtime) {
        boolean hasContinuations =
                Runtime.version().feature() >= 25 && !"false".equals(System.getProperty(CONTINUATIONS));
        return hasContinuations ? new ContinuationStacks() : new CarrierStacks(runtime);
    }

    /** For the host: runs the threads that the scheduler chooses until it has none. Returns false if one of them is stuck instead. */
    boolean run(Scheduler scheduler);

    /** For the running thread: returns when the scheduler has chosen it again. */
    void suspend(Scheduler scheduler, GuestThread thread);

    /** The CPU time that platform threads other than the host have used so far. */
    default long carrierCpuNanos() {
        return 0;
    }

    /** The stack of the thread that made {@link #run} return false. */
    default StackTraceElement[] stuckAt() {
        return new StackTraceElement[0];
    }
}
