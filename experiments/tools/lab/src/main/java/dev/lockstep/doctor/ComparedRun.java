package dev.lockstep.doctor;

/** One of the runs being compared. It pauses after each block of events until it is resumed or stopped. */
public interface ComparedRun extends AutoCloseable {

    /** Returns the maximum number of events that this run executes. */
    long maxEvents();

    /** Returns the next block of events. The last block carries the run's result. */
    Block next();

    /** Resumes the run after a block that was not the last. */
    void resume();

    /**
     * Stops the run and reports on an event.
     *
     * @param event the number of an event in the latest block, or 0 for none
     * @return the event's details and the suspicious calls made so far
     */
    EventReport report(long event);

    @Override
    void close();

    /**
     * A sequence of consecutive events.
     *
     * @param hashes the hash of each event
     * @param timeNanos the virtual time of the last event
     * @param ending the run's result as JSON, or an empty string if the run continues
     */
    record Block(long[] hashes, long timeNanos, String ending) {

        boolean isLast() {
            return !ending.isEmpty();
        }
    }
}
