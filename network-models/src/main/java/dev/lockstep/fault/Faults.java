package dev.lockstep.fault;

import dev.lockstep.data.BitRate;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import dev.lockstep.fault.NodeSet.RegionPart;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.network.Topology;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A fluent factory for faults: choose the time, then the nodes, then the kind of fault.
 *
 * <pre>{@code
 * Faults.at(Duration.ofSeconds(10)).leader().crash().lasting(Duration.ofSeconds(5))
 * Faults.at(Duration.ofSeconds(20)).nodes(0, 1).partitionFrom(2, 3, 4)
 * Faults.at(Duration.ofSeconds(30)).loss(0.02).lasting(Duration.ofMinutes(1))
 * Faults.at(Duration.ofSeconds(40)).nodes(1, 2).each(node -> node.crash().lasting(Duration.ofSeconds(5)))
 * }</pre>
 *
 * <p>Faults are immutable and have the same defaults as in YAML. A fault without a duration lasts until {@link #heal}.
 */
public final class Faults {

    private static final double OVERLOAD_CPU_FACTOR = 10;

    private final Duration at;

    private Faults(Duration at) {
        this.at = at;
    }

    /** Starts building a fault that begins {@code time} after the start of the run. */
    public static Faults at(Duration time) {
        return new Faults(time);
    }

    /** Starts building a fault that is active from the start of the run. */
    public static Faults atStart() {
        return at(Duration.ZERO);
    }

    /**
     * Returns the default settings for a scenario's {@code randomFaults}: a few faults of each kind, generated from the
     * seed, between 2 s and 30 s.
     */
    public static FaultIntensity random() {
        return FaultIntensity.defaults();
    }

    /** Targets the node that is the leader when the fault begins. */
    public OnNode leader() {
        return node("leader");
    }

    /** Targets a node that is a follower when the fault begins. */
    public OnNode follower() {
        return node("follower");
    }

    /** Targets the node that is the leader of a group when the fault begins. */
    public OnNode leader(int group) {
        return node("leader", group);
    }

    /** Targets a node that is a follower in a group when the fault begins. */
    public OnNode follower(int group) {
        return node("follower", group);
    }

    /** Targets the node that has this role in a group when the fault begins. */
    public OnNode node(String role, int group) {
        return new OnNode(new GroupRole(role, group).target());
    }

    /** Targets all replicas of a machine, as one fault. Without shared machines, machine i runs replica i. */
    public OnNode machine(int id) {
        return new OnNode(MachineTargets.machine(id));
    }

    /** Targets several machines by id. */
    public OnNodes machines(int... ids) {
        return new OnNodes(targets(Arrays.stream(ids).mapToObj(MachineTargets::machine)));
    }

    /** Targets the node that fired the trigger. Valid only in a fault that a trigger injects. */
    public OnNode self() {
        return new OnNode(Trigger.SELF);
    }

    /**
     * Targets the other endpoint of the message that fired the trigger, or the {@linkplain Trigger#PEER peer} of the node
     * that emitted its event. Valid only in a fault that a trigger injects.
     */
    public OnNode peer() {
        return new OnNode(Trigger.PEER);
    }

    /** Targets a node by id. Replicas are numbered from 0, followed by clients. */
    public OnNode node(int id) {
        return new OnNode(NodeTarget.node(id));
    }

    /** Targets the node that has this role when the fault begins. */
    public OnNode node(String role) {
        return new OnNode(NodeTarget.of(role));
    }

    /** Targets several nodes by id. An empty array means {@code "0 nodes"}, on which a fault has no effect. */
    public OnNodes nodes(int... ids) {
        return ids.length == 0 ? nodes("0 nodes") : new OnNodes(targets(ids));
    }

    /**
     * Targets several nodes by role or id. Like every method that takes roles, this also accepts a range ({@code "0..499"}),
     * a share ({@code "30%"}) or count ({@code "10 nodes"}) that the seed chooses, and {@code "rest"}.
     */
    public OnNodes nodes(String... roles) {
        return new OnNodes(targets(roles));
    }

    /**
     * Targets the replicas of a region or zone. Partitions also include the region's clients. The scenario finds the nodes, and
     * rejects an unknown name. For faults that follow each other, use {@link #region(String, Topology, Cluster)}.
     *
     * @param name a region of the topology, or a prefix followed by {@code *}
     */
    public OnNodes region(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("region=" + name + " must be the name of a region");
        }
        return new OnNodes(List.of(RegionPart.NODES.of(name)), List.of(RegionPart.REPLICAS.of(name)), true);
    }

    /**
     * Like {@link #region(String)}, but finds the nodes now.
     *
     * @param name a region of the topology, or a prefix followed by {@code *}
     * @throws IllegalArgumentException if the region has no nodes
     */
    public OnNodes region(String name, Topology topology, Cluster cluster) {
        List<NodeTarget> nodes = new RegionTargets(topology, cluster).nodesIn("region", name);
        return new OnNodes(
                nodes,
                nodes.stream().filter(node -> !cluster.isClient(node.id())).toList(),
                true);
    }

    /** Drops messages on all links with the given probability. */
    public LinkFault.Degrade loss(double probability) {
        return delay(Duration.ZERO).withLoss(probability);
    }

    /** Duplicates messages on all links with the given probability. */
    public LinkFault.Degrade duplication(double probability) {
        return delay(Duration.ZERO).withDuplication(probability);
    }

    /** Reorders messages on all links with the given probability. */
    public LinkFault.Degrade reordering(double probability) {
        return delay(Duration.ZERO).withReordering(probability);
    }

    /** Corrupts messages on all links with the given probability. */
    public LinkFault.Degrade corruption(double probability) {
        return delay(Duration.ZERO).withCorruption(probability);
    }

    /** Limits the rate at which each node transmits, such as {@code BitRate.parse("1Mbps")}. */
    public LinkFault.Degrade bandwidth(BitRate rate) {
        return delay(Duration.ZERO).withBandwidth(rate);
    }

    /** Adds a constant delay to all links. */
    public LinkFault.Degrade delay(Duration extra) {
        return delay(DurationDistribution.constant(extra));
    }

    /** Adds a random delay to each message on all links. */
    public LinkFault.Degrade delay(DurationDistribution extra) {
        return new LinkFault.Degrade(at, null, List.of(), List.of(), extra, 0, 0, 0, 0);
    }

    /** Drops all messages of a type, named as in the traffic table. */
    public LinkFault.DropMessages dropMessages(String type) {
        return new LinkFault.DropMessages(type, at, null, List.of(), List.of(), 1);
    }

    /** Delays all messages of a type, named as in the traffic table. */
    public LinkFault.DelayMessages delayMessages(String type, Duration extra) {
        return delayMessages(type, DurationDistribution.constant(extra));
    }

    /** Adds a random delay to each message of a type. */
    public LinkFault.DelayMessages delayMessages(String type, DurationDistribution extra) {
        return new LinkFault.DelayMessages(type, at, null, List.of(), List.of(), extra, 1);
    }

    /** Splits all replicas into two sides that change with each round of the protocol. */
    public LinkFault.RoundPartitions roundPartitions() {
        return new LinkFault.RoundPartitions(at, null, List.of());
    }

    /** Slows CPU work tenfold on {@code count} replicas, chosen by the seed. */
    public Fault.Overload overload(int count, Duration lasts) {
        return new Fault.Overload(at, lasts, count, List.of(), OVERLOAD_CPU_FACTOR, 1);
    }

    /**
     * Arms a trigger that fires once, when any node first reaches {@code point} with the given type.
     *
     * @param inject the faults to inject, with times relative to the firing, such as
     *     {@code Faults.atStart().self().crash()}
     */
    public Trigger when(TriggerPoint point, String type, Fault... inject) {
        return new Trigger(point, type, List.of(), at, null, 1, 1, Duration.ZERO, List.of(inject));
    }

    /** Like {@link #when(TriggerPoint, String, Fault...)}, for any type. */
    public Trigger when(TriggerPoint point, Fault... inject) {
        return new Trigger(point, null, List.of(), at, null, 1, 1, Duration.ZERO, List.of(inject));
    }

    /** Ends all active faults, except Byzantine behaviour. */
    public Fault.Heal heal() {
        return new Fault.Heal(at);
    }

    static List<NodeTarget> targets(int... ids) {
        return targets(Arrays.stream(ids).mapToObj(NodeTarget::node));
    }

    static List<NodeTarget> targets(String... roles) {
        return targets(Arrays.stream(roles).map(NodeTarget::of));
    }

    /** Rejects an empty list, which a fault would interpret as all nodes. */
    private static List<NodeTarget> targets(Stream<NodeTarget> nodes) {
        List<NodeTarget> targets = nodes.toList();
        Quantities.requireNotEmpty("nodes", targets);
        return targets;
    }

    /** A factory for faults that target one node. */
    public final class OnNode {

        private final NodeTarget node;

        private OnNode(NodeTarget node) {
            this.node = node;
        }

        /** Targets the whole machine of the node instead. */
        public OnNode machine() {
            return new OnNode(MachineTargets.machineOf(node));
        }

        /** Crashes the node. Its disk is preserved. */
        public NodeFault.Crash crash() {
            return new NodeFault.Crash(node, at, null, DiskFate.KEEP);
        }

        /** Kills the node's process. Its disk is preserved, and its machine closes the sockets. */
        public NodeFault.Kill kill() {
            return new NodeFault.Kill(node, at, null);
        }

        /** Resets all connections of the node. */
        public NodeFault.ResetConnection resetConnection() {
            return new NodeFault.ResetConnection(node, at, List.of());
        }

        /** Stops the node gracefully, and kills it if it has not exited after 30 s. Its disk is preserved. */
        public NodeFault.Stop stop() {
            return new NodeFault.Stop(node, at, null, NodeFault.Stop.DEFAULT_TIMEOUT);
        }

        /** Restarts the node if it is down. */
        public NodeFault.Restart restart() {
            return new NodeFault.Restart(node, at);
        }

        /** Reboots the node from a trusted image, which ends its Byzantine behaviour. */
        public NodeFault.Reboot reboot(Duration takes) {
            return new NodeFault.Reboot(node, at, takes);
        }

        /** Freezes the process. Incoming messages queue in its inbox. */
        public NodeFault.Pause pause(Duration lasts) {
            return new NodeFault.Pause(node, at, lasts);
        }

        /** Freezes the process until healed. */
        public NodeFault.Pause pause() {
            return new NodeFault.Pause(node, at, null);
        }

        /** Like {@link #stall(Duration)}, but lasts until healed. */
        public NodeFault.Stall stall() {
            return new NodeFault.Stall(node, at, null, false);
        }

        /** Makes CPU work take {@code factor} times as long, until healed. */
        public NodeFault.Slow slowCpu(double factor) {
            return new NodeFault.Slow(node, at, null, factor, 1);
        }

        /** Makes writes and syncs take {@code factor} times as long, until healed. */
        public NodeFault.Slow slowDisk(double factor) {
            return new NodeFault.Slow(node, at, null, 1, factor);
        }

        /** Buffers messages to and from the node, while its timers and disk keep running. */
        public NodeFault.Stall stall(Duration lasts) {
            return new NodeFault.Stall(node, at, lasts, false);
        }

        /** Holds some of the node's threads for up to {@code delay}, at half of their wake-ups. */
        public NodeFault.SlowThreads slowThreads(Duration delay) {
            return new NodeFault.SlowThreads(node, at, null, null, delay, 0.5);
        }

        /** Injects garbage collection pauses of 200 ms, on average 1 s apart. */
        public NodeFault.MemoryPressure memoryPressure(Duration lasts) {
            return new NodeFault.MemoryPressure(node, at, lasts, Duration.ofMillis(200), Duration.ofSeconds(1));
        }

        /** Makes CPU work take {@code factor} times as long. */
        public NodeFault.Slow slowCpu(double factor, Duration lasts) {
            return new NodeFault.Slow(node, at, lasts, factor, 1);
        }

        /** Makes writes and syncs take {@code factor} times as long. */
        public NodeFault.Slow slowDisk(double factor, Duration lasts) {
            return new NodeFault.Slow(node, at, lasts, 1, factor);
        }

        /** Makes writes and syncs fail. */
        public NodeFault.DiskErrors diskErrors() {
            return new NodeFault.DiskErrors(node, at, null);
        }

        /** Makes syncs wait until the fault ends. */
        public NodeFault.DiskHang diskHang() {
            return new NodeFault.DiskHang(node, at, null);
        }

        /** Makes writes that need disk space fail. */
        public NodeFault.DiskFull diskFull() {
            return new NodeFault.DiskFull(node, at, null);
        }

        /** Restarts the node immediately with the data it had synced {@code age} earlier. */
        public DataFault.RestoreBackup restoreBackup(Duration age) {
            return new DataFault.RestoreBackup(node, at, age, null, Duration.ZERO);
        }

        /** Restarts the node immediately with the data it had synced at the given time of the run. */
        public DataFault.RestoreBackup restoreBackupTakenAt(Duration time) {
            return new DataFault.RestoreBackup(node, at, null, time, Duration.ZERO);
        }

        /** Corrupts a record in the middle of the synced log. The node exits and refuses to start. */
        public DataFault.CorruptDisk corruptDisk() {
            return new DataFault.CorruptDisk(
                    node, at, null, DataFault.Recovery.REFUSE, DataFault.CorruptDisk.MIDDLE, null);
        }

        /** Steps the node's time of day forward, or backward if {@code step} is negative. */
        public NodeFault.Clock clockStep(Duration step) {
            return new NodeFault.Clock(node, at, null, step, 0);
        }

        /** Makes the node's clocks run fast, or slow if the drift is negative. */
        public NodeFault.Clock clockDrift(double partsPerMillion) {
            return clockStep(Duration.ZERO).withDrift(partsPerMillion);
        }

        /**
         * Makes the node Byzantine. The behaviour is {@code silent}, {@code replay}, {@code twins} or one defined by
         * the protocol.
         */
        public NodeFault.Byzantine byzantine(String behaviour) {
            return new NodeFault.Byzantine(node, at, null, behaviour, 1, List.of());
        }

        /** Partitions the node from all other replicas. Clients can still reach it. */
        public LinkFault.Isolate isolate() {
            return new LinkFault.Isolate(node, at, null);
        }

        /** Drops messages from the node to other replicas. */
        public LinkFault.OneWay dropOutgoing() {
            return new LinkFault.OneWay(at, null, List.of(node), List.of());
        }

        /** Drops messages from other replicas to the node. */
        public LinkFault.OneWay dropIncoming() {
            return new LinkFault.OneWay(at, null, List.of(), List.of(node));
        }
    }

    /** A factory for faults that target several nodes. */
    public final class OnNodes {

        private final List<NodeTarget> nodes;

        /** The targets of process and machine faults. For a region, this excludes the clients. */
        private final List<NodeTarget> machines;

        private final boolean isRegion;

        private OnNodes(List<NodeTarget> nodes) {
            this(nodes, nodes, false);
        }

        private OnNodes(List<NodeTarget> nodes, List<NodeTarget> machines, boolean isRegion) {
            this.nodes = nodes;
            this.machines = machines;
            this.isRegion = isRegion;
        }

        /** Applies the same fault to each node at the same time. */
        public FaultPlan each(Function<OnNode, Fault> fault) {
            return inTurn(Duration.ZERO, fault);
        }

        /** Applies the same fault to one node after another, with {@code interval} between start times. */
        public FaultPlan inTurn(Duration interval, Function<OnNode, Fault> fault) {
            Quantities.requireNotNegative("interval", interval);
            Quantities.requireNotEmpty("replicas", machines);
            List<NodeTarget> steps = interval.isZero() ? machines : oneByOne();
            return new FaultPlan(IntStream.range(0, steps.size())
                    .mapToObj(i -> fault.apply(at(at.plus(interval.multipliedBy(i))).new OnNode(steps.get(i))))
                    .toList());
        }

        /**
         * Stops each node gracefully and restarts it {@code downtime} later. The next node stops {@code gap} after that
         * restart. A role never selects a node that another step restarts.
         */
        public FaultPlan rollingRestart(Duration downtime, Duration gap) {
            Quantities.requireNotNegative("downtime", downtime);
            Quantities.requirePositive("gap", gap);
            return new OnNodes(RestartTurn.numbered(oneByOne()))
                    .inTurn(downtime.plus(gap), node -> node.stop().lasting(downtime));
        }

        /**
         * Like {@link #rollingRestart(Duration, Duration)}, but each stop also waits until all replicas are up and have
         * caught up. The restart halts if that takes longer than {@code healthTimeout}.
         */
        public FaultPlan rollingRestart(Duration downtime, Duration gap, Duration healthTimeout) {
            return FaultPlan.of(HealthGatedRestart.of(rollingRestart(downtime, gap), gap, healthTimeout));
        }

        /**
         * Partitions these nodes from all other replicas. A region is also partitioned from the clients of other
         * regions.
         *
         * @throws IllegalArgumentException if no node is left on the other side
         */
        public LinkFault.Partition isolate(Cluster cluster) {
            return Partitions.isolating(nodes, cluster, isRegion, at);
        }

        /** Partitions these nodes from {@code others}. A node in neither group can reach both. */
        public LinkFault.Partition partitionFrom(OnNodes others) {
            return new LinkFault.Partition(at, null, List.of(nodes, others.nodes));
        }

        /** Partitions these nodes from the given nodes. A node in neither group can reach both. */
        public LinkFault.Partition partitionFrom(int... ids) {
            return partitionFrom(Faults.this.nodes(ids));
        }

        /** Like {@link #partitionFrom(int...)}, by role or id. */
        public LinkFault.Partition partitionFrom(String... roles) {
            return new LinkFault.Partition(at, null, List.of(nodes, targets(roles)));
        }

        /** Drops messages from these nodes to the given receivers, which creates an asymmetric partition. */
        public LinkFault.OneWay dropTo(int... ids) {
            return new LinkFault.OneWay(at, null, nodes, targets(ids));
        }

        /** Like {@link #dropTo(int...)}, by role or id. */
        public LinkFault.OneWay dropTo(String... roles) {
            return new LinkFault.OneWay(at, null, nodes, targets(roles));
        }

        /** Splits these nodes into two sides that change with each round of the protocol. */
        public LinkFault.RoundPartitions roundPartitions() {
            return new LinkFault.RoundPartitions(at, null, nodes);
        }

        /** Slows CPU work tenfold on these nodes. */
        public Fault.Overload overload(Duration lasts) {
            return new Fault.Overload(at, lasts, 0, machines, OVERLOAD_CPU_FACTOR, 1);
        }

        /** A set of zero nodes has no steps. It remains, so that the scenario can say that the fault has no effect. */
        private List<NodeTarget> oneByOne() {
            List<NodeTarget> steps = NodeSet.oneByOne(machines);
            return steps.isEmpty() ? machines : steps;
        }
    }
}
