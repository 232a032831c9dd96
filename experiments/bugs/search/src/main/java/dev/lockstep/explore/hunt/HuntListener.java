package dev.lockstep.explore.hunt;

/** Receives the progress of an exploration. */
public interface HuntListener {

    /** Called after each run, with the result so far. */
    void ran(Hunt soFar);

    /** Called on the first occurrence of each distinct failure. */
    void found(Finding finding);

    /** Returns whether the exploration ends with the first failure that it passes to {@link #found}. */
    default boolean stopsAtFailure() {
        return false;
    }
}
