package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import java.util.List;

/**
 * Defines which replicas can currently form a quorum, for protocols in which counting them is not sufficient. The
 * progress check excuses a stall during which no connected quorum satisfies the rule. Derive the rule's state from
 * events, independently of the nodes' code.
 */
public interface QuorumRule {

    /** Called with every event of the run, in order. */
    void follow(int node, ProtocolEvent event);

    /**
     * Returns whether {@code member} counts towards a quorum led by {@code leader}. The two may be the same replica.
     */
    boolean counts(int member, int leader);

    /**
     * Returns whether the connected replicas, which include the leader, form a quorum. By default, at least
     * {@code quorum} of them must {@link #counts count}. Override this if the quorum size changes with the membership.
     */
    default boolean isQuorum(BitSet connected, int leader, int quorum) {
        return connected.stream().filter(member -> counts(member, leader)).count() >= quorum;
    }

    /** Returns a number of connected replicas below which {@link #isQuorum} is currently false for every leader. */
    @Internal
    default int fewestReplicas() {
        return 0;
    }

    /** Returns an explanation, for reports, of why enough connected replicas may still not form a quorum. */
    String obstacle();

    /**
     * Returns the events that suffice to decide {@link #isQuorum} for a replica that already leads; all events by default.
     * Availability metrics pass only these to their instance of the rule.
     */
    @Internal
    default List<Class<? extends ProtocolEvent>> membershipEvents() {
        return List.of(ProtocolEvent.class);
    }
}
