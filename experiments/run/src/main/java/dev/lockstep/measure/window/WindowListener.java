package dev.lockstep.measure.window;

import dev.lockstep.node.Internal;

/** Receives the consecutive windows of a run's load, in order and on one thread at a time. */
@Internal
public interface WindowListener {

    /** Returns the length of a window. */
    long lengthNanos();

    /**
     * Returns whether the last window ends when the load does, as a rate requires. Otherwise it also has the operations
     * that complete later.
     */
    boolean endsWithLoad();

    /** Called before the first window, and again if the run is repeated from its start. */
    void begin();

    void closed(LoadWindow window);

    /**
     * Called after the last window.
     *
     * @param loadNanos how long the measured load lasted
     */
    void end(long loadNanos);
}
