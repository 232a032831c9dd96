package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The locations ("places") of the replicas, as far as protocols may know them. Replicas in the same place are close to
 * each other, and each place ranks the other places by distance. Immutable.
 */
public final class Places {

    /** The layout in which all replicas are in one place. */
    public static final Places ONE = new Places(new int[0], new double[1][1]);

    private final int[] placeOf;
    private final int[][] nearestFirst;
    private final IntFunction<LocalReplicas> localReplicasByGroup;

    /** Built on first use, because most protocols never ask for it. Threads may race to build equal copies. */
    private @Nullable Membership membership;

    /** The replicas of each place, and the index of each replica within its place. */
    private static final class Membership {
        final int[][] members;
        final int[] rankOf;

        Membership(int[] placeOf, int places) {
            this.rankOf = new int[placeOf.length];
            int[] sizes = new int[places];
            for (int replica = 0; replica < placeOf.length; replica++) {
                rankOf[replica] = sizes[placeOf[replica]]++;
            }
            this.members = new int[places][];
            Arrays.setAll(members, place -> new int[sizes[place]]);
            for (int replica = 0; replica < placeOf.length; replica++) {
                members[placeOf[replica]][rankOf[replica]] = replica;
            }
        }
    }

    private Places(int[] placeOf, double[][] distances) {
        this.placeOf = placeOf;
        this.nearestFirst = new int[distances.length][];
        Arrays.setAll(nearestFirst, place -> byDistance(place, distances[place]));
        this.localReplicasByGroup = group -> LocalReplicas.NONE;
    }

    private Places(Places places, IntFunction<LocalReplicas> localReplicasByGroup) {
        this.placeOf = places.placeOf;
        this.nearestFirst = places.nearestFirst;
        this.localReplicasByGroup = localReplicasByGroup;
    }

    /**
     * Creates a layout from a placement and a distance matrix.
     *
     * @param placeOf the place of each replica, numbered from 0
     * @param distances the distances between places, in any unit; the diagonal is ignored, and a place is always
     *     nearest to itself
     * @throws IllegalArgumentException if the matrix is not square, or a replica's place is out of range
     */
    public static Places of(int[] placeOf, double[][] distances) {
        for (double[] row : distances) {
            if (row.length != distances.length) {
                throw new IllegalArgumentException(
                        "distances=" + row.length + " must equal the number of places, " + distances.length);
            }
        }
        for (int place : placeOf) {
            if (place < 0 || place >= distances.length) {
                throw new IllegalArgumentException(
                        "placeOf=" + place + " must be between 0 and " + (distances.length - 1));
            }
        }
        return new Places(placeOf.clone(), distances);
    }

    /** Returns a copy that also locates the clients of each group. That does not affect equality. */
    @Internal
    public Places withLocalReplicas(IntFunction<LocalReplicas> byGroup) {
        return new Places(this, byGroup);
    }

    /** Returns the layout that one group sees: a single place, and the local replicas of its own clients. */
    @Internal
    public Places ofGroup(int group) {
        return ONE.withLocalReplicas(only -> localReplicasByGroup.apply(group));
    }

    /** Returns the replicas that the clients of a single group should prefer. */
    @Internal
    public LocalReplicas localReplicas() {
        return localReplicasByGroup.apply(0);
    }

    /** Returns the number of places. */
    public int count() {
        return nearestFirst.length;
    }

    /** Returns the place of a replica. Requires {@code count() > 1}. */
    public int of(int replica) {
        return placeOf[replica];
    }

    /** Returns the index of a replica within its place, from 0. Requires {@code count() > 1}. */
    public int rankOf(int replica) {
        return membership().rankOf[replica];
    }

    /** Returns the number of replicas in a place. */
    public int size(int place) {
        return membership().members[place].length;
    }

    /** Returns the replica with the given index within a place. */
    public int member(int place, int rank) {
        return membership().members[place][rank];
    }

    /**
     * Returns the n-th nearest place to the given one. Ties go to the lower place number.
     *
     * @param distanceRank the rank n, from 0 (the place itself) to {@code count() - 1}
     */
    public int nearest(int place, int distanceRank) {
        return nearestFirst[place][distanceRank];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Places places
                && Arrays.equals(placeOf, places.placeOf)
                && Arrays.deepEquals(nearestFirst, places.nearestFirst);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(placeOf);
    }

    @Override
    public String toString() {
        return count() + (count() == 1 ? " place" : " places");
    }

    private Membership membership() {
        Membership built = membership;
        if (built == null) {
            built = new Membership(placeOf, count());
            membership = built;
        }
        return built;
    }

    private static int[] byDistance(int own, double[] distances) {
        List<Integer> others = IntStream.range(0, distances.length).boxed().toList();
        return others.stream()
                .sorted(Comparator.comparingDouble(place -> place == own ? Double.NEGATIVE_INFINITY : distances[place]))
                .mapToInt(place -> place)
                .toArray();
    }
}
