package dev.lockstep.scenario.checks;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.measure.Recovery;
import dev.lockstep.measure.waits.Backlog;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.time.Duration;
import java.util.Collections;

/** Determines what the deadlines that follow from a protocol's liveness bound must allow for, because the bound omits it. */
final class DerivedDeadlines {

    /** The number of timeouts after the start or the last fault in which a client may still give up, for example during an election. */
    private static final int GRACE_TIMEOUTS = 10;

    /** An operation may need a redirection, a session and a round of replication. */
    private static final int HOPS_PER_OPERATION = 10;

    private static final String GIVES_UP_EARLY = "giveUpAfter is shorter than an operation may take on this network";

    private DerivedDeadlines() {}

    static Recovery.Allowance ofRecovery(CheckedRun run) {
        Deployment<?> deployment = run.scenario().deployment();
        if (!deployment.clientsGiveUp()) {
            return new Recovery.Allowance(deployment.backlogOrder(), Duration.ZERO, null);
        }
        Duration grace = Collections.max(ProtocolTimeouts.of(deployment)).multipliedBy(GRACE_TIMEOUTS);
        return new Recovery.Allowance(
                deployment.backlogOrder(),
                run.healing().lastEffect().orElse(Duration.ZERO).plus(grace),
                run.plan().administration().isEmpty()
                        ? (givesUpEarly(run) ? GIVES_UP_EARLY : deployment.whyClientsMayTimeOut())
                        : "an administrative action may have interrupted the server of their client");
    }

    private static boolean givesUpEarly(CheckedRun run) {
        return run.scenario()
                .deployment()
                .givesUpWithin(new Environment(run.scenario()).hop().multipliedBy(HOPS_PER_OPERATION));
    }

    /** Makes the failing operations of a generated liveness check undecided if its network is too slow for the clients. */
    static Invariant guardLiveness(CheckedRun run, Liveness liveness, Invariant check) {
        if (!liveness.optional() || !givesUpEarly(run)) {
            return check;
        }
        return new InterceptingCheck(check) {
            @Override
            Undecided intercept(InvariantViolation violation, long nowNanos) {
                if (!violation.facts().rule().equals("client-starved")) {
                    throw violation;
                }
                return new Undecided(name(), "the clients", 0, violation.detail() + ", but " + GIVES_UP_EARLY);
            }
        };
    }

    /** Makes a missed bound undecided if the run has administrative actions, and the bound does not hold after them. */
    static Invariant guard(CheckedRun run, Invariant check) {
        Duration first = run.plan().administration().stream()
                .map(ScheduledAction::at)
                .min(Duration::compareTo)
                .orElse(null);
        if (first == null || run.scenario().deployment().survivesAdministration()) {
            return check;
        }
        return new InterceptingCheck(check) {
            @Override
            Undecided intercept(InvariantViolation violation, long nowNanos) {
                if (nowNanos < first.toNanos()) {
                    throw violation;
                }
                return new Undecided(
                        name(),
                        "the period since " + DurationText.format(first),
                        0,
                        violation.detail() + ", but these options guarantee no bound after an administrative action");
            }
        };
    }

    /** Allows for a backlog if a check asks for no more than the protocol's bound, as those of generated runs do. */
    static Backlog.Order ofLiveness(Deployment<?> deployment, Liveness liveness) {
        if (!liveness.optional() || deployment.backlogOrder() == Backlog.Order.NONE) {
            return Backlog.Order.NONE;
        }
        Duration bound = deployment.livenessBound(new Synchrony(liveness.from(), Duration.ofNanos(1)));
        return bound != null && liveness.within().compareTo(bound) >= 0
                ? deployment.backlogOrder()
                : Backlog.Order.NONE;
    }
}
