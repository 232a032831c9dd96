package dev.lockstep.saturation;

import dev.lockstep.store.Capsule;

/** Thrown when a check fails in a run of a saturation search, which aborts the search. */
public final class SaturationFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final double rate;
    private final transient Capsule capsule;

    /**
     * Creates an exception for a failed run.
     *
     * @param rate the offered load in operations per second
     * @param capsule reproduces the run
     */
    SaturationFailedException(double rate, Capsule capsule) {
        super("a check failed at " + rate + " operations per second with seed " + capsule.seed());
        this.rate = rate;
        this.capsule = capsule;
    }

    /** Returns the offered load of the failed run, in operations per second. */
    public double rate() {
        return rate;
    }

    /** Returns the capsule that reproduces the failed run. */
    public Capsule capsule() {
        return capsule;
    }
}
