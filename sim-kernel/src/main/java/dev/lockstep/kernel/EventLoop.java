package dev.lockstep.kernel;

import dev.lockstep.host.HostAction;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/** The pending events of a simulation in their total order: one {@link NodeLoop}, or the merge of several. */
interface EventLoop {
    /** Returns the time of the next event, or {@link Long#MAX_VALUE} if there is none. */
    long nextNanos();

    /** Removes and dispatches the next event, whose time must be {@code timeNanos}. */
    void dispatchNext(long timeNanos);

    /** Returns all node loops. The first one holds the boots and the global actions, which may affect any node. */
    List<NodeLoop> all();

    /** Returns a node's node loop for read-only access. */
    NodeLoop of(int node);

    /** Returns a node's node loop for a caller that may run the node or add events. */
    NodeLoop enter(int node);

    /** Returns the node loop that is running or ran last. */
    NodeLoop current();

    /** Schedules an action that may affect any node. */
    void scheduleGlobal(long atNanos, HostAction action);

    /** Notifies observers of an event that no node emitted. */
    void publish(int node, ProtocolEvent event);

    long fingerprint();

    List<Checkpoint> checkpoints();
}
