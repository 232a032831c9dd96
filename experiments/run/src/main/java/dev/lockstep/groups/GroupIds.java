package dev.lockstep.groups;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Roles;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Maps between the global node ids of a run and the local ids within each group. Each group has a contiguous range of
 * replicas; clients are assigned round-robin. Local ids are numbered as in a standalone cluster.
 *
 * @param groups the number of groups
 * @param all the cluster of the whole run
 * @param one the cluster of a single group
 */
@Internal
public record GroupIds(int groups, Cluster all, Cluster one) {

    /**
     * Divides a cluster into groups of equal size.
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
        return new GroupIds(
                groups, all, new Cluster(all.replicas() / groups, all.clients() / groups).withKinds(all.kinds()));
    }

    /**
     * Returns the global id of a group's leader in constant time, or -1 if the group or the protocol has none.
     *
     * @param roles the roles that the deployment created, with or without groups
     */
    public static int leaderOf(Roles roles, int group) {
        String role = roles.leaderRole();
        if (role == null) {
            return -1;
        }
        return roles instanceof RolesPerGroup grouped ? grouped.nodeIn(role, group) : roles.nodeIn(role);
    }

    /** Returns the cluster of a group, with its partition of the initial records. */
    Cluster one(int group) {
        return one.withInitialRecords(all.initialRecords().ofGroup(group, groups))
                .withPlaces(all.places().ofGroup(group));
    }

    /** Returns the group of a global node id. */
    public int groupOf(int node) {
        return all.isReplica(node) ? node / one.replicas() : (node - all.replicas()) % groups;
    }

    /** Returns the group of an operation. Each group allocates operation ids with a stride of the number of groups. */
    int groupOfOperation(long operationId) {
        return Math.floorMod(operationId, groups);
    }

    /** Converts a global node id to a local one. Negative ids, which denote no node, are unchanged. */
    public int within(int node) {
        if (node < 0) {
            return node;
        }
        return all.isReplica(node) ? node % one.replicas() : one.replicas() + (node - all.replicas()) / groups;
    }

    /** Converts a group's local node id to a global one. Negative ids, which denote no node, are unchanged. */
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

    /** Returns a check that runs a separate instance for each group, created from the group's index. */
    public Invariant perGroup(IntFunction<Invariant> check) {
        return groups == 1
                ? check.apply(0)
                : new GroupObservers.OfInvariant(
                        this, IntStream.range(0, groups).mapToObj(check).toList());
    }

    /** Wraps the instance of a check for one group. */
    @FunctionalInterface
    public interface CheckWrapper {
        /**
         * Returns the wrapped check.
         *
         * @param group its group, or -1 if it observes the whole run
         * @param asReported translates its violations into those that the run reports
         */
        Invariant wrap(Invariant check, int group, UnaryOperator<InvariantViolation> asReported);
    }

    /** Wraps each instance of a check that runs {@link #perGroup}, or else the check itself. */
    public static Invariant wrapEach(Invariant check, CheckWrapper wrapper) {
        return check instanceof GroupObservers.OfInvariant grouped
                ? grouped.ids.perGroup(group ->
                        wrapper.wrap(grouped.parts.get(group), group, violation -> grouped.of(group, violation)))
                : wrapper.wrap(check, -1, UnaryOperator.identity());
    }

    /** Returns a measure that passes each group's events to its part, and combines their values as the metrics declare. */
    public Measure combined(List<Measure> parts, List<Metric> metrics) {
        return groups == 1 ? parts.get(0) : new GroupedMeasure(this, parts, metrics);
    }
}
