package dev.lockstep.gossip;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The policy by which a node selects gossip peers.
 *
 * @param selection the distribution from which peers are sampled
 * @param exponent with {@code SPATIAL} and {@code RING}, the power-law exponent by which the selection probability
 *     falls with distance; in (0, 10]
 * @param viewSize with {@code PARTIAL}, the number of peers that a node knows; at least 1, and capped at the number of
 *     other members
 * @param graph restricts a node's peers to its neighbours, and requires {@code UNIFORM}; null allows all members
 */
public record Peers(
        Selection selection,
        double exponent,
        int viewSize,
        @Nullable OverlayGraph graph) {

    /** Uniform selection among all other members. */
    public static final Peers UNIFORM = new Peers(
            Selection.UNIFORM,
            // on a ring, total link traffic then grows with the logarithm of the distance (Demers et al. 1987, section
            // 3)
            2,
            // the size of HyParView's passive view
            30);

    private static final double LARGEST_EXPONENT = 10;

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    @Internal
    public Peers {
        if (!(exponent > 0 && exponent <= LARGEST_EXPONENT)) {
            throw new IllegalArgumentException("peers.exponent=" + exponent + " must be above 0 and at most 10");
        }
        if (graph != null && selection != Selection.UNIFORM) {
            throw new IllegalArgumentException("selection=" + selection + " must be UNIFORM with a graph");
        }
        if (viewSize < 1) {
            throw new IllegalArgumentException("peers.viewSize=" + viewSize + " must be at least 1");
        }
    }

    /** Creates a policy without a graph. */
    public Peers(Selection selection, double exponent, int viewSize) {
        this(selection, exponent, viewSize, null);
    }

    /** Returns uniform selection among a node's neighbours in a graph. */
    public static Peers of(OverlayGraph graph) {
        return new Peers(Selection.UNIFORM, UNIFORM.exponent, UNIFORM.viewSize, graph);
    }

    /** Returns the graph on this many replicas, or null if there is none. */
    @Internal
    public @Nullable Adjacency adjacency(int replicas) {
        return graph == null ? null : Adjacency.of(graph, replicas);
    }

    /** Returns the number of replicas that can be peers of a node. */
    @Internal
    public int candidates(int node, int replicas) {
        return graph == null ? replicas - 1 : Adjacency.of(graph, replicas).neighbours(node).length;
    }

    /** Rejects a replica's own graph, because the convergence checks and their bounds assume a single one. */
    @Internal
    public void validateOverride(Peers ofReplica) {
        if (!Objects.equals(graph, ofReplica.graph)) {
            throw new IllegalArgumentException("peers.graph must be the same on all nodes");
        }
    }

    /** Returns a copy with the given selection. */
    public Peers with(Selection newSelection) {
        return new Peers(newSelection, exponent, viewSize, graph);
    }

    /** Returns a random policy for exploration: usually this one, occasionally a partial view, a ring or a graph. */
    @Internal
    public Peers varied(int fanOut, KeyedDraw draw) {
        if (graph != null || !draw.rarely("peers")) {
            return this;
        }
        if (draw.isBroad() && draw.happens("graph", 0.5)) {
            return of(
                    draw.oneOf("graph shape", List.copyOf(OverlayGraph.presets().values())));
        }
        return new Peers(
                draw.oneOf("selection", List.of(Selection.PARTIAL, Selection.RING)),
                draw.oneOf("exponent", List.of(1.0, 2.0)),
                fanOut * draw.oneOf("view size", List.of(1, 3)));
    }

    /**
     * Validates this policy against the cluster. A fan-out or view size larger than the number of other members is
     * allowed and means all of them.
     *
     * @param fanOut the number of peers contacted at a time
     */
    public void validate(Cluster cluster, int fanOut) {
        Adjacency.validate("peers.graph", graph, cluster.replicas());
        if (selection == Selection.PARTIAL && fanOut > viewSize) {
            throw new IllegalArgumentException("fanOut=" + fanOut
                    + " must be at most the number of members that a node knows, peers.viewSize=" + viewSize);
        }
        if (selection == Selection.SPATIAL && cluster.places().count() == 1) {
            throw new IllegalArgumentException("peers.selection=SPATIAL must have a topology with at least two regions,"
                    + " because otherwise all peers are equally far; RING uses node ids as positions");
        }
    }

    /** The distribution from which peers are sampled. */
    public enum Selection {
        /** All other members are equally likely. */
        UNIFORM,
        /**
         * Peers are sampled uniformly from a partial view, a fixed random subset of the members that the node picks at
         * startup.
         */
        PARTIAL,
        /**
         * Nearby members are more likely. The other members are ranked by distance in the scenario's topology, and rank
         * i is selected with probability proportional to {@code i^-exponent}, averaged over all ranks at the same
         * distance (Demers et al. 1987, section 3.1). The node's own region comes first, followed by the other regions
         * in order of mean delay.
         */
        SPATIAL,
        /** Like {@link #SPATIAL}, but ignores the topology and places the nodes evenly on a ring in id order. */
        RING
    }
}
