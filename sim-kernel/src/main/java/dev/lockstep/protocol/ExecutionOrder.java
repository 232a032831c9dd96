package dev.lockstep.protocol;

import dev.lockstep.host.Observer;
import java.util.function.LongPredicate;

/**
 * Follows, by a protocol's events, in which order it carries out what clients ask for, so that the answers of a run can be
 * checked against that order in linear time. Nobody has to trust it: an order that is wrong, or has gaps, proves nothing, and
 * the check has to search instead.
 *
 * <p>Only operations that write need to be told, each of them once, at the place where it took effect. What a replica says
 * that is Byzantine ({@link dev.lockstep.host.NodeLifecycle.Compromised}) is better left out.
 */
public interface ExecutionOrder extends Observer {

    /** Tells all operations of the run that took place, in their order. Called once, when the run is over, unless the order {@link #isIncremental}. */
    void tell(Listener listener);

    /**
     * Whether {@link #tell} may be called repeatedly during the run, each time reporting the order so far. Only then does the
     * linearizability check discard verified operations; otherwise it retains all of them until the run ends.
     */
    default boolean isIncremental() {
        return false;
    }

    /**
     * Allows an incremental order to forget the answered operations that the check has discarded.
     *
     * @param isNeeded whether the operation with this id must still be reported
     */
    default void retainOnly(LongPredicate isNeeded) {}

    /** Takes note of operations, one after the other. */
    interface Listener {

        /** The next operation is one that its client got an answer to. */
        void answered(long operationId);

        /**
         * The next operation is one whose client got no answer; the number of it may not be known.
         *
         * @param client the client node that asked for it
         * @param operation what it asked for
         */
        void unanswered(int client, Operation operation);
    }
}
