package dev.lockstep.fault;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.HealTimer;
import java.util.function.IntFunction;

/** A lifecycle event of a fault, published to observers. */
public sealed interface FaultEvent extends ProtocolEvent {

    /**
     * Returns the index of the fault in its plan. Faults injected by triggers are numbered after the plan, in the order
     * in which they begin.
     */
    int index();

    /** Returns the fault, with roles resolved to ids where known. */
    Fault fault();

    /** The fault begins. Published before the fault takes effect. */
    record Began(int index, Fault fault) implements FaultEvent {}

    /**
     * A trigger fires. Published before its faults begin.
     *
     * @param type the type that matched
     * @param node the node that fired the trigger
     * @param peer the other endpoint of the message, or the peer of an event if a fault targets it; otherwise -1
     */
    record Fired(int index, Trigger fault, String type, int node, int peer) implements FaultEvent {

        /** Describes the match as a clause, such as {@code node 0 sends Vote to node 2}. */
        public String cause() {
            return cause(id -> "node " + id);
        }

        /** Describes the match with the given names for node ids. */
        @Internal
        public String cause(IntFunction<String> names) {
            String direction = switch (fault.when()) {
                case SEND -> " to ";
                case EMIT -> " after a message from ";
                default -> " from ";
            };
            return names.apply(node) + " " + TriggerHandler.action(fault.when(), type)
                    + (peer < 0 ? "" : direction + names.apply(peer));
        }
    }

    /** The fault has ended. Published after its effects are undone. */
    record Ended(int index, Fault fault) implements FaultEvent, HealTimer.FaultEnd {
        @Internal
        @Override
        public boolean isHeal() {
            return FaultType.of(fault).scope() != FaultType.Scope.PLAN;
        }
    }

    /** The fault is skipped because no node holds a role that it targets. */
    record Skipped(int index, Fault fault) implements FaultEvent {}
}
