package dev.lockstep.gossip;

import dev.lockstep.node.FileText;
import dev.lockstep.node.Internal;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A fixed, undirected graph of the replicas, which gossip only with their neighbours.
 *
 * @param shape the source of the edges
 * @param degree with {@code TREE}, the children of a node, at least 1; with {@code SMALL_WORLD}, the mean number of neighbours, even
 * @param rewiring with {@code SMALL_WORLD}, the probability that an edge leads to a random node
 * @param seed with {@code SMALL_WORLD}, the seed of the graph, which does not depend on the run's
 * @param edgeList with {@code EDGE_LIST}, the text of an edge list, an adjacency list or a Matrix Market file. A scenario file may
 *     name a file instead
 * @param format how to read an {@code edgeList} that is ambiguous; null detects it
 */
public record OverlayGraph(
        Shape shape,
        int degree,
        double rewiring,
        long seed,
        @FileText @Nullable String edgeList,
        @Nullable Format format) {

    /**
     * Validates the values. The edges are validated with the scenario, which has the number of nodes.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    @Internal
    public OverlayGraph {
        if (degree < 1) {
            throw new IllegalArgumentException("degree=" + degree + " must be at least 1");
        }
        if (shape == Shape.SMALL_WORLD && degree % 2 != 0) {
            throw new IllegalArgumentException("degree=" + degree + " must be even with shape=SMALL_WORLD");
        }
        if (!(rewiring >= 0 && rewiring <= 1)) {
            throw new IllegalArgumentException("rewiring=" + rewiring + " must be between 0 and 1");
        }
        if (format != null && shape != Shape.EDGE_LIST) {
            throw new IllegalArgumentException("format=" + format + " must be omitted with shape=" + shape);
        }
        if (edgeList != null) {
            if (shape != Shape.EDGE_LIST) {
                throw new IllegalArgumentException("shape=" + shape + " must be EDGE_LIST or omitted with an edgeList");
            }
            // The line break distinguishes it from a file name. Interning makes each node's lookup of the graph O(1).
            edgeList = (edgeList.endsWith("\n") ? edgeList : edgeList + "\n").intern();
        }
    }

    /** Returns a generated graph with degree 4, rewiring 0.1 and seed 1. */
    public static OverlayGraph of(Shape shape) {
        return of(shape, null);
    }

    private static OverlayGraph of(Shape shape, @Nullable String edgeList) {
        return new OverlayGraph(shape, 4, 0.1, 1, edgeList, null);
    }

    /** Returns the graph that the text of an edge list describes. */
    public static OverlayGraph ofEdgeList(String lines) {
        return of(Shape.EDGE_LIST, lines);
    }

    /** Returns a copy whose {@code edgeList} is read in the given format. */
    public OverlayGraph withFormat(Format newFormat) {
        return new OverlayGraph(shape, degree, rewiring, seed, edgeList, newFormat);
    }

    /** Returns the values of the fields that a document omits. */
    static OverlayGraph defaults() {
        return of(Shape.EDGE_LIST);
    }

    /** Lets a document write {@code GRID} for {@code {shape: GRID}}. */
    static SortedMap<String, OverlayGraph> presets() {
        SortedMap<String, OverlayGraph> presets = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Shape shape : Shape.values()) {
            if (shape != Shape.EDGE_LIST) {
                presets.put(shape.name(), of(shape));
            }
        }
        return presets;
    }

    /** The meaning of a line of {@code edgeList}. */
    public enum Format {
        /** A line is an edge: the columns that a header names as its ids, or else the first two. */
        EDGES,
        /** A node is followed by all its neighbours. */
        ADJACENCY_LIST
    }

    /** The source of a graph's edges. */
    public enum Shape {
        /** The lines of {@code edgeList}. */
        EDGE_LIST,
        /** A path in id order. */
        LINE,
        /** A cycle in id order. */
        RING,
        /** Rows of {@code ceil(sqrt(n))} nodes, without wrapping. The last row may be shorter. */
        GRID,
        /** A tree with root 0, filled level by level. */
        TREE,
        /** A ring lattice with randomly rewired edges (Watts and Strogatz 1998). */
        SMALL_WORLD
    }
}
