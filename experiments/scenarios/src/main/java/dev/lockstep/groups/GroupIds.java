package dev.lockstep.groups;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Which node of a run belongs to which group, and under which number its group knows it. Replicas of a group lie together;
 * clients go around the groups. Within a group numbers are as in a cluster of its own.
 *
 * @param groups number of groups
 * @param all all nodes of the run
 * @param one the nodes of one group
 */
@Internal
public record GroupIds(int groups, Cluster all, Cluster one) {

    /**
     * Divides a cluster.
     *
     * @throws IllegalArgumentException if its nodes cannot be divided evenly
     */
    public static GroupIds of(int groups, Cluster all) {
        if (all.replicas() % groups != 0) {
            throw new IllegalArgumentException("nodes=" + all.replicas() + " must be a multiple of groups=" + groups);
        }
        if (all.clients() % groups != 0) {
            throw new IllegalArgumentException("clients=" + all.clients() + " must be a multiple of groups=" + groups);
        }
        return new GroupIds(groups, all, new Cluster(all.replicas() / groups, all.clients() / groups));
    }

    /** The nodes of a group, with its part of the initial records. */
    Cluster one(int group) {
        return one.withInitialRecords(all.initialRecords().ofGroup(group, groups));
    }

    /** The group of a node of the run. */
    public int groupOf(int node) {
        return all.isReplica(node) ? node / one.replicas() : (node - all.replicas()) % groups;
    }

    /** The group of an operation. Each group numbers its own, in steps of the number of groups. */
    int groupOfOperation(long operationId) {
        return Math.floorMod(operationId, groups);
    }

    /** The number of a node within its group; what is no node stays as it is. */
    public int within(int node) {
        if (node < 0) {
            return node;
        }
        return all.isReplica(node) ? node % one.replicas() : one.replicas() + (node - all.replicas()) / groups;
    }

    /** The node of the run that a group knows under this number; what is no node of the group is none of the run. */
    public int inRun(int group, int node) {
        if (node < 0) {
            return node;
        }
        if (node >= one.size()) {
            throw new IllegalArgumentException("node=" + node + " must be below " + one.size());
        }
        return one.isReplica(node)
                ? group * one.replicas() + node
                : all.replicas() + (node - one.replicas()) * groups + group;
    }

    /** One check that runs a separate instance for each group, created from the number of the group. */
    public Invariant perGroup(IntFunction<Invariant> check) {
        return groups == 1
                ? check.apply(0)
                : new GroupObservers.OfInvariant(
                        this, IntStream.range(0, groups).mapToObj(check).toList());
    }

    /** The check of each group in a check from {@link #perGroup}; any other check is its only part. */
    @Internal
    public static List<Invariant> partsOf(Invariant check) {
        return check instanceof GroupObservers.OfInvariant grouped ? grouped.parts : List.of(check);
    }
}
