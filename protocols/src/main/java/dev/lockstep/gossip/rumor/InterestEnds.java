package dev.lockstep.gossip.rumor;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.gossip.Adjacency;
import dev.lockstep.gossip.Delivery;
import dev.lockstep.gossip.Taken;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that rumors die out: once no rumor has been injected and no node has crashed or restarted for the bound, no
 * node sends rumors.
 */
final class InterestEnds implements Invariant {

    private final long boundNanos;
    private final BitSet up = new BitSet();
    private final Cluster cluster;
    private final @Nullable Adjacency graph;
    private long lastDisturbanceNanos;
    private long quietPeriods;
    private boolean hasRumor;
    private boolean hasEndedQuietly;

    /** The number of rumors that each replica spreads. */
    private final int[] hot;

    private final BitSet infective = new BitSet();

    /** Whether a connection limit may reject all contacts of a node, which then keeps its rumors without sending them. */
    private final boolean mayStarve;

    InterestEnds(RumorOptions options, Cluster cluster, Synchrony synchrony, Duration bound) {
        hot = new int[cluster.replicas()];
        mayStarve = options.connectionLimit() > 0;
        this.cluster = cluster;
        graph = options.peers().adjacency(cluster.replicas());
        lastDisturbanceNanos = synchrony.since().toNanos();
        boundNanos = bound.toNanos();
    }

    @Override
    public String name() {
        return "interest-ends";
    }

    @Override
    public Examined examined() {
        if (!hasRumor) {
            return Examined.of(0, "rumors");
        }
        if (up.cardinality() < 2) {
            return quietPeriods > 0
                    ? Examined.of(quietPeriods, "quiet periods")
                    : Examined.nothing("fewer than two nodes were up");
        }
        boolean isSpreading = !infective.isEmpty() && !hasEndedQuietly;
        return Examined.of(quietPeriods + (isSpreading ? 0 : 1), "quiet periods")
                .awaiting(isSpreading, "hot rumors");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        countHotRumors(node, event);
        if (event instanceof Taken || event instanceof NodeLifecycle) {
            endQuietPeriod(timeNanos);
            lastDisturbanceNanos = Math.max(lastDisturbanceNanos, timeNanos);
            if (cluster.isReplica(node)
                    && (event instanceof NodeLifecycle.Started || event instanceof NodeLifecycle.Crashed)) {
                up.set(node, event instanceof NodeLifecycle.Started);
            }
        } else if (event instanceof RumorEvent.Told && isDue(timeNanos) && hasLivePeer(node)) {
            throw stillSpreading(node);
        }
    }

    @Override
    public void finish(long endNanos) {
        int spreading = infective.stream().filter(this::hasLivePeer).findFirst().orElse(-1);
        if (spreading >= 0 && !mayStarve && isDue(endNanos)) {
            throw stillSpreading(spreading);
        }
        hasEndedQuietly = isDue(endNanos);
    }

    /** Overridden to declare that a run may end early: {@link #examined} reports the hot rumors. */
    @Override
    public List<Undecided> undecided() {
        return List.of();
    }

    private void countHotRumors(int node, ProtocolEvent event) {
        if (event instanceof Delivery) {
            hasRumor = true;
            hot[node]++;
            infective.set(node);
        } else if (event instanceof RumorEvent.InterestLost) {
            hot[node]--;
            infective.set(node, hot[node] > 0);
        } else if (event instanceof NodeLifecycle.Crashed && cluster.isReplica(node)) {
            hot[node] = 0;
            infective.clear(node);
        } else if (event instanceof RumorEvent.Told sent && sent.rumors() > hot[node]) {
            throw violation("node " + node + " spreads a rumor in which it has lost interest")
                    .rule("still-spreading")
                    .nodes(node);
        }
    }

    private InvariantViolation stillSpreading(int node) {
        return violation("node " + node + " still spreads rumors " + boundNanos / NANOS_PER_SECOND
                        + " s after the last new one, at " + lastDisturbanceNanos / NANOS_PER_SECOND + " s")
                .rule("still-spreading")
                .nodes(node);
    }

    private void endQuietPeriod(long timeNanos) {
        quietPeriods += hasRumor && isDue(timeNanos) ? 1 : 0;
    }

    /**
     * Returns whether all rumors should have died out. A sole survivor is exempt: it gets no feedback, so it never
     * learns that a rumor is old.
     */
    private boolean isDue(long timeNanos) {
        return timeNanos - lastDisturbanceNanos > boundNanos && up.cardinality() > 1;
    }

    /** A node whose neighbours are all down is exempt, like a sole survivor. */
    private boolean hasLivePeer(int node) {
        return graph == null || Arrays.stream(graph.neighbours(node)).anyMatch(up::get);
    }
}
