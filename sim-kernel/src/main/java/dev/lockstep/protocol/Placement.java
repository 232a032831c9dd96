package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The assignment of replicas to shared machines. It depends only on its parameters, and not on the seed of a run.
 *
 * <p>The replicas of a group are on distinct machines, and take the regions in turn; machine m is in region
 * {@code m mod regions}. Within a region, replica counts differ by at most one. Replica i is on machine i until every
 * machine of its region has one. After that the order is shuffled, so that a machine shares groups with many others.
 *
 * <p>A position within the groups can be pinned to some machines. The other positions then use the remaining machines,
 * and each replica goes to the permitted region in which its group has the fewest.
 */
@Internal
public final class Placement {

    private final int machines;
    private final int replicas;
    private final int groupSize;
    private final int regions;
    private final SortedMap<Integer, List<Integer>> pinned;

    /** Computed on first use, because most callers need only the counts. */
    private volatile @Nullable Tables tables;

    /**
     * Creates a placement with pinned positions.
     *
     * @param pinned the machines of each pinned position. Any two lists are equal or disjoint
     * @throws IllegalArgumentException if the replicas of a group cannot be on distinct machines
     */
    public Placement(int machines, int replicas, int groupSize, int regions, SortedMap<Integer, List<Integer>> pinned) {
        if (groupSize > machines) {
            throw new IllegalArgumentException("machines.count=" + machines + " must be at least " + groupSize
                    + ", the number of replicas in a group, because each needs a different machine");
        }
        this.machines = machines;
        this.replicas = replicas;
        this.groupSize = Math.max(1, groupSize);
        this.regions = Math.min(regions, machines);
        this.pinned = pinned;
        if (!pinned.isEmpty()) {
            requireRoom();
        }
    }

    private void requireRoom() {
        if (pinned.lastKey() >= groupSize) {
            throw new IllegalArgumentException("machines.placement." + pinned.lastKey()
                    + " must be a replica of a group, from 0 to " + (groupSize - 1));
        }
        int free = machines
                - pinned.values().stream().distinct().mapToInt(List::size).sum();
        if (free < groupSize - pinned.size()) {
            throw new IllegalArgumentException(
                    "machines.placement=" + pinned + " must leave a machine for each of the other "
                            + (groupSize - pinned.size()) + " replicas of a group, but leaves " + free);
        }
    }

    /** Returns the number of machines. */
    public int machines() {
        return machines;
    }

    /** Returns the number of replicas. */
    public int replicas() {
        return replicas;
    }

    /** Returns the machine of a replica. */
    public int machineOf(int replica) {
        return tables().machineOf[replica];
    }

    /** Returns the ids of the replicas on a machine, in ascending order. */
    public List<Integer> replicasOn(int machine) {
        return Arrays.stream(tables().replicasOn[machine]).boxed().toList();
    }

    /** Returns the number of replicas on the fullest machine. */
    public int mostReplicasPerMachine() {
        return Arrays.stream(tables().replicasOn)
                .mapToInt(ids -> ids.length)
                .max()
                .orElse(0);
    }

    private Tables tables() {
        Tables known = tables;
        if (known == null) {
            known = new Tables(pinned.isEmpty() ? assign() : assignPinned(), machines);
            tables = known;
        }
        return known;
    }

    private int[] assign() {
        List<Rotation> rotations = IntStream.range(0, regions)
                .mapToObj(region -> new Rotation(IntStream.iterate(region, m -> m < machines, m -> m + regions)
                        .toArray()))
                .toList();
        int[] lastGroupOn = new int[machines];
        Arrays.fill(lastGroupOn, -1);
        int[] machineOf = new int[replicas];
        int region = 0;
        for (int replica = 0; replica < replicas; replica++) {
            int group = replica / groupSize;
            int machine;
            do {
                machine = rotations.get(region).nextWithout(group, lastGroupOn);
                region = (region + 1) % regions;
            } while (machine < 0);
            lastGroupOn[machine] = group;
            machineOf[replica] = machine;
        }
        return machineOf;
    }

