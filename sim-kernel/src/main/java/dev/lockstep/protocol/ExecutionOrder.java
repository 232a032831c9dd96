package dev.lockstep.protocol;

import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import java.util.function.LongPredicate;

/**
 * Derives from a protocol's events the order in which it executes client operations, so that the responses of a run can
 * be verified in linear time. The order is an untrusted hint: if it is wrong or incomplete, the checker falls back to a
 * search.
 *
 * <p>Only writes need to be reported, each exactly once, at the position where it took effect. Ignore the events of
 * Byzantine replicas; see {@link dev.lockstep.host.NodeLifecycle.Compromised}.
 */
public interface ExecutionOrder extends Observer {

    /**
     * Reports the executed operations to the listener, in order. Called once at the end of the run, unless the order
     * {@link #isIncremental}.
     */
    void tell(Listener listener);

    /**
     * Returns whether {@link #tell} may be called repeatedly during the run, each time reporting the order so far;
     * false by default. If true, the linearizability check discards verified operations. Otherwise it retains all
     * operations until the run ends.
     */
    default boolean isIncremental() {
        return false;
    }

    /**
     * Allows an incremental order to forget the answered operations that the check has discarded.
     *
     * @param isNeeded tests whether the operation with a given id must still be reported
     */
    default void retainOnly(LongPredicate isNeeded) {}

    /** Receives operations in execution order. */
    interface Listener {

        /** Reports that the next operation is one whose client received a response. */
        void answered(long operationId);

        /** Like {@link #answered(long)}, with what was executed. A Byzantine client may have sent something that it did not invoke. */
        @Internal
        default void answered(long operationId, int client, Operation operation) {
            answered(operationId);
        }

        /**
         * Reports that the next operation is one whose client received no response, so its id may be unknown.
         *
         * @param client the client node that requested the operation
         * @param operation the requested operation
         */
        void unanswered(int client, Operation operation);
    }
}
