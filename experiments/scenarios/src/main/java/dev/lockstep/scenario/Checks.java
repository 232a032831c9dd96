package dev.lockstep.scenario;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.node.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What is checked while a run goes on. What does not hold is a violation and ends the run. A check that could come to no
 * answer is undecided: that is said, and never counted as held.
 *
 * <p>A fault of links has healed when no message waits any longer because of it: in-order links wait for their next
 * repetition first, for about as long as the outage was.
 *
 * @param invariants whether the protocol's safety properties are checked after each event
 * @param watchdog while operations are under way, the longest time without progress; null for no limit
 * @param recovery longest time in which an operation that was invoked after the last fault had healed must succeed; null
 *     for no limit. Undecided if a fault never heals, or if more replicas are Byzantine than the protocol survives
 * @param synchronousHop once the last fault has healed, the longest time from the sending of a message between correct nodes
 *     to the end of its handling; an operation must then succeed within the protocol's own bound, and what the protocol
 *     promises beside must come about within bounds of its own. Null for no such limit
 * @param linearizability whether the answers that clients got are checked for linearizability when the run is over. It
 *     keeps every operation, about 100 bytes each
 * @param undecided what an undecided check means; null, which is the same as {@link UndecidedChecks#REPORT}, if it is told
 *     and no more
 * @param nodeFailures what it means when the code of a node or a client throws; null, which is the same as
 *     {@link NodeFailures#VIOLATION}, if that is a violation
 * @param restartFailedAfter how long a node that crashed because its code threw stays down; null if only a fault of the plan
 *     starts it again. Takes {@link NodeFailures#CRASH}
 * @param liveness progress for each client while a minority may stay faulty; null if that is not checked
 */
public record Checks(
        boolean invariants,
        @Nullable Duration watchdog,
        @Nullable Duration recovery,
        boolean linearizability,
        @Nullable Duration synchronousHop,
        @Nullable UndecidedChecks undecided,
        @Nullable NodeFailures nodeFailures,
        @Nullable Duration restartFailedAfter,
        @Nullable Liveness liveness) {

    /** Checks without {@link #liveness}. */
    public Checks(
            boolean invariants,
            @Nullable Duration watchdog,
            @Nullable Duration recovery,
            boolean linearizability,
            @Nullable Duration synchronousHop,
            @Nullable UndecidedChecks undecided,
            @Nullable NodeFailures nodeFailures,
            @Nullable Duration restartFailedAfter) {
        this(
                invariants,
                watchdog,
                recovery,
                linearizability,
                synchronousHop,
                undecided,
                nodeFailures,
                restartFailedAfter,
                null);
    }

    /** Checks without a bound that follows from synchrony. */
    public Checks(
            boolean invariants, @Nullable Duration watchdog, @Nullable Duration recovery, boolean linearizability) {
        this(invariants, watchdog, recovery, linearizability, null);
    }

    /** Checks of which an undecided one is told and no more, and with violations where nodes throw. */
    public Checks(
            boolean invariants,
            @Nullable Duration watchdog,
            @Nullable Duration recovery,
            boolean linearizability,
            @Nullable Duration synchronousHop) {
        this(invariants, watchdog, recovery, linearizability, synchronousHop, null, null, null);
    }

    /** Checks that the durations are above zero. */
    @Internal
    public Checks {
        // one way to say the same: a scenario that spells the default out is no other scenario
        undecided = undecided == UndecidedChecks.REPORT ? null : undecided;
        nodeFailures = nodeFailures == NodeFailures.VIOLATION ? null : nodeFailures;
        if (watchdog != null) {
            Quantities.requirePositive("watchdog", watchdog);
        }
        if (recovery != null) {
            Quantities.requirePositive("recovery", recovery);
        }
        if (synchronousHop != null) {
            Quantities.requirePositive("synchronousHop", synchronousHop);
        }
        if (restartFailedAfter != null) {
            Quantities.requirePositive("restartFailedAfter", restartFailedAfter);
            if (nodeFailures == null) {
                throw new IllegalArgumentException("restartFailedAfter=" + DurationText.format(restartFailedAfter)
                        + " must not be set without nodeFailures=CRASH: a node that fails ends the run");
            }
        }
    }

    /** Invariants on; a watchdog of two minutes, far above any election; no limit of recovery; no history. */
    public static Checks defaults() {
        return new Checks(true, Duration.ofMinutes(2), null, false);
    }

    /** Nothing is checked. */
    public static Checks none() {
        return new Checks(false, null, null, false);
    }

    /** What it means when the code of a node or a client throws. */
    NodeFailures meaningOfNodeFailures() {
        return nodeFailures == null ? NodeFailures.VIOLATION : nodeFailures;
    }

    /** These checks without a limit of the time without progress. */
    public Checks withoutWatchdog() {
        return new Checks(
                invariants,
                null,
                recovery,
                linearizability,
                synchronousHop,
                undecided,
                nodeFailures,
                restartFailedAfter,
                liveness);
    }

    /** None of these checks; what a failed node means stays. */
    @Internal
    public Checks withoutAny() {
        return new Checks(false, null, null, false, null, null, nodeFailures, restartFailedAfter);
    }

    /** These checks with a limit of the time without progress while operations are under way. */
    public Checks withWatchdog(Duration longest) {
        return new Checks(
                invariants,
                longest,
                recovery,
                linearizability,
                synchronousHop,
                undecided,
                nodeFailures,
                restartFailedAfter,
                liveness);
    }

    /** These checks with a limit of the time in which operations succeed again once the last fault has healed. */
    public Checks withRecovery(Duration longest) {
        return new Checks(
                invariants,
                watchdog,
                longest,
                linearizability,
                synchronousHop,
                undecided,
                nodeFailures,
                restartFailedAfter,
                liveness);
    }

    /** These checks and that of the answers that clients got. */
    public Checks withLinearizability() {
        return new Checks(
                invariants,
                watchdog,
                recovery,
                true,
                synchronousHop,
                undecided,
                nodeFailures,
                restartFailedAfter,
                liveness);
    }

    /** These checks with the bounds that follow from the longest hop between correct nodes after the last fault. */
    public Checks withSynchronousHop(Duration longest) {
        return new Checks(
                invariants,
                watchdog,
                recovery,
                linearizability,
                longest,
                undecided,
                nodeFailures,
                restartFailedAfter,
                liveness);
    }

    /** These checks and progress for each client of the replicas that no fault affects from a given time on. */
    public Checks withLiveness(Duration from, Duration within) {
        return withLiveness(new Liveness(from, within, false));
    }

    /** These checks with another liveness check, or without one if it is null. */
    public Checks withLiveness(@Nullable Liveness other) {
        return new Checks(
                invariants,
                watchdog,
                recovery,
                linearizability,
                synchronousHop,
                undecided,
                nodeFailures,
                restartFailedAfter,
                other);
    }

    /** These checks with another meaning of undecided ones. */
    public Checks withUndecided(UndecidedChecks meaning) {
        return new Checks(
                invariants,
                watchdog,
                recovery,
                linearizability,
                synchronousHop,
                meaning,
                nodeFailures,
                restartFailedAfter,
                liveness);
    }

    /**
     * These checks with another meaning of nodes that throw.
     *
     * @param restartAfter how long they stay down then; null if only a fault of the plan starts them again
     */
    public Checks withNodeFailures(NodeFailures meaning, @Nullable Duration restartAfter) {
        return new Checks(
                invariants,
                watchdog,
                recovery,
                linearizability,
                synchronousHop,
                undecided,
                meaning,
                restartAfter,
                liveness);
    }
}
