package dev.lockstep.gossip;

import dev.lockstep.gossip.Peers.Selection;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Purpose;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Places;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;

/** Peer selection, using one random number per contact. A node stores a member list only if it uses a partial view. */
public final class PeerChoice {

    private static final int[] NO_VIEW = {};

    private PeerChoice() {}

    /**
     * Returns the empty view of a node that has not started. The array is shared because a run can have a million
     * nodes.
     */
    public static int[] noView() {
        return NO_VIEW;
    }

    /**
     * Returns the view that a node creates at startup and passes to the other methods: a random sample of members with
     * {@code PARTIAL}, its neighbours with a graph, otherwise an empty array.
     */
    public static int[] view(NodeContext context, Purpose purpose, Peers peers, Cluster cluster) {
        Adjacency graph = peers.adjacency(cluster.replicas());
        if (graph != null) {
            return graph.neighbours(context.id());
        }
        return peers.selection() == Selection.PARTIAL
                ? uniform(context, purpose, cluster.replicas(), Math.min(peers.viewSize(), cluster.replicas() - 1))
                : NO_VIEW;
    }

    /** Selects one random peer. The node must have one, which an isolated node of a graph does not. */
    public static int one(NodeContext context, Purpose purpose, Peers peers, Cluster cluster, int[] view) {
        long bits = context.draw(purpose);
        return switch (selectionOf(peers)) {
            case UNIFORM -> other(context.id(), (int) Draws.below(bits, cluster.replicas() - 1L));
            case PARTIAL -> view[(int) Draws.below(bits, view.length)];
            case SPATIAL, RING -> byDistance(context.id(), peers, cluster, bits);
        };
    }

    /**
     * Selects random peers. They are distinct, except that distance-based selection samples with replacement.
     *
     * @param requested the number of peers; fewer are returned if the node knows fewer
     */
    public static int[] some(
            NodeContext context, Purpose purpose, Peers peers, Cluster cluster, int[] view, int requested) {
        int count = Math.min(requested, selectionOf(peers) == Selection.PARTIAL ? view.length : cluster.replicas() - 1);
        switch (selectionOf(peers)) {
            case UNIFORM -> {
                return uniform(context, purpose, cluster.replicas(), count);
            }
            case PARTIAL -> {
                int[] positions = sample(context, purpose, view.length, count);
                for (int i = 0; i < count; i++) {
                    positions[i] = view[positions[i]];
                }
                return positions;
            }
            default -> {
                int[] chosen = new int[count];
                for (int i = 0; i < count; i++) {
                    chosen[i] = byDistance(context.id(), peers, cluster, context.draw(purpose));
                }
                return chosen;
            }
        }
    }

    /** The neighbours in a graph are a partial view. */
    private static Selection selectionOf(Peers peers) {
        return peers.graph() == null ? peers.selection() : Selection.PARTIAL;
    }

    private static int[] uniform(NodeContext context, Purpose purpose, int members, int count) {
        int[] chosen = sample(context, purpose, members - 1, count);
        for (int i = 0; i < count; i++) {
            chosen[i] = other(context.id(), chosen[i]);
        }
        return chosen;
    }

    /**
     * Returns {@code count} distinct integers below {@code range}, using Floyd's algorithm: the range grows by one at
     * each step, and a duplicate is replaced by the largest value of the current range.
     */
    private static int[] sample(NodeContext context, Purpose purpose, int range, int count) {
        int[] chosen = new int[count];
        for (int i = 0; i < count; i++) {
            int last = range - count + i;
            int number = (int) Draws.below(context.draw(purpose), last + 1L);
            chosen[i] = contains(chosen, i, number) ? last : number;
        }
        return chosen;
    }

    /**
     * Samples a rank from the density {@code x^-a} on [1, members), then picks uniformly among the members at the
     * distance of that rank. A member at a distance that encloses Q members is thus selected with probability roughly
     * proportional to {@code Q^-a}.
     */
    private static int byDistance(int self, Peers peers, Cluster cluster, long bits) {
        int members = cluster.replicas();
        int rank = rank(Draws.unit(bits), members, peers.exponent());
        // remix the same random bits to choose among equidistant members
        long tieBreakBits = Mix.mix64(bits);
        return peers.selection() == Selection.RING
                ? onRing(self, members, rank, tieBreakBits)
                : inPlaces(self, cluster.places(), rank, tieBreakBits);
    }

    /** Maps a uniform value in [0, 1) to a rank from 1 to {@code members - 1} by inverse transform sampling. */
    static int rank(double unit, int members, double exponent) {
        double x;
        if (exponent == 1) {
            x = StrictMath.pow(members, unit);
        } else {
            double far = StrictMath.pow(members, 1 - exponent);
            x = StrictMath.pow(1 - unit * (1 - far), 1 / (1 - exponent));
        }
        return Math.min(members - 1, (int) x);
    }

    /**
     * Returns a member at the ring distance of this rank. Each distance has one member on either side, except for the
     * single opposite member of an even-sized ring.
     */
    private static int onRing(int self, int members, int rank, long tieBreakBits) {
        int distance = (rank + 1) / 2;
        int step = (tieBreakBits & 1) == 0 ? distance : members - distance;
        return (int) (((long) self + step) % members);
    }

    /**
     * Returns a random member of the place that contains this rank. Ranks start at 1 and follow the places in order of
     * distance.
     */
    private static int inPlaces(int self, Places places, int rank, long tieBreakBits) {
        int own = places.of(self);
        int others = places.size(own) - 1;
        if (rank <= others) {
            int chosen = (int) Draws.below(tieBreakBits, others);
            return places.member(own, chosen >= places.rankOf(self) ? chosen + 1 : chosen);
        }
        int steps = 1;
        int passed = others + places.size(places.nearest(own, steps));
        while (rank > passed) {
            steps++;
            passed += places.size(places.nearest(own, steps));
        }
        int place = places.nearest(own, steps);
        return places.member(place, (int) Draws.below(tieBreakBits, places.size(place)));
    }

    /** Maps an index among the other members to a node id, skipping {@code self}. */
    private static int other(int self, int rank) {
        return rank >= self ? rank + 1 : rank;
    }

    private static boolean contains(int[] chosen, int count, int number) {
        for (int i = 0; i < count; i++) {
            if (chosen[i] == number) {
                return true;
            }
        }
        return false;
    }
}
