package dev.lockstep.byzantine;

import dev.lockstep.node.Internal;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks the active Byzantine faults of each node in a run. If faults overlap, their behaviours are chained. */
public final class Compromises {

    private final Cluster cluster;
    private final State[] states;
    private @Nullable DeviationListener listener;

    /** Creates a tracker in which all nodes are correct. */
    public Compromises(Cluster cluster) {
        this.cluster = cluster;
        this.states = Stream.generate(State::new).limit(cluster.size()).toArray(State[]::new);
    }

    /** Activates a Byzantine fault on a node, starting with its next callback. */
    public void begin(int node, Misbehaviour misbehaviour) {
        List<Misbehaviour> more = new ArrayList<>(of(node));
        more.add(misbehaviour);
        states[node].active = List.copyOf(more);
    }

    /** Deactivates a Byzantine fault on a node. */
    public void end(int node, Misbehaviour misbehaviour) {
        List<Misbehaviour> fewer = new ArrayList<>(of(node));
        fewer.remove(misbehaviour);
        states[node].active = List.copyOf(fewer);
    }

    /** Sets the listener. Call this before the run begins. */
    @Internal
    public void listen(DeviationListener added) {
        listener = added;
    }

    @Nullable
    DeviationListener listener() {
        return listener;
    }

    /** Wraps a factory so that its nodes can be made Byzantine. */
    public NodeFactory over(NodeFactory correct) {
        return context -> new TwinNode(correct, new ByzantineNode(correct.create(context), cluster, this), this);
    }

    /** Returns whether a fault has changed anything that its node sent, received or stored. */
    @Internal
    public boolean hasDeviated(int node, Misbehaviour misbehaviour) {
        return states[node].hasDeviated(misbehaviour.key());
    }

    void markDeviated(int node, Misbehaviour misbehaviour) {
        states[node].markDeviated(misbehaviour.key());
    }

    /** Returns the active Byzantine faults of a node. */
    List<Misbehaviour> of(int node) {
        return states[node].active;
    }

    /** The state of one node. On real threads, the control thread writes it and the node's thread reads it. */
    private static final class State {

        private volatile List<Misbehaviour> active = List.of();

        /** The keys of the faults that changed something, or null if the node has always behaved correctly. */
        private @Nullable Set<Long> deviated;

        synchronized void markDeviated(long key) {
            if (deviated == null) {
                deviated = new TreeSet<>();
            }
            deviated.add(key);
        }

        synchronized boolean hasDeviated(long key) {
            return deviated != null && deviated.contains(key);
        }
    }
}
