package dev.lockstep.probe;

/** A class loader whose classes count their suspicious calls. */
public interface Probed {

    /** Where they count them. */
    Probes probes();
}
