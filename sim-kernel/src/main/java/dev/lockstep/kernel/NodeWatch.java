package dev.lockstep.kernel;

import dev.lockstep.check.FailedCode;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.host.NodeLifecycle;
import org.jspecify.annotations.Nullable;

/** Decides what becomes of a run, and of a node, when the code of the node has thrown. */
final class NodeWatch {

    private final @Nullable NodeFailures policy;
    private final long restartAfterNanos;
    private final Agenda agenda;
    private final Observers observers;

    /**
     * A watch.
     *
     * @param policy what a failure means; null if whoever runs the simulation wants the exception as it is
     * @param restartAfterNanos how long a failed node stays down; {@link Long#MAX_VALUE} for ever
     */
    NodeWatch(@Nullable NodeFailures policy, long restartAfterNanos, Agenda agenda, Observers observers) {
        this.policy = policy;
        this.restartAfterNanos = restartAfterNanos;
        this.agenda = agenda;
        this.observers = observers;
    }

    /**
     * A callback threw. Returns if the node is to crash, and throws what ends the run otherwise: the violation that the node
     * had met before, if there was one.
     *
     * @param does what the node was doing
     */
    void failed(int node, String does, Throwable failure, long nowNanos) {
        observers.breach().surface();
        if (policy == null || !FailedCode.isViolation(failure)) {
            throw observers.breach().end(failure);
        }
        var violation = FailedCode.ofNode(node, does, failure);
        if (policy == NodeFailures.VIOLATION || !FailedCode.isCrash(failure)) {
            throw observers.breach().end(observers.at(violation, nowNanos, node));
        }
        observers.publish(nowNanos, node, new NodeLifecycle.Failed(violation.detail()));
    }

    /** A node has crashed because it had failed. */
    void crashed(int node, long nowNanos) {
        if (restartAfterNanos < Long.MAX_VALUE - nowNanos) {
            agenda.add(nowNanos + restartAfterNanos, Agenda.RESTART, node);
        }
    }
}
