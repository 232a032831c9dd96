package dev.lockstep.debug;

import dev.lockstep.node.Message;
import java.util.List;
import java.util.SortedMap;

/**
 * A snapshot of a run between two events.
 *
 * @param event the number of the last dispatched event; 0 before the first
 * @param timeNanos the virtual time
 * @param nodes all nodes, indexed by id
 * @param underWay the messages in flight, ordered by arrival time
 */
public record RunState(long event, long timeNanos, List<NodeState> nodes, List<OnItsWay> underWay) {

    /**
     * The state of one node.
     *
     * @param name the display name, such as {@code node 0} or {@code client 3}
     * @param isUp whether the node is running
     * @param roles the node's current roles
     * @param timers the expiry time of each armed timer in nanoseconds, by timer name
     */
    public record NodeState(int node, String name, boolean isUp, List<String> roles, SortedMap<String, Long> timers) {

        public NodeState {
            roles = List.copyOf(roles);
        }
    }

    /** A message in flight: sent, but not yet delivered. */
    public record OnItsWay(int from, int to, long sentNanos, long arrivesNanos, Message message) {}

    public RunState {
        nodes = List.copyOf(nodes);
        underWay = List.copyOf(underWay);
    }
}
