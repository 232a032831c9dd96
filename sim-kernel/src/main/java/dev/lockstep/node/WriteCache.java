package dev.lockstep.node;

import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.ObjIntConsumer;

/**
 * Decides which log records of a {@link Storage} are durable, for a log whose records do not become durable in order.
 * It belongs to the machine, so it outlives a process. Times are true times, in nanoseconds since the start of the run.
 */
@Internal
public interface WriteCache {

    /** Completes the syncs and the background writes that are due. The result does not depend on how often it is called. */
    void advanceTo(long nowNanos);

    /** Called after a record was appended to the log. */
    void appended(long position, Object logRecord);

    /** Called when a sync starts. Syncs complete in order. */
    void syncStarted(long doneNanos);

    /** Changes the completion times of the syncs in progress, but not their order. */
    default void moveSyncs(LongUnaryOperator newTime) {
        throw new UnsupportedOperationException("this cache cannot move its syncs");
    }

    /**
     * Returns the cache of the restarted machine, whose log must be replaced by the durable log of the result.
     *
     * @param isTorn whether some of the writes that are not durable survive
     * @param key the random key that selects them
     */
    WriteCache afterPowerFailure(boolean isTorn, long key);

    /** Returns the first position of the durable log, whose positions are unrelated to those of the written log. */
    long firstDurablePosition();

    /** Visits the records of the durable log, in order, with their sizes in bytes. */
    void forEachDurable(ObjIntConsumer<Object> visitor);

    /** Returns a test of whether the record at a position of the written log is durable now. */
    LongPredicate durablePositions();
}
