package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OperationKind;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** What the scenario of a run allows before an unserved client is a failure. It is consulted only about long waits. */
@Internal
public interface ProgressLimits {

    /** No {@link #limit} is shorter. */
    Duration MIN_LIMIT = Duration.ofSeconds(5);

    /** How long a client may go unserved. */
    Duration limit();

    /** The protocol's own bound on the recovery from faults that last changed at the given time; zero if it has none. */
    Duration recoveryBound(Duration since);

    /** A wait of this length at the end of a run leaves the check undecided. */
    Duration suspicious();

    /** When links, disks and CPUs have recovered from the faults that end by the given time; not before that time. */
    Duration settledAfter(Duration time);

    /** The probability that the network delivers all messages of one attempt at an operation. */
    double deliveryProbability();

    /** Whether a client invokes its next operation only after an earlier one has completed. */
    boolean isClosedLoop();

    /** Whether the protocol's guarantees survive administrative actions. */
    boolean survivesAdministration();

    /** Whether operations of this kind must be served; null if the protocol does not say, and may reject them. */
    @Nullable
    Boolean supports(OperationKind kind);

    /** Called at the end of the run: why overload of nodes other than the faulty ones may explain a wait, or null if it cannot. */
    @Nullable
    String overload(GroupNodes group, BitSet faulty, long fromNanos, long untilNanos);
}
