package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.Arrays;

/**
 * Who takes a member for dead or gone takes it back only when it comes alive in a higher incarnation (§4.2): old news and
 * suspicions that are still on their way do not bring it back.
 */
final class Precedence implements Invariant {

    private static final int PRESENT = -1;
    private static final int[] NEVER_ABSENT = {};

    /**
     * By member and then node, the incarnation in which the node takes the member for dead or gone. A member gets its row when
     * the first node does, and the news then reaches all others.
     */
    private final int[][] absent;

    private long updates;

    Precedence(Cluster cluster) {
        absent = new int[cluster.replicas()][];
        Arrays.fill(absent, NEVER_ABSENT);
    }

    @Override
    public String name() {
        return "precedence";
    }

    @Override
    public Examined examined() {
        return Examined.of(updates, "membership updates");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Crashed && node >= 0 && node < absent.length) {
            for (int[] row : absent) {
                if (row.length > 0) {
                    row[node] = PRESENT;
                }
            }
        } else if (event instanceof SwimEvent.BeliefChanged changed) {
            updates++;
            boolean isPresent = changed.now().isPresent();
            int before = replace(changed.member(), node, isPresent ? PRESENT : changed.incarnation());
            if (isPresent && before != PRESENT && (changed.now() != Status.ALIVE || changed.incarnation() <= before)) {
                throw violation("node " + node + " marks member " + changed.member() + " as " + changed.now()
                                + " in incarnation " + changed.incarnation() + ", overriding " + changed.before()
                                + " in incarnation " + before)
                        .rule("stale-update")
                        .nodes(node, changed.member())
                        .term(changed.incarnation(), before);
            }
        }
    }

    private int replace(int member, int node, int incarnation) {
        if (absent[member].length == 0) {
            if (incarnation == PRESENT) {
                return PRESENT;
            }
            absent[member] = new int[absent.length];
            Arrays.fill(absent[member], PRESENT);
        }
        int before = absent[member][node];
        absent[member][node] = incarnation;
        return before;
    }
}
