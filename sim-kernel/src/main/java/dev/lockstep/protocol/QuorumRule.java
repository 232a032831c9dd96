package dev.lockstep.protocol;

import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;

/**
 * Which replicas can form a quorum at the moment, where their number alone does not decide it. The progress check does not blame
 * a protocol for a stall during which no connected quorum satisfies the rule. Derive it from events, not from the nodes' code.
 */
public interface QuorumRule {

    /** Called with every event of the run, in order. */
    void follow(int node, ProtocolEvent event);

    /** Whether a replica counts towards a quorum that the other one leads. The two may be the same. */
    boolean counts(int member, int leader);

    /**
     * Whether these connected replicas, the leader among them, are a quorum. By default, {@code quorum} of them must {@link #counts
     * count}. A protocol whose quorum size changes with its members overrides this.
     */
    default boolean isQuorum(BitSet connected, int leader, int quorum) {
        return connected.stream().filter(member -> counts(member, leader)).count() >= quorum;
    }

    /** Why enough connected replicas may still be no quorum, for reports. */
    String obstacle();
}
