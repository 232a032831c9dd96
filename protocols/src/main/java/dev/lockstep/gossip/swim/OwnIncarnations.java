package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;

/** Nobody believes in an incarnation that the member itself has not taken (§4.2). */
final class OwnIncarnations implements Invariant {

    /** The highest incarnation that each member has taken, in all its lives. */
    private final int[] taken;

    private long updates;

    OwnIncarnations(Cluster cluster) {
        taken = new int[cluster.replicas()];
    }

    @Override
    public String name() {
        return "own-incarnation";
    }

    @Override
    public Examined examined() {
        return Examined.of(updates, "membership updates");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof SwimEvent.Refuted refuted) {
            taken[node] = Math.max(taken[node], refuted.incarnation());
        } else if (event instanceof SwimEvent.Joining joining) {
            taken[node] = Math.max(taken[node], joining.incarnation());
        } else if (event instanceof SwimEvent.BeliefChanged changed) {
            updates++;
            if (changed.incarnation() > taken[changed.member()]) {
                throw violation("node " + node + " has recorded incarnation " + changed.incarnation() + " of member "
                                + changed.member() + ", whose highest incarnation is " + taken[changed.member()])
                        .rule("unknown-incarnation")
                        .nodes(node, changed.member())
                        .term(changed.incarnation(), taken[changed.member()]);
            }
        }
    }
}
