package dev.lockstep.fault;

import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.ProtocolEvent;

/** What becomes of the faults of a plan, as told to observers. */
public sealed interface FaultEvent extends ProtocolEvent {

    /** Position of the fault in its plan. Those that triggers inject follow it, in the order in which they begin. */
    int index();

    /** The fault, with ids in place of roles where they are known. */
    Fault fault();

    /** The fault begins; told before it does anything. */
    record Began(int index, Fault fault) implements FaultEvent {}

    /**
     * A trigger fires; published before its faults begin.
     *
     * @param type of what matched
     * @param node the node that fired it
     * @param peer the other end of the message, or -1
     */
    record Fired(int index, Trigger fault, String type, int node, int peer) implements FaultEvent {

        /** What matched, as a clause: {@code node 0 sends Vote to node 2}. */
        public String cause() {
            String direction = fault.when() == TriggerPoint.SEND ? " to node " : " from node ";
            return "node " + node + " " + TriggerHandler.action(fault.when(), type)
                    + (peer < 0 ? "" : direction + peer);
        }
    }

    /** The fault is over; told when all that it did is undone. */
    record Ended(int index, Fault fault) implements FaultEvent {}

    /** The fault does not take place, because nobody plays a role that it is aimed at. */
    record Skipped(int index, Fault fault) implements FaultEvent {}
}
