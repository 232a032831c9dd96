package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;

/**
 * The {@code suspicions-end} check: eventually, every suspicion has ended in a refutation or a death. This complements
 * {@code views-converge}, which counts a suspect as present.
 */
final class NoSuspects implements Agreement {
    private final int[] suspects;
    private final BitSet members = new BitSet();
    private final BitSet suspecting = new BitSet();
    private long suspicions;

    NoSuspects(Cluster cluster) {
        suspects = new int[cluster.replicas()];
    }

    @Override
    public Examined examined() {
        return Examined.of(suspicions, "suspicions");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (node < 0 || node >= suspects.length) {
            return false;
        }
        if (event instanceof SwimEvent.BeliefChanged changed) {
            suspicions += changed.now() == Status.SUSPECT ? 1 : 0;
            suspects[node] += (changed.now() == Status.SUSPECT ? 1 : 0) - (changed.before() == Status.SUSPECT ? 1 : 0);
        } else if (event instanceof SwimEvent.Joined || event instanceof SwimEvent.Departed) {
            members.set(node, event instanceof SwimEvent.Joined);
        } else if (event instanceof NodeLifecycle.Crashed) {
            members.clear(node);
            suspects[node] = 0;
        } else {
            return false;
        }
        suspecting.set(node, members.get(node) && suspects[node] > 0);
        return !(event instanceof SwimEvent.BeliefChanged);
    }

    @Override
    public boolean holds() {
        return suspecting.isEmpty();
    }

    @Override
    public BitSet dissenters() {
        return (BitSet) suspecting.clone();
    }

    @Override
    public String problem() {
        return "members " + suspecting + " still suspect others";
    }
}
