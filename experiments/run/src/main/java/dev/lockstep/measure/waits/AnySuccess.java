package dev.lockstep.measure.waits;

/**
 * Whether one check has seen a success in any group. If so, a group that had too little load to show one does not leave
 * the check undecided. The groups may run on different threads.
 */
public final class AnySuccess {

    private volatile boolean hasOccurred;

    public void record() {
        // read first, so that the threads do not contend for the cache line
        if (!hasOccurred) {
            hasOccurred = true;
        }
    }

    public boolean hasOccurred() {
        return hasOccurred;
    }
}
