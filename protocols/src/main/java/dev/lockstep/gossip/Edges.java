package dev.lockstep.gossip;

import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates or collects the edges of an {@link OverlayGraph}. Direction, order, duplicates and self-loops have no effect. */
final class Edges {
    private final int nodes;
    private final List<TreeSet<Integer>> neighbours;

    private Edges(int nodes) {
        this.nodes = nodes;
        this.neighbours = Stream.generate(TreeSet<Integer>::new).limit(nodes).toList();
    }

    /** Returns the neighbours of each node, in ascending order. The file is null if the graph has no edge list. */
    static int[][] of(OverlayGraph graph, @Nullable GraphFile file, int nodes) {
        Edges edges = new Edges(nodes);
        switch (graph.shape()) {
            case EDGE_LIST -> edges.read(file);
            case LINE -> edges.tree(1);
            case RING -> edges.lattice(1);
            case GRID -> edges.grid();
            case TREE -> edges.tree(graph.degree());
            case SMALL_WORLD -> edges.smallWorld(graph);
        }
        return edges.neighbours.stream()
                .map(ids -> ids.stream().mapToInt(Integer::intValue).toArray())
                .toArray(int[][]::new);
    }

    /** Adds an edge, and returns whether it is new. */
    private boolean link(int one, int other) {
        return one != other
                && neighbours.get(one).add(other)
                && neighbours.get(other).add(one);
    }

    private void read(@Nullable GraphFile file) {
        if (file == null) {
            throw new IllegalArgumentException("edgeList is missing: a graph must have an edgeList or another shape");
        }
        file.forEachEdge(this::link);
    }

    private void tree(int children) {
        for (int node = 1; node < nodes; node++) {
            link(node, (node - 1) / children);
        }
    }

    private void lattice(int reach) {
        for (int node = 0; node < nodes; node++) {
            for (int step = 1; step <= reach; step++) {
                link(node, (node + step) % nodes);
            }
        }
    }

    private void grid() {
        int width = (int) Math.ceil(StrictMath.sqrt(nodes));
        for (int node = 1; node < nodes; node++) {
            if (node % width > 0) {
                link(node, node - 1);
            }
            if (node >= width) {
                link(node, node - width);
            }
        }
    }

    private void smallWorld(OverlayGraph graph) {
        int reach = Math.min(graph.degree(), nodes) / 2;
        lattice(reach);
        for (int step = 1; step <= reach; step++) {
            for (int node = 0; node < nodes; node++) {
                long bits = Mix.key(graph.seed(), node, step, 0, 0);
                if (Draws.happens(bits, graph.rewiring())
                        && neighbours.get(node).size() < nodes - 1) {
                    rewire(node, (node + step) % nodes, bits);
                }
            }
        }
    }

    private void rewire(int node, int former, long bits) {
        int attempt = 0;
        while (!link(node, (int) Draws.below(Mix.key(bits, attempt, 0, 0, 0), nodes))) {
            attempt++;
        }
        neighbours.get(node).remove(former);
        neighbours.get(former).remove(node);
    }
}
