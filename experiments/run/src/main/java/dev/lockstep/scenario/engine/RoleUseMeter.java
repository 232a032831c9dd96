package dev.lockstep.scenario.engine;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.recording.NodeRoles;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RoleUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the counters of a replica's thread whenever its role changes, so that each role gets what was used in its time. */
final class RoleUseMeter implements Observer {
    /** The totals since measurement began. */
    private record Reading(long nanos, long operations, ThreadUse use) {
        static final Reading ZERO = new Reading(0, 0, new ThreadUse(0L, 0L));

        Reading since(Reading earlier) {
            return new Reading(nanos - earlier.nanos, operations - earlier.operations, use.since(earlier.use));
        }

        Reading plus(Reading other) {
            return new Reading(nanos + other.nanos, operations + other.operations, use.plus(other.use));
        }
    }

    private final NodeRoles roles;
    private final long fromNanos;
    private final IntFunction<@Nullable ThreadUse> counters;
    private final String[] current;
    private final Reading[] counted;
    private final Table<Integer, String, Reading> used = TreeBasedTable.create();
    private long operations;

    /** Creates a meter whose counters are null until the measurement begins, at about {@code warmUp}. */
    RoleUseMeter(RunComponents components, Duration warmUp, IntFunction<@Nullable ThreadUse> counters) {
        this.roles = new NodeRoles(components.deployment().roles(), components.cluster());
        this.fromNanos = warmUp.toNanos();
        this.counters = counters;
        this.current = new String[components.cluster().replicas()];
        this.counted = new Reading[current.length];
        Arrays.setAll(current, roles::of);
        Arrays.fill(counted, Reading.ZERO);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return Stream.concat(roles.interests().stream(), Stream.of(ClientEvent.Succeeded.class))
                .distinct()
                .toList();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Succeeded && timeNanos >= fromNanos) {
            operations++;
        }
        roles.observe(timeNanos, node, event, replica -> {
            ThreadUse use = counters.apply(replica);
            if (use != null && timeNanos > fromNanos) {
                count(replica, new Reading(timeNanos - fromNanos, operations, use));
            }
            current[replica] = roles.of(replica);
        });
    }

    private void count(int replica, Reading now) {
        if (now.nanos > counted[replica].nanos) {
            used.row(replica).merge(current[replica], now.since(counted[replica]), Reading::plus);
            counted[replica] = now;
        }
    }

    /** Returns the use in a run that has ended. Its parts add up to the totals of the result. */
    List<RoleUse> finish(RealResult result, Map<Integer, Long> heapBytes) {
        ResourceUse total = result.resources();
        if (total == null) {
            return List.of();
        }
        total.replicas().forEach(one -> count(one.node(), new Reading(total.measuredNanos(), operations, one.use())));
        // the result counts the operations by when they were invoked
        double scale = result.operations().succeeded() / Math.max(1.0, (double) operations);
        List<RoleUse> all = new ArrayList<>();
        used.rowMap()
                .forEach((node, byRole) -> byRole.forEach((role, sum) -> all.add(new RoleUse(
                        node,
                        role,
                        sum.nanos / 1e9,
                        scale * sum.operations,
                        sum.use,
                        current[node].equals(role) ? heapBytes.get(node) : null))));
        return all;
    }
}
