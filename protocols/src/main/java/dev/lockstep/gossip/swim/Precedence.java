package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Who takes a member for dead or gone takes it back only when it comes alive in a higher incarnation (§4.2): old news and
 * suspicions that are still on their way do not bring it back.
 */
final class Precedence implements Invariant {

    /** For each node, by member, the incarnation in which it takes that one for dead or gone. */
    private final List<TreeMap<Integer, Integer>> absent = new ArrayList<>();

    private long updates;

    Precedence(Cluster cluster) {
        for (int node = 0; node < cluster.replicas(); node++) {
            absent.add(new TreeMap<>());
        }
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
        if (event instanceof NodeLifecycle.Crashed && node >= 0 && node < absent.size()) {
            absent.get(node).clear();
        } else if (event instanceof SwimEvent.BeliefChanged changed) {
            updates++;
            TreeMap<Integer, Integer> known = absent.get(node);
            if (!changed.now().isPresent()) {
                known.put(changed.member(), changed.incarnation());
                return;
            }
            Integer before = known.remove(changed.member());
            if (before != null && (changed.now() != Status.ALIVE || changed.incarnation() <= before)) {
                throw violation("node " + node + " marks member " + changed.member() + " as " + changed.now()
                                + " in incarnation " + changed.incarnation() + ", overriding " + changed.before()
                                + " in incarnation " + before)
                        .rule("stale-update")
                        .nodes(node, changed.member())
                        .term(changed.incarnation(), before);
            }
        }
    }
}
