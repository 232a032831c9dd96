package dev.lockstep.threads.scheduler;

import dev.lockstep.hosting.DebugAgent;

/**
 * Holds the call stacks of simulated threads, and switches between them. The choice of implementation does not affect
 * the result of a run.
 */
interface Stacks {
    /** The system property that, when {@code false}, selects carrier threads instead of continuations. */
    String CONTINUATIONS = "lockstep.continuations";

    static Stacks create(GuestRuntime runtime) {
        // a debugger can list and step only threads that the JVM knows
        boolean wantsContinuations = !"false".equals(System.getProperty(CONTINUATIONS)) && !DebugAgent.isLoaded();
        return wantsContinuations && jvmHasContinuations() ? new ContinuationStacks() : new CarrierStacks(runtime);
    }

    /** Some ports lack them, and {@code -XX:-VMContinuations} turns them off. */
    private static boolean jvmHasContinuations() {
        return Privileged.get(() -> (boolean) Privileged.LOOKUP
                .unreflect(Class.forName("jdk.internal.vm.ContinuationSupport").getMethod("isSupported"))
                .invoke());
    }

    /**
     * Runs the threads that the scheduler chooses until none is runnable. Called by the host. Returns false if a thread
     * is stuck.
     */
    boolean run(Scheduler scheduler);

    /** Suspends the running thread until the scheduler chooses it again. */
    void suspend(Scheduler scheduler, GuestThread thread);

    /** Returns the CPU time used so far by platform threads other than the host. */
    default long carrierCpuNanos() {
        return 0;
    }

    /** Returns the stack trace of the stuck thread after {@link #run} has returned false. */
    default StackTraceElement[] stuckAt() {
        return new StackTraceElement[0];
    }
}
