package dev.lockstep.workload;

/** The distribution of operations over keys. */
public enum KeyChoice {
    /** All keys are equally likely. */
    UNIFORM,
    /**
     * The key of rank r is chosen with a probability proportional to 1 / r^skew, so a few keys receive most operations.
     */
    ZIPFIAN,
    /** The lowest keys are hot, as configured by {@code hotSpot}. */
    HOTSPOT,
    /** Zipfian, with ranks counted back from the most recently inserted key, so that new keys are the most popular. */
    LATEST
}
