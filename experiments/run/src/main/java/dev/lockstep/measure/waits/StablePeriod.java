package dev.lockstep.measure.waits;

import dev.lockstep.data.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.PermanentFault;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The period since the faults or the membership of one group last changed, and the clients that must be served during
 * it. These are the clients of a healthy quorum whose other replicas are down, isolated or Byzantine, within the
 * protocol's fault tolerance. Any other fault may legitimately leave a client unserved.
 */
final class StablePeriod {

    static final long NEVER = Long.MAX_VALUE;

    /** Most periods of a run with many faults are too short for a verdict, and are never assessed. */
    private static final long ASSESS_AFTER_NANOS = ProgressLimits.MIN_LIMIT.toNanos() / 2;

    private static final Duration SLIGHT_STEP = Duration.ofMillis(100);
    private static final double SLIGHT_DRIFT_PPM = 1_000;

    private final GroupNodes nodes;
    private final LivenessGuarantees guarantees;
    private final ProgressLimits limits;
    private final Excuses excuses;
    private final LastingFaults faults;

    private long beganNanos;
    private long assessAtNanos = NEVER;

    /**
     * The time from which progress is required; {@link #NEVER} until the period is assessed, or if none is required.
     */
    private long owedNanos;

    /** The healthy core, or null if every node is healthy. */
    private GroupHealth.@Nullable HealthyCore core;

    /** The total time in earlier periods during which a fault was active. */
    private long faultyNanos;

    private boolean hasChanged;
    private boolean wasAdministered;

    StablePeriod(GroupNodes nodes, LivenessGuarantees guarantees, ProgressLimits limits, Excuses excuses) {
        this.excuses = excuses;
        this.nodes = nodes;
        this.guarantees = guarantees;
        this.limits = limits;
        this.faults = LastingFaults.inEffect(nodes.group(), nodes.idInRun());
    }

    /** Returns whether an event begins a new period. */
    boolean isEndedBy(ProtocolEvent event) {
        // Test concrete classes, because a failing instanceof on an interface is a linear search.
        if (event instanceof FaultEvent.Began began) {
            return affectsGroup(began.fault());
        } else if (event instanceof FaultEvent.Ended ended) {
            return affectsGroup(ended.fault());
        }
        return event instanceof NodeLifecycle.Crashed
                || (event instanceof NodeLifecycle.Started started && started.restart())
                || event instanceof NodeLifecycle.Compromised
                || event instanceof NodeLifecycle.SyncedDataLost
                || event instanceof AdministrationEvent.Requested;
    }

    private boolean affectsGroup(Fault fault) {
        return nodes.isAffectedBy(fault) && !isSlightClockError(fault);
    }

    /** Returns whether a fault is a clock error small enough to occur in a healthy cluster. */
    private static boolean isSlightClockError(Fault fault) {
        return fault instanceof NodeFault.Clock clock
                && clock.step().abs().compareTo(SLIGHT_STEP) <= 0
                && Math.abs(clock.driftPartsPerMillion()) <= SLIGHT_DRIFT_PPM;
    }

    /** Begins a new period with an event that {@linkplain #isEndedBy ends} the current one. */
    void begin(long timeNanos, int node, ProtocolEvent event) {
        faultyNanos += faults.isEmpty() ? 0 : timeNanos - beganNanos;
        faults.follow(timeNanos, node, event);
        wasAdministered |= event instanceof AdministrationEvent.Requested;
        hasChanged = true;
        beganNanos = timeNanos;
        assessAtNanos = timeNanos + ASSESS_AFTER_NANOS;
        owedNanos = NEVER;
    }

    /** Passes an event to the protocol's liveness guarantees. */
    void follow(long timeNanos, int node, ProtocolEvent event) {
        guarantees.follow(timeNanos, node, event);
    }

    boolean isDueForAssessment(long nowNanos) {
        return nowNanos >= assessAtNanos;
    }

    /**
     * Determines when progress becomes required. With exponential backoff, a protocol may stay idle after the faults
     * for as long as they prevented it from serving.
     *
     * @param unservedSinceNanos the start of the longest current wait, or {@link #NEVER}
     */
    void assess(long unservedSinceNanos) {
        assessAtNanos = NEVER;
        boolean isFaulty = !faults.isEmpty() && has(Excuse.FAULT);
        if (isFaulty && guarantees.tolerated().isEmpty()) {
            return;
        }
        core = isFaulty || wasAdministered ? faults.health().core() : null;
        if (isCoreOwingProgress()) {
            long backoffNanos = Math.min(faultyNanos, Math.max(0, beganNanos - unservedSinceNanos));
            owedNanos = has(Excuse.RECOVERY)
                    ? limits.settledAfter(Duration.ofNanos(beganNanos)).toNanos() + backoffNanos
                    : beganNanos;
        }
    }

    /** Returns whether an excuse applies to starvation. */
    boolean has(Excuse excuse) {
        return excuses.includes(excuse, TimeLimit.STARVATION);
    }

    private boolean isCoreOwingProgress() {
        GroupHealth.HealthyCore found = core;
        return found == null
                || (found.faults().stream()
                                .noneMatch(kinds -> kinds.contains(PermanentFault.DEGRADATION)
                                        || kinds.contains(PermanentFault.PARTIAL_CONNECTIVITY))
                        && guarantees.obstacle(found, wasAdministered) == null);
    }

    /** Returns the time from which progress is required, or {@link #NEVER}. */
    long owedNanos() {
        return owedNanos;
    }

    /**
     * Returns how long a client may go unserved in this period. A Byzantine replica may serve selectively, or stop at any time.
     */
    Duration limit(boolean hasRecovered) {
        boolean mayBeRecovering = hasChanged && (!hasRecovered || (core != null && core.byzantine() > 0));
        return mayBeRecovering && has(Excuse.RECOVERY)
                ? Comparators.max(limits.limit(), limits.recoveryBound(Duration.ofNanos(beganNanos)))
                : limits.limit();
    }

    /** Returns whether a client must be served from {@link #owedNanos} on. */
    boolean owesProgressTo(int client) {
        return owedNanos != NEVER && (core == null || core.clients().get(client)) && isCoreOwingProgress();
    }

    /**
     * Returns whether the protocol claims any fault tolerance, in which case a lost request must not block a client
     * forever.
     */
    boolean survivesLostRequests() {
        return guarantees.completesEveryOperation() || !guarantees.tolerated().isEmpty();
    }

    /** Returns the replicas outside the healthy quorum. */
    BitSet faultyReplicas() {
        return core == null ? new BitSet() : core.others();
    }

    /** Returns whether a client must be served in this period, or the period has yet to be assessed. */
    boolean mayOweProgressTo(int client) {
        return owesProgressTo(client) || assessAtNanos != NEVER;
    }

    boolean hasFaults() {
        return !faults.isEmpty();
    }

    /** Describes the state of the group as a clause. */
    String describe() {
        return core == null || faults.isEmpty()
                ? "no fault was in effect"
                : "replicas " + core.replicas() + " were a healthy quorum";
    }
}
