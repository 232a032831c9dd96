package dev.lockstep.gossip;

import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;

/**
 * Runs a replica and asserts after each callback that its messages, timers and state follow the protocol's rules. Gossip is so redundant that a cluster usually converges even if its nodes break them. The rules are local, so they hold under any fault, and an audit never changes a run that passes.
 *
 * @param <N> the type of the replica
 */
@Internal
public abstract class NodeAudit<N extends Node> implements NodeWrapper {
    /** The rules do not depend on the cluster size, but their cost does. */
    private static final int MAX_REPLICAS = 7;

    /** Audits cost about a quarter more CPU time, so a long run has them only for this many callbacks after each start. */
    private static final int MAX_CALLBACKS = 20_000;

    protected final N node;
    protected final Effects effects = new Effects();
    private int callbacks;

    protected NodeAudit(N node) {
        this.node = node;
    }

    /** Returns whether a replica is audited. An audit would distort the measured cost of a callback. */
    public static boolean appliesTo(Cluster cluster, NodeContext context) {
        return !context.hostServices().isMetered() && cluster.replicas() <= MAX_REPLICAS;
    }

    @Override
    public final Object wrapped() {
        return node;
    }

    @Override
    public final void start(NodeContext context) {
        effects.begin(context);
        node.start(effects);
        afterStart();
        end();
    }

    @Override
    public final void receive(NodeContext context, int from, Message message) {
        if (callbacks == MAX_CALLBACKS) {
            node.receive(context, from, message);
            return;
        }
        effects.begin(context);
        node.receive(effects, from, message);
        afterMessage(from, message);
        end();
    }

    @Override
    public final void timeout(NodeContext context, Timer timer) {
        if (callbacks == MAX_CALLBACKS) {
            node.timeout(context, timer);
            return;
        }
        effects.begin(context);
        effects.unset(timer);
        node.timeout(effects, timer);
        afterTimeout(timer);
        end();
    }

    private void end() {
        callbacks++;
        checkNot(effects.hasSent(effects.id(), Message.class), "a node never gossips with itself");
        afterCallback();
    }

    /** Asserts what a node does when it starts. */
    protected void afterStart() {}

    /** Asserts the reaction to a message. */
    protected abstract void afterMessage(int from, Message message);

    /** Asserts the reaction to a timer. */
    protected abstract void afterTimeout(Timer timer);

    /** Asserts what holds after every callback. Called last. */
    protected abstract void afterCallback();
}
