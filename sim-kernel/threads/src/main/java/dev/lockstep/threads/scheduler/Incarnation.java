package dev.lockstep.threads.scheduler;

/** Skeleton. */
public final class Incarnation {
    /** The incarnation of the calling guest thread. */
    public static Incarnation current() {
        throw new UnsupportedOperationException();
    }

    /** This incarnation's instance of a class that it was given at boot, such as its NodeFiles. */
    public <T> T service(Class<T> type) {
        throw new UnsupportedOperationException();
    }

    /** 64 seeded random bits. */
    public long nextRandom() {
        return 0;
    }

    /** Ends the run with an UnsupportedGuestException that names the guest's call site; the caller throws the result. */
    public Error reject(String what) {
        return new Error(what);
    }
}
