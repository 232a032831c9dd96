package dev.lockstep.scenario.liveness;

import dev.lockstep.data.DurationText;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.waits.GroupLoad;
import dev.lockstep.measure.waits.Overdue;
import dev.lockstep.measure.waits.TimeLimit;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.time.Duration;
import java.util.Collections;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The load of the nodes of one run, as the checks of liveness read it. The driver samples it once per second. Where a deadline depends
 * on it, the checks sample it every 100 ms. As an observer, it also samples the queues that a synchronous hop bounds.
 */
public final class RunLoad implements Observer {

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final long LIVE_INTERVAL_NANOS = 100_000_000;

    /** Larger clusters and longer runs are sampled less often, which bounds the cost. */
    private static final int NODES_PER_INTERVAL = 3_000;

    private static final int MAX_SAMPLES = 100_000;

    /** Larger clusters are sampled less often than once per hop, which keeps the cost independent of their size. */
    private static final int REPLICAS_PER_HOP = 16;

    /** On a shared machine, a delay is noticeable if it exceeds the shortest timeout divided by this. */
    private static final int DELAYS_PER_TIMEOUT = 10;

    private final InspectedRun run;
    private final GroupIds groups;
    private final BooleanSupplier isWithinCapacity;
    private final long liveIntervalNanos;

    private @Nullable Synchrony synchrony;
    private long longestBoundNanos;

    // null on real threads
    private @Nullable Simulation host;
    private @Nullable ResourceLoad load;
    private @Nullable ResourceLoad hops;

    /**
     * Creates the record of a run.
     *
     * @param isWithinCapacity whether the cost model serves the offered load without batching
     */
    public RunLoad(InspectedRun run, BooleanSupplier isWithinCapacity) {
        this.run = run;
        this.isWithinCapacity = isWithinCapacity;
        this.groups = GroupIds.of(run.scenario().groups(), run.cluster());
        this.liveIntervalNanos = Math.max(
                LIVE_INTERVAL_NANOS * Math.max(1, run.cluster().size() / NODES_PER_INTERVAL),
                run.isStepped() ? 0 : run.scenario().duration().toNanos() / MAX_SAMPLES);
    }

    /** Sets what the protocol's bounds assume. The run must then deliver its events to this observer. */
    public void assume(Synchrony assumed, Duration longestBound) {
        synchrony = assumed;
        longestBoundNanos = longestBound.toNanos();
    }

    public boolean assumesSynchrony() {
        return synchrony != null;
    }

    /** Sets the simulation whose queues are read. */
    public void watch(Simulation simulation) {
        host = simulation;
        if (synchrony != null) {
            int replicas = run.cluster().replicas();
            long hopNanos = synchrony.hop().toNanos();
            long intervalNanos = hopNanos * Math.max(1, replicas / REPLICAS_PER_HOP);
            hops = new ResourceLoad(simulation, run.network(), replicas, intervalNanos, hopNanos, false);
        }
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (hops != null) {
            hops.sample(timeNanos);
        }
        if (run.isStepped()) {
            sample(); // a step test has no driver
        }
    }

    /** Returns the time between two samples of the driver. */
    public long intervalNanos() {
        return Math.max(SECOND_NANOS, liveIntervalNanos);
    }

    /** Takes a sample, unless one is too recent. Only the thread of the simulation may call this. */
    public void sample() {
        if (host != null && host.nowNanos() >= liveIntervalNanos) {
            // whether there are guests is known once the nodes have started
            load = load == null ? loadOf(host) : load;
            load.sample(host.nowNanos());
        }
    }

    /**
     * A normal delay is twice the time to handle a message and sync, plus the turns of a machine's other replicas until it is noticeable.
     * Written bytes count as load, like those turns. Their estimate is generous, so on a slow disk it would hide a queue of many writes.
     */
    private ResourceLoad loadOf(Simulation simulation) {
        Environment environment = new Environment(run.scenario());
        Duration timeout = Collections.min(ProtocolTimeouts.of(run.plan().deployment()));
        long normalNanos = Math.min(
                environment.hop().minus(environment.delay()).toNanos(),
                Math.max(timeout.toNanos() / DELAYS_PER_TIMEOUT, Math.round(2 * environment.fixedWorkNanos())));
        return new ResourceLoad(
                simulation, run.network(), run.cluster().size(), liveIntervalNanos, normalNanos, hasGuests());
    }

    private boolean hasGuests() {
        return host != null && host.hooks().dependsOnJdk();
    }

    /** Returns whether replicas share machines, and clients wait for them. */
    public boolean sharesMachines() {
        return run.scenario().machines() != null && run.cluster().clients() > 0;
    }

    /** Returns the load of a group, for one check. */
    public GroupLoad of(int group) {
        return new OfGroup(group);
    }

    private final class OfGroup implements GroupLoad {
        private final int group;
        private long nextSampleNanos = liveIntervalNanos;

        OfGroup(int group) {
            this.group = group;
        }

