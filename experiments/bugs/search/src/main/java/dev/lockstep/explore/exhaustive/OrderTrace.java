package dev.lockstep.explore.exhaustive;

import dev.lockstep.explore.exhaustive.DeliveryOrder.Send;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Mix;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the order in which nodes handle the first messages and timers of a run, and a hash of the global state after
 * each. Nodes are deterministic, so two states are equal if each node has handled the same sequence and has the same
 * messages in flight to it.
 */
public final class OrderTrace implements DispatchListener {

    private final Cluster cluster;
    private final int depth;
    private final long[] histories;
    private final List<Handled> handled = new ArrayList<>();
    private final List<Arrival> arrivals = new ArrayList<>();
    /** The messages in flight, in order of arrival. */
    private final List<InFlight> inFlight = new ArrayList<>();

    /** The number of inter-replica messages and replica timers handled so far. */
    private int counted;

    private long lastNanos;
    private int lastNode = -1;
    private boolean isFull;

    /**
     * A message or timer that a replica has handled.
     *
     * @param state a hash of the global state afterwards
     */
    public record Handled(long timeNanos, int node, long state) {}

    /** A message between replicas, with its arrival time. */
    public record Arrival(Send message, long arrivesNanos) {}

    private record InFlight(long arrivesNanos, long cause, int from, int to, long hash) {}

    /**
     * Creates a trace for one run.
     *
     * @param depth the number of inter-replica messages and replica timers to record. Client messages do not count,
     *     because clients searching for a leader would use up the depth
     */
    public OrderTrace(long seed, Cluster cluster, int depth) {
        this.cluster = cluster;
        this.depth = depth;
        this.histories = new long[cluster.size()];
        this.histories[0] = Mix.mix64(seed);
    }

    /** Returns whether the trace has reached its depth. */
    public boolean isFull() {
        return isFull;
    }

    /** Returns the handled messages and timers in order. */
    public List<Handled> handled() {
        recordPrevious();
        return handled;
    }

    /** Returns the inter-replica messages sent so far, in the order of sending. */
    public List<Arrival> arrivals() {
        return arrivals;
    }

    @Override
    public void dispatched(Dispatch dispatch) {
        int node = dispatch.node();
        if (isFull || node < 0) {
            return;
        }
        recordPrevious();
        if (counted == depth) {
            isFull = true;
            return;
        }
        if (dispatch.kind() == Dispatch.Kind.MESSAGE) {
            arrived(dispatch);
        }
        histories[node] =
                Mix.chain(Mix.mix(histories[node], dispatch.kind().ordinal()), dispatch.from(), dispatch.contentHash());
        if (dispatch.kind() != Dispatch.Kind.START && cluster.isReplica(node)) {
            lastNode = node;
            lastNanos = dispatch.timeNanos();
            counted += isAmongReplicas(dispatch.from(), node) || dispatch.kind() == Dispatch.Kind.TIMER ? 1 : 0;
        }
    }

    @Override
    public void sent(long sentNanos, long arrivesNanos, int from, int to, Message message, long cause) {
        if (isFull) {
            return;
        }
        int index = inFlight.size();
        while (index > 0 && inFlight.get(index - 1).arrivesNanos > arrivesNanos) {
            index--;
        }
        inFlight.add(index, new InFlight(arrivesNanos, cause, from, to, message.contentHash()));
        if (isAmongReplicas(from, to)) {
            arrivals.add(new Arrival(new Send(sentNanos, from, to), arrivesNanos));
        }
    }

    private boolean isAmongReplicas(int from, int to) {
        return from != to && cluster.isReplica(from) && cluster.isReplica(to);
    }

    /** Records the previous event. Its outgoing messages are known only once the next event begins. */
    private void recordPrevious() {
        if (lastNode >= 0) {
            handled.add(new Handled(lastNanos, lastNode, state()));
            lastNode = -1;
        }
    }

    private long state() {
        long[] nodes = histories.clone();
        for (InFlight message : inFlight) {
            nodes[message.to] = Mix.chain(nodes[message.to], message.from, message.hash);
        }
        ContentHash all = ContentHash.of("state");
        for (long node : nodes) {
            all = all.add(node);
        }
        return all.value();
    }

    /** Removes a message from those in flight. Equal messages are interchangeable. */
    private void arrived(Dispatch dispatch) {
        for (int i = 0; i < inFlight.size(); i++) {
            InFlight message = inFlight.get(i);
            if (message.to == dispatch.node()
                    && message.from == dispatch.from()
                    && message.cause == dispatch.cause()
                    && message.hash == dispatch.contentHash()) {
                inFlight.remove(i);
                return;
            }
        }
    }
}
