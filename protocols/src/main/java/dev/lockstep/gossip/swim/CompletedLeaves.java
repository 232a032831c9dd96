package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;

/** The {@code leaves-complete} check: eventually, every member that began to leave has departed or crashed. */
final class CompletedLeaves implements Agreement {
    private final BitSet leaving = new BitSet();
    private long attempts;

    @Override
    public Examined examined() {
        return Examined.of(attempts - leaving.cardinality(), "leave attempts")
                .awaiting(!leaving.isEmpty(), "a leave attempt");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (event instanceof MemberEvent.Leaving) {
            attempts++;
            leaving.set(node);
            return true;
        } else if (event instanceof SwimEvent.Departed || event instanceof NodeLifecycle.Crashed) {
            leaving.clear(node);
            return true;
        }
        return event instanceof SwimEvent.Joined;
    }

    @Override
    public boolean holds() {
        return leaving.isEmpty();
    }

    @Override
    public BitSet dissenters() {
        return (BitSet) leaving.clone();
    }

    @Override
    public String problem() {
        return "members " + leaving + " are still leaving";
    }
}
