package dev.lockstep.measure.waits;

import static dev.lockstep.measure.waits.TimeLimit.ACCURACY;
import static dev.lockstep.measure.waits.TimeLimit.CONVERGENCE;
import static dev.lockstep.measure.waits.TimeLimit.DERIVED_RECOVERY;
import static dev.lockstep.measure.waits.TimeLimit.FINAL_READS;
import static dev.lockstep.measure.waits.TimeLimit.FIXED_DEADLINE;
import static dev.lockstep.measure.waits.TimeLimit.OPTIONAL_LIVENESS;
import static dev.lockstep.measure.waits.TimeLimit.STABILITY;
import static dev.lockstep.measure.waits.TimeLimit.STALL;
import static dev.lockstep.measure.waits.TimeLimit.STARVATION;

import java.util.Arrays;

/**
 * Every reason why a wait may exceed its limit without failing a check. No excuse covers more than one group. The table in the manual is
 * generated from these rows, and a test requires that removing any of them causes a false alarm.
 */
public enum Excuse {
    NO_QUORUM(
            "No client can reach a quorum of the current voters. Links that a fault throttles do not count. Nor do those on which it loses half of the messages, unless the scenario sets `checks.watchdog`",
            "The group, until one can",
            STALL),
    FAULT(
            "A fault is active. Replicas that are down, isolated or Byzantine do not count if the protocol tolerates them, nor do clock errors of up to 100 ms and 1,000 ppm",
            "The group, until the fault ends. A client's fault covers only that client if the protocol tolerates any fault",
            STARVATION),
    RECOVERY(
            "A fault has begun or ended, or an administrative action was requested",
            "The group, until its links have settled, and then as long again as faults had kept clients waiting. Until it serves other clients, or has served this one after a whole limit, the limit is at least the protocol's `livenessBound`",
            STARVATION),
    BAD_LUCK(
            "The network loses messages, or replicas are down",
            "Consecutive lost operations, until their probability is below 10⁻⁹. One that blocks a closed loop is covered only if the protocol declares neither `toleratedFaults` nor a `livenessBound`",
            STARVATION),
    UNSUPPORTED_KIND(
            "The protocol declares that it lacks a kind of operation, or declares nothing and rejects a kind other than put",
            "That kind. If undeclared, until its first success",
            STARVATION),
    BACKLOG(
            "In Raft or PBFT, an earlier operation succeeds, or any if Raft sheds load. `within` must be at least the protocol's bound",
            "The operations after it, whose limit starts again",
            DERIVED_RECOVERY,
            OPTIONAL_LIVENESS),
    EARLY_FAILURE(
            "The protocol's clients may give up",
            "The failures of operations that begin within ten timeouts of the start or of the last fault",
            DERIVED_RECOVERY),

    // From here on, an excuse leaves the check undecided. The cheapest to evaluate come first.
    IMPATIENT_CLIENTS(
            "`giveUpAfter` is below ten hops. For `recovery` also: clients give up under load shedding, small or throttled snapshot chunks or digest replies, or after an administrative action",
            "Operations that fail, but none that stays pending. Of starvation, only what overload could cover",
            STARVATION,
            DERIVED_RECOVERY,
            OPTIONAL_LIVENESS),
    BEYOND_FAULT_MODEL(
            "A replica has lost synced data, or a client is Byzantine", "The group, from then on", STARVATION),
    ADMINISTRATION(
            "The protocol guarantees nothing after an administrative action, as Raft with forwarding, or with neither pre-votes nor stickiness",
            "The group, from its first action on",
            STARVATION,
            DERIVED_RECOVERY,
            CONVERGENCE),
    LOAD_SHEDDING(
            "Raft sheds load with `requests.maxUncommitted`",
            "A client, until one limit after the last success of a competing operation",
            STARVATION),
    BARE_QUORUM(
            "Faults leave no spare replica, and the network loses 1 % of the messages or more without retransmitting them",
            "What overload could cover, until a replica is back", STALL, STARVATION),
    BANDWIDTH_LIMIT(
            "A bandwidth fault delays messages", "The group, until a whole limit passes without such a delay", STALL),
    THROTTLED_TRANSFER(
            "A throttle delays a snapshot",
            "The group, for half a limit (in `progress`, half of `checks.watchdog`), or as long again as it had waited",
            STALL,
            STARVATION,
            DERIVED_RECOVERY,
            OPTIONAL_LIVENESS),
    REAL_THREADS(
            "The run is on real threads, whose queues are not examined",
            "`stability`, and the starvation that overload could cover, unless nothing succeeds or an open loop offers less than the costs allow without batching",
            STARVATION,
            STABILITY),
    SHARED_MACHINE(
            "A healthy replica that shares its machine is saturated",
            "The group, while that holds for a quarter of the limit or half of the wait",
            STALL,
            FIXED_DEADLINE,
            DERIVED_RECOVERY,
            OPTIONAL_LIVENESS),
    SLOW_HOP(
            "The queues of a replica exceed `checks.synchronousHop`",
            "The group, for half of the protocol's longest bound, or as long again as it had waited",
            DERIVED_RECOVERY,
            CONVERGENCE,
            ACCURACY,
            STABILITY),
    OVERLOAD(
            "A healthy replica or the waiting client is saturated",
            "The wait, while that holds for a quarter of the limit or half of the wait. In `progress`, not a kind or key that is rejected promptly, and only writes if 90 % of the other operations succeed promptly",
            STARVATION,
            FINAL_READS),
    FULL_QUEUE(
            "A full network queue of a healthy replica or of the waiting client drops a datagram",
            "What overload could cover, for half a limit, or as long again as it had waited",
            STARVATION);

    private final String condition;
    private final String bound;
    private final int limits;

    Excuse(String condition, String bound, TimeLimit... limits) {
        this.condition = condition;
        this.bound = bound;
        this.limits =
                Arrays.stream(limits).mapToInt(limit -> 1 << limit.ordinal()).sum();
    }

    /** Returns when it applies, in Markdown. */
    public String condition() {
        return condition;
    }

    /** Returns what it covers and until when, in Markdown. */
    public String bound() {
        return bound;
    }

    public boolean appliesTo(TimeLimit limit) {
        return (limits & (1 << limit.ordinal())) != 0;
    }

    /** Returns whether it only may explain a wait. Under the others nothing is owed, so a run that recovers passes. */
    public boolean leavesUndecided() {
        return compareTo(IMPATIENT_CLIENTS) >= 0;
    }
}