    private int[] assignPinned() {
        List<Integer> free =
                new ArrayList<>(IntStream.range(0, machines).boxed().toList());
        pinned.values().forEach(taken -> free.removeAll(new TreeSet<>(taken)));
        Map<List<Integer>, List<Rotation>> pools = new LinkedHashMap<>();
        // pinned positions choose first, so that the others can avoid their regions
        Map<Integer, List<Rotation>> poolOf = new LinkedHashMap<>();
        pinned.forEach((position, own) -> poolOf.put(position, pools.computeIfAbsent(own, this::byRegion)));
        List<Rotation> others = byRegion(free);
        IntStream.range(0, groupSize).forEach(position -> poolOf.putIfAbsent(position, others));
        int[] lastGroupOn = new int[machines];
        Arrays.fill(lastGroupOn, -1);
        int[] machineOf = new int[replicas];
        for (int group = 0; group < replicas / groupSize; group++) {
            int[] inRegion = new int[regions];
            for (Map.Entry<Integer, List<Rotation>> position : poolOf.entrySet()) {
                List<Rotation> pool = new ArrayList<>(position.getValue());
                pool.sort(Comparator.comparingInt((Rotation region) -> inRegion[region.order[0] % regions])
                        .thenComparingDouble(Rotation::replicasPerMachine));
                int machine = -1;
                for (int i = 0; machine < 0; i++) {
                    machine = pool.get(i).nextWithout(group, lastGroupOn);
                }
                inRegion[machine % regions]++;
                lastGroupOn[machine] = group;
                machineOf[group * groupSize + position.getKey()] = machine;
            }
        }
        return machineOf;
    }

    private List<Rotation> byRegion(List<Integer> pool) {
        return IntStream.range(0, regions)
                .mapToObj(region -> pool.stream()
                        .mapToInt(Integer::intValue)
                        .filter(machine -> machine % regions == region)
                        .toArray())
                .filter(ofRegion -> ofRegion.length > 0)
                .map(Rotation::new)
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Placement that
                && machines == that.machines
                && replicas == that.replicas
                && groupSize == that.groupSize
                && regions == that.regions
                && pinned.equals(that.pinned);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(Mix.key(machines, replicas, groupSize, regions, pinned.hashCode()));
    }

    @Override
    public String toString() {
        return replicas + " replicas on " + machines + " machines";
    }

    /** The assignment in both directions. */
    private static final class Tables {

        final int[] machineOf;
        final int[][] replicasOn;

        Tables(int[] machineOf, int machines) {
            this.machineOf = machineOf;
            int[] counts = new int[machines];
            for (int machine : machineOf) {
                counts[machine]++;
            }
            replicasOn = Arrays.stream(counts).mapToObj(int[]::new).toArray(int[][]::new);
            for (int replica = machineOf.length - 1; replica >= 0; replica--) {
                replicasOn[machineOf[replica]][--counts[machineOf[replica]]] = replica;
            }
        }
    }

    /** The machines of one region. Each is used once per pass, and the order is shuffled between passes. */
    private static final class Rotation {

        private final int[] order;
        private int position;
        private int passes;

        Rotation(int[] order) {
            this.order = order;
        }

        /** Returns the next machine that has no replica of the group, or -1 if all have one. */
        int nextWithout(int group, int[] lastGroupOn) {
            if (position == order.length) {
                shuffle();
            }
            for (int i = position; i < order.length; i++) {
                if (lastGroupOn[order[i]] != group) {
                    swap(position, i);
                    return order[position++];
                }
            }
            return -1;
        }

        double replicasPerMachine() {
            return passes + (double) position / order.length;
        }

        private void shuffle() {
            position = 0;
            passes++;
            for (int i = order.length - 1; i > 0; i--) {
                swap(i, (int) Draws.below(Mix.key(passes, i, order[i], 0, 0), i + 1));
            }
        }

        private void swap(int first, int second) {
            int machine = order[first];
            order[first] = order[second];
            order[second] = machine;
        }
    }
}
