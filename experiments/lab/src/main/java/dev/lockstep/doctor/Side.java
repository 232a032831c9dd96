package dev.lockstep.doctor;

/** One of the runs that are compared. It waits after each block of events until it hears how to go on. */
public interface Side extends AutoCloseable {

    /** How many events it takes part in at most. */
    long mostEvents();

    /** The next events of the run. The last block says how the run ended. */
    Block next();

    /** Has it compute the next block, after one that was not the last. */
    void goOn();

    /**
     * Ends the run.
     *
     * @param event number of an event of the last block, or 0 for none
     * @return what is known of the event, and which suspicious calls were made
     */
    Testimony tell(long event);

    @Override
    void close();

    /**
     * Some events in a row.
     *
     * @param hashes of each all that makes it the same event
     * @param timeNanos virtual time of the last one
     * @param ending what came of the run and its checks, or an empty text if it goes on
     */
    record Block(long[] hashes, long timeNanos, String ending) {

        boolean isLast() {
            return !ending.isEmpty();
        }
    }
}
