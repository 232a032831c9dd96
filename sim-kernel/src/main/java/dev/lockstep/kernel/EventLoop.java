package dev.lockstep.kernel;

import dev.lockstep.host.HostAction;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/** The pending events of a simulation in their total order: one {@link Partition}, or the merge of several. */
interface EventLoop {
    /** The time of the next event, or {@link Long#MAX_VALUE} if there is none. */
    long nextNanos();

    /** Takes the next event, whose time this is, and acts on it. */
    void dispatchNext(long timeNanos);

    /** All partitions. The first one has the boots, and the actions that may touch any node. */
    List<Partition> all();

    /** The partition of a node, for reading. */
    Partition of(int node);

    /** The partition of a node, for a caller that may make the node run or add events. */
    Partition enter(int node);

    /** The partition that runs now, or ran last. */
    Partition current();

    /** Schedules an action that may touch any node. */
    void scheduleGlobal(long atNanos, HostAction action);

    /** Notifies observers of an event that no node emitted. */
    void publish(int node, ProtocolEvent event);

    long fingerprint();

    List<Checkpoint> checkpoints();
}
