package dev.lockstep.host;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import java.util.Optional;

/**
 * Divides the CPU costs of a node among its main thread and threads that transfer, relay and apply. The apply thread pays for
 * {@link dev.lockstep.node.CpuWork#APPLY}. Only costs move: callbacks still run one at a time, on the main thread.
 */
@Internal
@FunctionalInterface
public interface WorkerPlan {

    /** Returns the route of a message that the node sends or receives. */
    Route routeOf(Message message);

    /** The threads that a message passes. Messages on the same route stay in order. */
    @Internal
    enum Route {
        /** The main thread pays all costs. */
        MAIN,

        /** The transfer thread pays the costs per byte. */
        DATA,
        /** Like {@link #DATA}, but the relay thread pays all costs of sending. */
        RELAYED,
        /** Like {@link #DATA}, but the message is sent only after the apply thread has done all earlier work. */
        RESULT;

        public boolean isTransferred() {
            return this != MAIN;
        }
    }

    /** A protocol whose replicas may have worker threads. */
    @Internal
    interface Provider {

        /** Returns the plan under the given options of this protocol, or empty if a replica has one thread. */
        @Internal
        Optional<WorkerPlan> workers(Record options);

        /** Returns the type of message that stands for an acknowledgment of the transport. Sending it can be free. */
        @Internal
        Class<? extends Message> transportAcknowledgment();
    }
}
