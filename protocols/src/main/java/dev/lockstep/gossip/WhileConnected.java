package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** An agreement that is required only while the overlay graph connects the live nodes. */
@Internal
public final class WhileConnected implements Agreement {
    private final Agreement agreement;
    private final Adjacency graph;
    private final BitSet down = new BitSet();

    private WhileConnected(Agreement agreement, Adjacency graph) {
        this.agreement = agreement;
        this.graph = graph;
    }

    /** Returns the check of an agreement among nodes that gossip over a graph, or with any node if it is null. */
    public static Invariant converges(
            String name, Agreement agreement, @Nullable Adjacency graph, Synchrony synchrony, Duration bound) {
        if (graph == null) {
            return new ConvergesWithin(name, agreement, synchrony, bound);
        }
        return graph.isConnected()
                ? new ConvergesWithin(name, new WhileConnected(agreement, graph), synchrony, bound)
                : Invariant.notApplicable(name, "the overlay graph is disconnected");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Started || event instanceof NodeLifecycle.Crashed) {
            down.set(node, event instanceof NodeLifecycle.Crashed);
        }
        return agreement.observe(node, event);
    }

    @Override
    public boolean holds() {
        return agreement.holds();
    }

    @Override
    public boolean isPossible() {
        return graph.isConnectedWithout(down);
    }

    @Override
    public String obstacle() {
        return "the nodes that are down disconnect the overlay graph";
    }

    @Override
    public @Nullable Examined examined() {
        return agreement.examined();
    }

    @Override
    public String problem() {
        return agreement.problem();
    }

    @Override
    public BitSet dissenters() {
        return agreement.dissenters();
    }
}
