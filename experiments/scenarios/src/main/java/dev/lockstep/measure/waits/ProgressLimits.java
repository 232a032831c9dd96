package dev.lockstep.measure.waits;

import dev.lockstep.protocol.OperationKind;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The scenario-specific limits beyond which an unserved client is a failure. They are consulted only for long waits.
 */
public interface ProgressLimits {

    /** The lower bound on {@link #limit}. */
    Duration MIN_LIMIT = Duration.ofSeconds(5);

    /** Returns how long a client may go unserved. */
    Duration limit();

    /**
     * Returns the protocol's own bound on recovery from faults that last changed at the given time, or zero if it has
     * none.
     */
    Duration recoveryBound(Duration since);

    /** Returns the wait that, at the end of a run, leaves the check undecided. */
    Duration suspicious();

    /** Returns the latency up to which a failure is an error response rather than a timeout. */
    Duration promptFailure();

    /** Returns how long a group may reject a kind of operation that it never serves. */
    Duration rejectionLimit();

    /** Called at each failed operation, so that {@link #overload} can tell how busy the nodes were meanwhile. */
    void sampleLoad();

    /**
     * Returns when links, disks and CPUs have recovered from the faults that end by {@code time}. The result is never
     * before {@code time}.
     */
    Duration settledAfter(Duration time);

    /** Returns the probability that the network delivers all messages of one attempt at an operation. */
    double deliveryProbability();

    /** Returns whether a client invokes its next operation only after an earlier one has completed. */
    boolean isClosedLoop();

    /** Returns whether the protocol's guarantees still hold after administrative actions. */
    boolean survivesAdministration();

    /** Returns whether replicas reject excess requests, without being fair to clients. */
    boolean shedsLoad();

    /**
     * Returns whether operations of this kind must be served, or null if the protocol does not declare it and may
     * reject them.
     */
    @Nullable
    Boolean supports(OperationKind kind);

    /**
     * Returns how overload of the non-faulty nodes may explain a wait, or null if it cannot. Called at the end of the
     * run.
     */
    @Nullable
    String overload(UnservedInterval interval, BitSet faulty, long endNanos);
}
