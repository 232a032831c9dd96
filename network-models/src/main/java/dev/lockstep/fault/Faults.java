package dev.lockstep.fault;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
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
 * Creates faults: first the time, then the nodes, then what happens to them.
 *
 * <pre>{@code
 * Faults.at(Duration.ofSeconds(10)).leader().crash().lasting(Duration.ofSeconds(5))
 * Faults.at(Duration.ofSeconds(20)).nodes(0, 1).partitionFrom(2, 3, 4)
 * Faults.at(Duration.ofSeconds(30)).loss(0.02).lasting(Duration.ofMinutes(1))
 * Faults.at(Duration.ofSeconds(40)).nodes(1, 2).each(node -> node.crash().lasting(Duration.ofSeconds(5)))
 * }</pre>
 *
 * <p>Faults are immutable and have the same defaults as in YAML. One without a duration lasts until {@link #heal}.
 */
public final class Faults {

    private static final double OVERLOAD_CPU_FACTOR = 10;

    private final Duration at;

    private Faults(Duration at) {
        this.at = at;
    }

    /** Begins a fault at this time after the start of the run. */
    public static Faults at(Duration time) {
        return new Faults(time);
    }

    /** Begins a fault that is present from the start of the run. */
    public static Faults atStart() {
        return at(Duration.ZERO);
    }

    /** Faults generated from the seed, for a scenario's {@code randomFaults}: a few of each kind from 2 s to 30 s. */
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

    /** In a fault that a trigger injects: targets the node that fired it. */
    public OnNode self() {
        return new OnNode(Trigger.SELF);
    }

    /** In a fault that a trigger injects: targets the other end of the message that fired it. */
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

    /** Targets several nodes by id. */
    public OnNodes nodes(int... ids) {
        return new OnNodes(targets(ids));
    }

    /** Targets several nodes by role or id. */
    public OnNodes nodes(String... roles) {
        return new OnNodes(targets(roles));
    }

    /**
     * Targets the replicas of a region or zone. Its clients are included in partitions.
     *
     * @param name a region of the topology, or a prefix followed by {@code *}
     * @throws IllegalArgumentException if no node is there
     */
    public OnNodes region(String name, Topology topology, Cluster cluster) {
        List<NodeTarget> nodes = new RegionTargets(topology, cluster).nodesIn("region", name);
        return new OnNodes(
                nodes,
                nodes.stream().filter(node -> cluster.isReplica(node.id())).toList(),
                true);
    }

    /** All links drop messages with this probability. */
    public LinkFault.Degrade loss(double probability) {
        return delay(Duration.ZERO).withLoss(probability);
    }

    /** All links duplicate messages with this probability. */
    public LinkFault.Degrade duplication(double probability) {
        return delay(Duration.ZERO).withDuplication(probability);
    }

    /** All links reorder messages with this probability. */
    public LinkFault.Degrade reordering(double probability) {
        return delay(Duration.ZERO).withReordering(probability);
    }

    /** All links corrupt messages with this probability. */
    public LinkFault.Degrade corruption(double probability) {
        return delay(Duration.ZERO).withCorruption(probability);
    }

    /** All links add this delay. */
    public LinkFault.Degrade delay(Duration extra) {
        return delay(DurationDistribution.constant(extra));
    }

    /** All links add a random delay to each message. */
    public LinkFault.Degrade delay(DurationDistribution extra) {
        return new LinkFault.Degrade(at, null, List.of(), List.of(), extra, 0, 0, 0, 0);
    }

    /** All links drop the messages of a type, named as in the traffic table. */
    public LinkFault.DropMessages dropMessages(String type) {
        return new LinkFault.DropMessages(type, at, null, List.of(), List.of(), 1);
    }

    /** All links delay the messages of a type, named as in the traffic table. */
    public LinkFault.DelayMessages delayMessages(String type, Duration extra) {
        return delayMessages(type, DurationDistribution.constant(extra));
    }

    /** All links add a random delay to each message of a type. */
    public LinkFault.DelayMessages delayMessages(String type, DurationDistribution extra) {
        return new LinkFault.DelayMessages(type, at, null, List.of(), List.of(), extra, 1);
    }

    /** CPU work takes ten times as long on {@code count} replicas, chosen by the seed. */
    public Fault.Overload overload(int count, Duration lasts) {
        return new Fault.Overload(at, lasts, count, List.of(), OVERLOAD_CPU_FACTOR, 1);
    }

    /**
     * Arms a trigger, which fires once, when any node first reaches a point of this type.
     *
     * @param inject faults whose times count from the firing, such as {@code Faults.atStart().self().crash()}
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

    /** Rejects an empty list, which a fault would take to mean all nodes. */
    private static List<NodeTarget> targets(Stream<NodeTarget> nodes) {
        List<NodeTarget> targets = nodes.toList();
        Quantities.requireNotEmpty("nodes", targets);
        return targets;
    }

    /** The faults of one node. */
    public final class OnNode {

        private final NodeTarget node;

        private OnNode(NodeTarget node) {
            this.node = node;
        }

        /** The node crashes and keeps its disk. */
        public NodeFault.Crash crash() {
            return new NodeFault.Crash(node, at, null, DiskFate.KEEP);
        }

        /** The node stops gracefully and keeps its disk. It is killed if that takes 30 s. */
        public NodeFault.Stop stop() {
            return new NodeFault.Stop(node, at, null, NodeFault.Stop.DEFAULT_TIMEOUT);
        }

        /** The node restarts if it is down. */
        public NodeFault.Restart restart() {
            return new NodeFault.Restart(node, at);
        }

        /** The node reboots from a trusted image, which ends its Byzantine behaviour. */
        public NodeFault.Reboot reboot(Duration takes) {
            return new NodeFault.Reboot(node, at, takes);
        }

        /** The process freezes while its inbox fills. */
        public NodeFault.Pause pause(Duration lasts) {
            return new NodeFault.Pause(node, at, lasts);
        }

        /** The process freezes until it is healed. */
        public NodeFault.Pause pause() {
            return new NodeFault.Pause(node, at, null);
        }

        /** Like {@link #stall(Duration)}, until it is healed. */
        public NodeFault.Stall stall() {
            return new NodeFault.Stall(node, at, null, false);
        }

        /** CPU work takes {@code factor} times as long, until it is healed. */
        public NodeFault.Slow slowCpu(double factor) {
            return new NodeFault.Slow(node, at, null, factor, 1);
        }

        /** Writes and syncs take {@code factor} times as long, until it is healed. */
        public NodeFault.Slow slowDisk(double factor) {
            return new NodeFault.Slow(node, at, null, 1, factor);
        }

        /** Messages to and from the node wait, while its timers and disk continue. */
        public NodeFault.Stall stall(Duration lasts) {
            return new NodeFault.Stall(node, at, lasts, false);
        }

        /** The node has garbage collection pauses of 200 ms, on average 1 s apart. */
        public NodeFault.MemoryPressure memoryPressure(Duration lasts) {
            return new NodeFault.MemoryPressure(node, at, lasts, Duration.ofMillis(200), Duration.ofSeconds(1));
        }

        /** CPU work takes {@code factor} times as long. */
        public NodeFault.Slow slowCpu(double factor, Duration lasts) {
            return new NodeFault.Slow(node, at, lasts, factor, 1);
        }

        /** Writes and syncs take {@code factor} times as long. */
        public NodeFault.Slow slowDisk(double factor, Duration lasts) {
            return new NodeFault.Slow(node, at, lasts, 1, factor);
        }

        /** Writes and syncs fail. */
        public NodeFault.DiskErrors diskErrors() {
            return new NodeFault.DiskErrors(node, at, null);
        }

        /** Writes that need space fail. */
        public NodeFault.DiskFull diskFull() {
            return new NodeFault.DiskFull(node, at, null);
        }

        /** The node restarts at once with the data that it had synced this long before. */
        public DataFault.RestoreBackup restoreBackup(Duration age) {
            return new DataFault.RestoreBackup(node, at, age, null, Duration.ZERO);
        }

        /** The node restarts at once with the data that it had synced at this time of the run. */
        public DataFault.RestoreBackup restoreBackupTakenAt(Duration time) {
            return new DataFault.RestoreBackup(node, at, null, time, Duration.ZERO);
        }

        /** A record in the middle of the synced log fails its checksum, and the node refuses to start. */
        public DataFault.CorruptDisk corruptDisk() {
            return new DataFault.CorruptDisk(
                    node, at, null, DataFault.Recovery.REFUSE, DataFault.CorruptDisk.MIDDLE, null);
        }

        /** The time of day jumps forward, or back if the step is negative. */
        public NodeFault.Clock clockStep(Duration step) {
            return new NodeFault.Clock(node, at, null, step, 0);
        }

        /** The node's clocks run fast, or slow if the drift is negative. */
        public NodeFault.Clock clockDrift(double partsPerMillion) {
            return clockStep(Duration.ZERO).withDrift(partsPerMillion);
        }

        /** The node turns Byzantine: {@code silent}, {@code replay}, {@code twins} or a behaviour of its protocol. */
        public NodeFault.Byzantine byzantine(String behaviour) {
            return new NodeFault.Byzantine(node, at, null, behaviour, 1, List.of());
        }

        /** The node is partitioned from all other replicas. Clients still reach it. */
        public LinkFault.Isolate isolate() {
            return new LinkFault.Isolate(node, at, null);
        }

        /** Messages from the node to other replicas are dropped. */
        public LinkFault.OneWay dropOutgoing() {
            return new LinkFault.OneWay(at, null, List.of(node), List.of());
        }

        /** Messages from other replicas to the node are dropped. */
        public LinkFault.OneWay dropIncoming() {
            return new LinkFault.OneWay(at, null, List.of(), List.of(node));
        }
    }

    /** The faults of several nodes. */
    public final class OnNodes {

        private final List<NodeTarget> nodes;

        /** Those that faults of a process or machine apply to. */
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

        /** The same fault on each node, at the same time. */
        public FaultPlan each(Function<OnNode, Fault> fault) {
            return inTurn(Duration.ZERO, fault);
        }

        /** The same fault on one node after the other, with this interval between their start times. */
        public FaultPlan inTurn(Duration interval, Function<OnNode, Fault> fault) {
            Quantities.requireNotNegative("interval", interval);
            Quantities.requireNotEmpty("replicas", machines);
            return new FaultPlan(IntStream.range(0, machines.size())
                    .mapToObj(i -> fault.apply(at(at.plus(interval.multipliedBy(i))).new OnNode(machines.get(i))))
                    .toList());
        }

        /** Each node stops gracefully and restarts {@code downtime} later. The next one stops {@code gap} after that. */
        public FaultPlan rollingRestart(Duration downtime, Duration gap) {
            Quantities.requireNotNegative("downtime", downtime);
            Quantities.requirePositive("gap", gap);
            return inTurn(downtime.plus(gap), node -> node.stop().lasting(downtime));
        }

        /**
         * The nodes reach each other, but no other replica. A region is also partitioned from the clients of other regions.
         *
         * @throws IllegalArgumentException if no node is left on the other side
         */
        public LinkFault.Partition isolate(Cluster cluster) {
            return Partitions.isolating(nodes, isRegion ? cluster.size() : cluster.replicas(), at);
        }

        /** The two groups cannot reach each other. A node in neither group reaches both. */
        public LinkFault.Partition partitionFrom(OnNodes others) {
            return new LinkFault.Partition(at, null, List.of(nodes, others.nodes));
        }

        /** The two groups cannot reach each other. A node in neither group reaches both. */
        public LinkFault.Partition partitionFrom(int... ids) {
            return new LinkFault.Partition(at, null, List.of(nodes, targets(ids)));
        }

        /** Like {@link #partitionFrom(int...)}, by role or id. */
        public LinkFault.Partition partitionFrom(String... roles) {
            return new LinkFault.Partition(at, null, List.of(nodes, targets(roles)));
        }

        /** An asymmetric partition: messages to these receivers are dropped. */
        public LinkFault.OneWay dropTo(int... ids) {
            return new LinkFault.OneWay(at, null, nodes, targets(ids));
        }

        /** Like {@link #dropTo(int...)}, by role or id. */
        public LinkFault.OneWay dropTo(String... roles) {
            return new LinkFault.OneWay(at, null, nodes, targets(roles));
        }

        /** CPU work takes ten times as long. */
        public Fault.Overload overload(Duration lasts) {
            return new Fault.Overload(at, lasts, 0, machines, OVERLOAD_CPU_FACTOR, 1);
        }
    }
}
