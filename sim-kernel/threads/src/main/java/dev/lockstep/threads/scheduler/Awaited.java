package dev.lockstep.threads.scheduler;

/** What a blocked thread waits for, if only particular other threads can provide it. */
sealed interface Awaited {
    /** The monitor of an object, or the initialization of a class. */
    record Monitor(Object object) implements Awaited {}

    /** A lock of {@code java.util.concurrent}. */
    record Lock(Synchronizer synchronizer) implements Awaited {}

    /** The end of a thread. */
    record Termination(GuestThread thread) implements Awaited {}
}
