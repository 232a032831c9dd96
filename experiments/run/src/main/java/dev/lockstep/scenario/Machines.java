package dev.lockstep.scenario;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.lockstep.data.Default;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Placement;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Machines whose cores, disk and NIC the replicas share. The replicas of one group are on distinct machines. Clients
 * are on none of them. On real threads, only the NIC is shared: the cores are real, and each replica has its own disk.
 *
 * @param count the number of machines, whose ids start at 0; at least the number of replicas in a group
 * @param cores the number of replicas that can run at the same time on one machine, from 1 to 4096
 * @param placement the machines that hold a replica of every group, by its id within the group; the other replicas use
 *     the remaining machines. Any two lists must be equal or disjoint. With {@code {2: [4, 5]}}, replica 2 is on
 *     machine 4 or 5. Null lets each replica use all machines
 */
public record Machines(
        int count, @Default("8") int cores, @Nullable SortedMap<Integer, List<Integer>> placement) {

    private static final int MAX_COUNT = 1_000_000;

    @Internal
    public static final int MAX_CORES = 4096;

    /** A scenario creates its cluster on every request, and equal placements must not repeat their computation. */
    private static final Interner<Placement> PLACEMENTS = Interners.newWeakInterner();

    /**
     * Validates the fields.
     *
     * @throws IllegalArgumentException if one is out of range
     */
    @Internal
    public Machines {
        if (count < 1 || count > MAX_COUNT) {
            throw new IllegalArgumentException("count=" + count + " must be between 1 and " + MAX_COUNT);
        }
        if (cores < 1 || cores > MAX_CORES) {
            throw new IllegalArgumentException("cores=" + cores + " must be between 1 and " + MAX_CORES);
        }
        placement = placement == null || placement.isEmpty() ? null : checked(placement, count);
    }

    /** Creates machines among which all replicas are spread evenly. */
    public Machines(int count, int cores) {
        this(count, cores, null);
    }

    /** Returns a copy in which the replica with this id in each group is on one of the given machines. */
    public Machines withReplicaOn(int replica, List<Integer> machines) {
        SortedMap<Integer, List<Integer>> changed = new TreeMap<>(pinned());
        changed.put(replica, machines);
        return new Machines(count, cores, changed);
    }

    private SortedMap<Integer, List<Integer>> pinned() {
        return placement == null ? Collections.emptySortedMap() : placement;
    }

    private static SortedMap<Integer, List<Integer>> checked(SortedMap<Integer, List<Integer>> written, int count) {
        SortedMap<Integer, List<Integer>> checked = new TreeMap<>();
        written.forEach((replica, machines) -> {
            String field = "placement." + replica + "=" + machines;
            SortedSet<Integer> ids = new TreeSet<>(machines);
            if (replica < 0 || ids.isEmpty() || ids.first() < 0 || ids.last() >= count) {
                throw new IllegalArgumentException(
                        field + " must give a replica of a group machines from 0 to " + (count - 1));
            }
            List<Integer> own = List.copyOf(ids);
            checked.put(replica, own);
            if (checked.values().stream().anyMatch(other -> !other.equals(own) && !Collections.disjoint(ids, other))) {
                throw new IllegalArgumentException(
                        field + " must share all or none of its machines with each other entry");
            }
            if (Collections.frequency(checked.values(), own) > own.size()) {
                throw new IllegalArgumentException(
                        field + " must have a machine for each replica that is placed there");
            }
        });
        return Collections.unmodifiableSortedMap(checked);
    }

    /** Assigns the replicas of all groups to these machines. */
    @Internal
    public Placement place(int replicas, int groups, Topology topology) {
        int regions = topology instanceof Topology.Regions named ? named.names().size() : 1;
        return PLACEMENTS.intern(new Placement(count, replicas, replicas / groups, regions, pinned()));
    }
}
