package dev.lockstep.kernel;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProcessExit;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Applies the {@link NodeFailures} policy when a node's code throws: either the run ends or the node crashes. */
final class NodeFailureHandler {

    private final @Nullable NodeFailures policy;
    private final Predicate<InvariantViolation> isTolerated;
    private final long restartAfterNanos;
    private final Agenda agenda;
    private final Observers observers;
    private final IntFunction<String> names;

    /**
     * Creates a handler.
     *
     * @param policy the meaning of a failure; null to propagate the exception unchanged
     * @param isTolerated selects the failures that are crashes under either policy
     * @param restartAfterNanos how long a failed node stays down; {@link Long#MAX_VALUE} for the rest of the run
     */
    NodeFailureHandler(
            @Nullable NodeFailures policy,
            Predicate<InvariantViolation> isTolerated,
            long restartAfterNanos,
            Agenda agenda,
            Observers observers,
            IntFunction<String> names) {
        this.names = names;
        this.policy = policy;
        this.isTolerated = isTolerated;
        this.restartAfterNanos = restartAfterNanos;
        this.agenda = agenda;
        this.observers = observers;
    }

    /**
     * Handles an exception from a callback. Returns normally if the node should crash, and otherwise throws to end the
     * run. A failure that was recorded earlier takes precedence.
     *
     * @param activity describes the callback, such as "starting"
     */
    void failed(int node, String activity, Throwable failure, long nowNanos) {
        observers.firstFailure().throwIfPresent();
        if (policy == null || !FailedCode.isViolation(failure)) {
            throw observers.firstFailure().recordAndThrow(failure);
        }
        var violation = FailedCode.ofNode(node, names.apply(node), activity, failure);
        boolean isIntended = ProcessExit.isIntended(failure);
        if (!isIntended && (policy == NodeFailures.VIOLATION || !FailedCode.isCrash(failure))) {
            InvariantViolation located = observers.at(violation, nowNanos, node);
            if (!isTolerated.test(located)) {
                throw observers.firstFailure().recordAndThrow(located);
            }
        }
        String detail = violation.detail();
        observers.publish(
                nowNanos, node, isIntended ? new NodeLifecycle.Exited(detail) : new NodeLifecycle.Failed(detail));
    }

    /** Schedules the restart of a node that crashed after a failure, if the policy has one. */
    void crashed(int node, Throwable failure, long nowNanos) {
        long downtimeNanos = ProcessExit.downtimeNanos(failure, restartAfterNanos);
        if (downtimeNanos < Long.MAX_VALUE - nowNanos) {
            agenda.add(nowNanos + downtimeNanos, Agenda.RESTART, node);
        }
    }
}
