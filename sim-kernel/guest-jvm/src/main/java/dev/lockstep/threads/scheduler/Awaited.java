package dev.lockstep.threads.scheduler;

/** A resource that a blocked thread is waiting for and that only specific other threads can release. */
sealed interface Awaited {
    /** The monitor of an object, or the initialization of a class. */
    record Monitor(Object object) implements Awaited {}

    /** A {@code java.util.concurrent} lock. */
    record Lock(Synchronizer synchronizer) implements Awaited {}

    /** The termination of a thread. */
    record Termination(GuestThread thread) implements Awaited {}
}
