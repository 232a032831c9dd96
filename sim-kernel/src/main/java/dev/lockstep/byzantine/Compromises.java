package dev.lockstep.byzantine;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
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
    private final Behaviours behaviours;
    private final RoundSchedule schedule;
    private final State[] states;
    private @Nullable DeviationListener listener;

    /** Creates the tracker for a run with these behaviours, in which all nodes begin correct. */
    @Internal
    public Compromises(Cluster cluster, Behaviours behaviours, RoundSchedule schedule) {
        this.cluster = cluster;
        this.behaviours = behaviours;
        this.schedule = schedule;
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

    /** Returns the first active fault that gives a node a twin, or null. */
    @Nullable
    Misbehaviour twinsOf(int node) {
        for (Misbehaviour misbehaviour : of(node)) {
            if (misbehaviour.behaviour() instanceof TwinBehaviour) {
                return misbehaviour;
            }
        }
        return null;
    }

    /** Returns whether a node has a twin with the same behaviour and victims as the given fault. */
    boolean colludes(int node, Misbehaviour twins) {
        Misbehaviour other = node < 0 || node >= states.length ? null : twinsOf(node);
        return other != null
                && other.behaviour().equals(twins.behaviour())
                && other.victims().equals(twins.victims());
    }

    void sendAsTwin(NodeContext host, int twin, int to, Message message) {
        host.send(to, message);
        if (listener != null) {
            listener.sentByTwin(host.id(), twin, to, message);
        }
    }

    void reportVariants(int node, int to, Message original, List<Message> sent) {
        if (listener != null && to != node && !sent.equals(List.of(original))) {
            listener.altered(node, behaviours.equivocation(), to, original, sent);
        }
    }

    Cluster cluster() {
        return cluster;
    }

    Behaviours behaviours() {
        return behaviours;
    }

    /** Returns the partitions that twins follow, and that the network can enforce. */
    @Internal
    public RoundSchedule schedule() {
        return schedule;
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