        private IntStream members() {
            return IntStream.range(0, groups.one().size()).map(node -> groups.inRun(group, node));
        }

        /** Guests and step tests run on one thread. */
        @Override
        public void follow(long nowNanos) {
            if (nowNanos >= nextSampleNanos) {
                boolean isLive = sharesMachines() || run.isStepped() || hasGuests();
                nextSampleNanos = isLive ? nowNanos + liveIntervalNanos : Long.MAX_VALUE;
                if (isLive) {
                    sample();
                }
            }
        }

        @Override
        public boolean isLive(TimeLimit limit) {
            return sharesMachines() || limit != TimeLimit.SET;
        }

        @Override
        public boolean wasSaturated(long untilNanos) {
            ResourceLoad sampled = load;
            long fromNanos = untilNanos - intervalNanos();
            return sampled != null
                    && (sampled.saturated(members(), fromNanos, untilNanos, intervalNanos() / 4)
                                    .isPresent()
                            || members().anyMatch(node -> sampled.hasOverflowed(node, fromNanos, untilNanos)));
        }

        @Override
        public Queues queues() {
            return load == null ? Queues.EMPTY : load.queues(members());
        }

        @Override
        public @Nullable String whyOverloadIsUnknown() {
            boolean isLight = run.scenario().workload().isOpen() && isWithinCapacity.getAsBoolean();
            return host == null && !isLight ? "overload cannot be ruled out on real threads" : null;
        }

        @Override
        public @Nullable String whyBacklogIsUnknown(long nowNanos) {
            if (host == null) {
                return isWithinCapacity.getAsBoolean() ? null : "a backlog cannot be ruled out on real threads";
            }
            return hasGuests() && wasSaturated(nowNanos)
                    ? "a node was still saturated, and its own queues cannot be seen"
                    : null;
        }

        @Override
        public @Nullable String overload(Overdue wait) {
            if (host == null) {
                return wait.limit() == TimeLimit.FEW_HOPS ? "overload cannot be ruled out on real threads" : null;
            } else if (wait.limit() == TimeLimit.SET) {
                return sharesMachines() ? saturation(wait, this::sharesMachine) : null;
            }
            String slowHop = slowHop(wait);
            // a bound that is derived from a hop allows for any queue that is shorter than that
            return slowHop != null
                    ? slowHop
                    : saturation(wait, node -> hops == null || hasGuests() || sharesMachine(node));
        }

        /** The bounds allow for the backlog that faults leave, so only the second half of the allowed time counts. */
        private @Nullable String slowHop(Overdue wait) {
            if (hops == null || synchrony == null) {
                return null;
            }
            String hop = DurationText.format(synchrony.hop());
            long allowedNanos = Math.min(
                    longestBoundNanos, wait.untilNanos() - synchrony.since().toNanos());
            hops.sample(wait.untilNanos());
            return hops.saturated(healthyNodes(wait), wait.secondHalf(allowedNanos), wait.untilNanos(), 0)
                    .map(slow ->
                            nameOf(slow.node()) + " was overloaded: its queues exceeded checks.synchronousHop=" + hop)
                    .orElse(null);
        }

        /** Nodes must have been saturated for a quarter of the latest limit, or for half of the whole wait. */
        private @Nullable String saturation(Overdue wait, IntPredicate counts) {
            int[] nodes = healthyNodes(wait).filter(counts).toArray();
            if (nodes.length > 0) {
                sample();
            }
            ResourceLoad sampled = load;
            if (sampled == null) {
                return null;
            }
            long untilNanos = wait.untilNanos();
            long quarterNanos = wait.limitNanos() / 4;
            long halfNanos = Math.max(quarterNanos, (untilNanos - wait.sinceNanos()) / 2);
            return sampled.saturated(IntStream.of(nodes), wait.fromNanos(), untilNanos, quarterNanos)
                    .or(() -> sampled.saturated(IntStream.of(nodes), wait.sinceNanos(), untilNanos, halfNanos))
                    .map(this::describe)
                    .orElse(null);
        }

        private IntStream healthyNodes(Overdue wait) {
            return members().filter(node -> !wait.faulty().get(groups.within(node)));
        }

        private boolean sharesMachine(int node) {
            Cluster cluster = run.cluster();
            return sharesMachines()
                    && cluster.isReplica(node)
                    && cluster.replicasOn(cluster.machineOf(node)).size() > 1;
        }

        private String describe(ResourceLoad.Resource resource) {
            int node = resource.node();
            if (sharesMachine(node)) {
                return "the " + resource.name() + " of machine " + run.cluster().machineOf(node) + " was saturated";
            }
            return (resource.kind() == ResourceLoad.INBOX ? "" : "the " + resource.name() + " of ")
                    + nameOf(node)
                    + (resource.kind() == ResourceLoad.WINDOW ? " was delaying its data" : " was overloaded");
        }

        private String nameOf(int node) {
            return groups.one().nameOf(groups.within(node), "node");
        }
    }
}
