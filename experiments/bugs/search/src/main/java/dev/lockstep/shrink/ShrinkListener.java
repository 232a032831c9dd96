package dev.lockstep.shrink;

/** Receives progress reports during shrinking. */
@FunctionalInterface
public interface ShrinkListener {

    /** A listener that ignores all reports. */
    ShrinkListener NONE = (runs, steps) -> {};

    /**
     * Reports progress after each run. Called on the thread that invoked the shrinker.
     *
     * @param runs the number of candidates tried so far
     * @param steps the number of faults and administrative actions in the smallest failing run so far
     */
    void tried(int runs, int steps);
}
