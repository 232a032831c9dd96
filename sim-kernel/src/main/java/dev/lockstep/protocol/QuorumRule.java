package dev.lockstep.protocol;

import dev.lockstep.node.ProtocolEvent;

/**
 * Which replicas can form a quorum at the moment, where their number alone does not decide it. The progress check does not blame
 * a protocol for a stall during which no connected quorum satisfies the rule. Derive it from events, not from the nodes' code.
 */
public interface QuorumRule {

    /** Called with every event of the run, in order. */
    void follow(int node, ProtocolEvent event);

    /** Whether a replica counts towards a quorum that the other one leads. The two may be the same. */
    boolean counts(int member, int leader);

    /** Why enough connected replicas may still be no quorum, for reports. */
    String obstacle();
}
