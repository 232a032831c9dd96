package dev.lockstep.probe;

/** A class loader that instruments its classes to count suspicious calls. */
public interface Probed {

    /** Returns the probes that hold the counts. */
    Probes probes();
}
