package dev.lockstep.fault;

import dev.lockstep.data.BitRate;
import dev.lockstep.data.Default;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.Share;
import dev.lockstep.network.LinkTransport;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A fault of the links between nodes. */
public sealed interface LinkFault extends Fault
        permits LinkFault.Partition,
                LinkFault.Isolate,
                LinkFault.OneWay,
                LinkFault.Degrade,
                LinkFault.DropMessages,
                LinkFault.DelayMessages,
                LinkFault.RoundPartitions {

    /** Returns the duration, or null if the fault lasts until healed. */
    @Nullable
    Duration lasts();

    /** Returns the only transport that is affected, or null if both are. */
    default @Nullable LinkTransport transport() {
        return null;
    }

    @Override
    default @Nullable Duration window() {
        return lasts();
    }

    /**
     * A network partition. Two nodes can communicate if they share a group, or if either is in no group. Unlisted
     * nodes, typically clients, therefore stay connected to every node. Groups may overlap to form bridges and rings;
     * {@link Partitions} provides the common shapes. Example:
     * {@code partition: {at: 60s, lasts: 15s, groups: [[0, 1], [2, 3, 4]]}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param groups the lists of nodes: at least one, which is not empty. A single group cuts no link
     * @param transport the only transport that is affected, or null for both
     */
    record Partition(
            Duration at,
            @Nullable Duration lasts,
            List<List<NodeTarget>> groups,
            @Nullable LinkTransport transport) implements LinkFault {

        @Internal
        public Partition {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            groups = groups.stream().map(List::copyOf).toList();
            Quantities.requireNotEmpty("groups", groups);
            for (List<NodeTarget> group : groups) {
                if (group.isEmpty()) {
                    throw new IllegalArgumentException("groups=" + groups + " must not have an empty group");
                }
            }
        }

        /** Creates a fault that applies to both transports. */
        public Partition(Duration at, @Nullable Duration lasts, List<List<NodeTarget>> groups) {
            this(at, lasts, groups, null);
        }

        /** Returns a copy that affects only datagrams or only streams. */
        public Partition onlyOver(LinkTransport only) {
            return new Partition(at, lasts, groups, only);
        }

        /** Returns a copy that ends after {@code time}. */
        public Partition lasting(Duration time) {
            return new Partition(at, time, groups, transport);
        }

        /** Returns a copy with an additional group. */
        public Partition withGroup(int... ids) {
            return new Partition(
                    at,
                    lasts,
                    Stream.concat(groups.stream(), Stream.of(Faults.targets(ids)))
                            .toList(),
                    transport);
        }

        /** Returns a copy with an additional group of roles, ids or sets, as in {@link Faults#nodes(String...)}. */
        public Partition withGroupOf(String... nodes) {
            return RecordCopy.with(
                    this,
                    "groups",
                    Stream.concat(groups.stream(), Stream.of(Faults.targets(nodes)))
                            .toList());
        }

        @Override
        public List<NodeTarget> targets() {
            return groups.stream().flatMap(List::stream).toList();
        }

        @Override
        public Partition aimed(UnaryOperator<NodeTarget> aim) {
            return new Partition(
                    at, lasts, groups.stream().map(group -> each(group, aim)).toList(), transport);
        }
    }

    /**
     * Partitions a node from all other replicas, in both directions. Clients can still reach it. Example:
     * {@code isolate: {node: leader, at: 60s, lasts: 15s}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param transport the only transport that is affected, or null for both
     */
    record Isolate(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Nullable LinkTransport transport) implements LinkFault {

        @Internal
        public Isolate {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** Creates a fault that applies to both transports. */
        public Isolate(NodeTarget node, Duration at, @Nullable Duration lasts) {
            this(node, at, lasts, null);
        }

        /** Returns a copy that affects only datagrams or only streams. */
        public Isolate onlyOver(LinkTransport only) {
            return new Isolate(node, at, lasts, only);
        }

        /** Returns a copy that ends after {@code time}. */
        public Isolate lasting(Duration time) {
            return new Isolate(node, at, time, transport);
        }

        @Override
        public List<NodeTarget> targets() {
            return List.of(node);
        }

        @Override
        public Isolate aimed(UnaryOperator<NodeTarget> aim) {
            return new Isolate(aim.apply(node), at, lasts, transport);
        }
    }

    /**
     * An asymmetric partition: messages are dropped in one direction and delivered in the other. Example:
     * {@code oneWay: {at: 60s, lasts: 15s, from: [0]}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param from the senders whose messages are dropped; if empty, all replicas that are not in {@code to}
     * @param to the receivers they cannot reach; if empty, all replicas that are not in {@code from}
     * @param transport the only transport that is affected, or null for both
     */
    record OneWay(
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> from,
            @Default("[]") List<NodeTarget> to,
            @Nullable LinkTransport transport)
            implements LinkFault {

        /** Validates the durations, and that at least one side lists a node. */
        @Internal
        public OneWay {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            from = List.copyOf(from);
            to = List.copyOf(to);
            if (from.isEmpty() && to.isEmpty()) {
                throw new IllegalArgumentException("from=[] must name a node if to=[] names none");
            }
        }

        /** Creates a fault that applies to both transports. */
        public OneWay(Duration at, @Nullable Duration lasts, List<NodeTarget> from, List<NodeTarget> to) {
            this(at, lasts, from, to, null);
        }

        /** Returns a copy that affects only datagrams or only streams. */
        public OneWay onlyOver(LinkTransport only) {
            return new OneWay(at, lasts, from, to, only);
        }

        /** Returns a copy that ends after {@code time}. */
        public OneWay lasting(Duration time) {
            return new OneWay(at, time, from, to, transport);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public OneWay aimed(UnaryOperator<NodeTarget> aim) {
            return new OneWay(at, lasts, each(from, aim), each(to, aim), transport);
        }
    }

    /**
     * Adds delay, loss and other impairments to those of the network, or limits the bandwidth of links. Example:
     * {@code degrade: {at: 5s, lasts: 1m, from: [0], delay: 290ms, loss: 0.02}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param from the senders; if empty, all nodes
     * @param to the receivers; if empty, all nodes
     * @param delay the delay added to each message
     * @param loss the probability that a message is dropped
     * @param duplicate the probability that a message is delivered twice
     * @param reorder the probability that a message is delayed so that later ones can overtake it
     * @param corrupt the probability that a message is corrupted
     * @param bandwidth the rate at which each sender transmits to all the receivers together, or null for no limit. The
     *     senders on one machine share it
     * @param transport the only transport that is affected, or null for both
     */
    record Degrade(
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> from,
            @Default("[]") List<NodeTarget> to,
            @Default("0s") DurationDistribution delay,
            @Share @Default("0.0") double loss,
            @Share @Default("0.0") double duplicate,
            @Share @Default("0.0") double reorder,
            @Share @Default("0.0") double corrupt,
            @Nullable BitRate bandwidth,
            @Nullable LinkTransport transport)
            implements LinkFault {

        @Internal
        public Degrade {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            from = List.copyOf(from);
            to = List.copyOf(to);
            Quantities.requireProbability("loss", loss);
            Quantities.requireProbability("duplicate", duplicate);
            Quantities.requireProbability("reorder", reorder);
            Quantities.requireProbability("corrupt", corrupt);
        }

        /** Creates a fault that applies to both transports, without a bandwidth limit. */
        public Degrade(
                Duration at,
                @Nullable Duration lasts,
                List<NodeTarget> from,
                List<NodeTarget> to,
                DurationDistribution delay,
                double loss,
                double duplicate,
                double reorder,
                double corrupt) {
            this(at, lasts, from, to, delay, loss, duplicate, reorder, corrupt, null, null);
        }

        /** Returns a copy that affects only datagrams or only streams. */
        public Degrade onlyOver(LinkTransport only) {
            return new Degrade(at, lasts, from, to, delay, loss, duplicate, reorder, corrupt, bandwidth, only);
        }

        /** Returns a copy that limits the rate at which each sender transmits to the receivers. */
        public Degrade withBandwidth(BitRate rate) {
            return new Degrade(at, lasts, from, to, delay, loss, duplicate, reorder, corrupt, rate, transport);
        }

        /** Returns a copy that ends after {@code time}. */
        public Degrade lasting(Duration time) {
            return new Degrade(at, time, from, to, delay, loss, duplicate, reorder, corrupt, bandwidth, transport);
        }

        /** Returns a copy that affects only messages from the given nodes. */
        public Degrade onlyFrom(int... ids) {
            return between(Faults.targets(ids), to);
        }

        /** Returns a copy that affects only messages from the given roles or ids. */
        public Degrade onlyFrom(String... roles) {
            return between(Faults.targets(roles), to);
        }

        /** Returns a copy that affects only messages to the given nodes. */
        public Degrade onlyTo(int... ids) {
            return between(from, Faults.targets(ids));
        }

        /** Returns a copy that affects only messages to the given roles or ids. */
        public Degrade onlyTo(String... roles) {
            return between(from, Faults.targets(roles));
        }

        /** Returns a copy that drops messages with the given probability. */
        public Degrade withLoss(double probability) {
            return new Degrade(
                    at, lasts, from, to, delay, probability, duplicate, reorder, corrupt, bandwidth, transport);
        }

        /** Returns a copy that duplicates messages with the given probability. */
        public Degrade withDuplication(double probability) {
            return new Degrade(at, lasts, from, to, delay, loss, probability, reorder, corrupt, bandwidth, transport);
        }

        /** Returns a copy that reorders messages with the given probability. */
        public Degrade withReordering(double probability) {
            return new Degrade(at, lasts, from, to, delay, loss, duplicate, probability, corrupt, bandwidth, transport);
        }

        /** Returns a copy that corrupts messages with the given probability. */
        public Degrade withCorruption(double probability) {
            return new Degrade(at, lasts, from, to, delay, loss, duplicate, reorder, probability, bandwidth, transport);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public Degrade aimed(UnaryOperator<NodeTarget> aim) {
            return between(each(from, aim), each(to, aim));
        }

        private Degrade between(List<NodeTarget> senders, List<NodeTarget> receivers) {
            return new Degrade(
                    at, lasts, senders, receivers, delay, loss, duplicate, reorder, corrupt, bandwidth, transport);
        }
    }

    /**
     * Drops messages of one type. An in-order link does not retransmit them, and delivers other messages as usual.
     * Example: {@code dropMessages: {type: Vote, at: 5s, lasts: 2s, to: 0}}.
     *
     * @param type the {@linkplain dev.lockstep.node.Message#kindName name of the type} in a run's table of messages
     * @param lasts the duration, or null to last until healed
     * @param from the senders; if empty, all nodes
     * @param to the receivers; if empty, all nodes
     * @param share the probability that a matching message is dropped
     * @param transport the only transport that is affected, or null for both
     */
    record DropMessages(
            String type,
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> from,
            @Default("[]") List<NodeTarget> to,
            @Share @Default("1.0") double share,
            @Nullable LinkTransport transport)
            implements LinkFault {

        @Internal
        public DropMessages {
            FaultText.requireType(type);
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            from = List.copyOf(from);
            to = List.copyOf(to);
            Quantities.requireProbability("share", share);
        }

        /** Creates a fault that applies to both transports. */
        public DropMessages(
                String type,
                Duration at,
                @Nullable Duration lasts,
                List<NodeTarget> from,
                List<NodeTarget> to,
                double share) {
            this(type, at, lasts, from, to, share, null);
        }

        /** Returns a copy that affects only datagrams or only streams. */
        public DropMessages onlyOver(LinkTransport only) {
            return new DropMessages(type, at, lasts, from, to, share, only);
        }

        /** Returns a copy that ends after {@code time}. */
        public DropMessages lasting(Duration time) {
            return new DropMessages(type, at, time, from, to, share, transport);
        }

        /** Returns a copy that affects only messages from the given nodes. */
        public DropMessages onlyFrom(int... ids) {
            return new DropMessages(type, at, lasts, Faults.targets(ids), to, share, transport);
        }

        /** Returns a copy that affects only messages from the given roles or ids. */
        public DropMessages onlyFrom(String... roles) {
            return new DropMessages(type, at, lasts, Faults.targets(roles), to, share, transport);
        }

        /** Returns a copy that affects only messages to the given nodes. */
        public DropMessages onlyTo(int... ids) {
            return new DropMessages(type, at, lasts, from, Faults.targets(ids), share, transport);
        }

        /** Returns a copy that affects only messages to the given roles or ids. */
        public DropMessages onlyTo(String... roles) {
            return new DropMessages(type, at, lasts, from, Faults.targets(roles), share, transport);
        }

        /** Returns a copy that drops each matching message with the given probability. */
        public DropMessages withShare(double probability) {
            return new DropMessages(type, at, lasts, from, to, probability, transport);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public DropMessages aimed(UnaryOperator<NodeTarget> aim) {
            return new DropMessages(type, at, lasts, each(from, aim), each(to, aim), share, transport);
        }
    }

    /**
     * Delays messages of one type. On an in-order link, this also blocks later messages. Example:
     * {@code delayMessages: {type: Vote, at: 5s, lasts: 2s, delay: 300ms}}.
     *
     * @param type the {@linkplain dev.lockstep.node.Message#kindName name of the type} in a run's table of messages
     * @param lasts the duration, or null to last until healed
     * @param from the senders; if empty, all nodes
     * @param to the receivers; if empty, all nodes
     * @param delay the delay added to each affected message
     * @param share the probability that a matching message is delayed
     * @param transport the only transport that is affected, or null for both
     */
    record DelayMessages(
            String type,
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> from,
            @Default("[]") List<NodeTarget> to,
            DurationDistribution delay,
            @Share @Default("1.0") double share,
            @Nullable LinkTransport transport)
            implements LinkFault {

        @Internal
        public DelayMessages {
            FaultText.requireType(type);
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            from = List.copyOf(from);
            to = List.copyOf(to);
            Quantities.requireProbability("share", share);
        }

        /** Creates a fault that applies to both transports. */
        public DelayMessages(
                String type,
                Duration at,
                @Nullable Duration lasts,
                List<NodeTarget> from,
                List<NodeTarget> to,
                DurationDistribution delay,
                double share) {
            this(type, at, lasts, from, to, delay, share, null);
        }

        /** Returns a copy that affects only datagrams or only streams. */
        public DelayMessages onlyOver(LinkTransport only) {
            return new DelayMessages(type, at, lasts, from, to, delay, share, only);
        }

        /** Returns a copy that ends after {@code time}. */
        public DelayMessages lasting(Duration time) {
            return new DelayMessages(type, at, time, from, to, delay, share, transport);
        }

        /** Returns a copy that affects only messages from the given nodes. */
        public DelayMessages onlyFrom(int... ids) {
            return new DelayMessages(type, at, lasts, Faults.targets(ids), to, delay, share, transport);
        }

        /** Returns a copy that affects only messages from the given roles or ids. */
        public DelayMessages onlyFrom(String... roles) {
            return new DelayMessages(type, at, lasts, Faults.targets(roles), to, delay, share, transport);
        }

        /** Returns a copy that affects only messages to the given nodes. */
        public DelayMessages onlyTo(int... ids) {
            return new DelayMessages(type, at, lasts, from, Faults.targets(ids), delay, share, transport);
        }

        /** Returns a copy that affects only messages to the given roles or ids. */
        public DelayMessages onlyTo(String... roles) {
            return new DelayMessages(type, at, lasts, from, Faults.targets(roles), delay, share, transport);
        }

        /** Returns a copy that delays each matching message with the given probability. */
        public DelayMessages withShare(double probability) {
            return new DelayMessages(type, at, lasts, from, to, delay, probability, transport);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public DelayMessages aimed(UnaryOperator<NodeTarget> aim) {
            return new DelayMessages(type, at, lasts, each(from, aim), each(to, aim), delay, share, transport);
        }
    }

    /**
     * Splits nodes into two sides that change with each round of the protocol, and drops the messages between the sides
     * (Bano et al., "Twins: BFT systems made robust", 2020). The sides depend on the seed of the run and on fields of
     * the message such as {@code view}, {@code round} or {@code height}. An in-order link does not retransmit a dropped
     * message. Example: {@code roundPartitions: {at: 5s, lasts: 2s, nodes: [1, 2, 3]}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param nodes the nodes to split; if empty, all replicas. The others stay connected to every node
     */
    record RoundPartitions(
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> nodes) implements LinkFault {

        public RoundPartitions {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            nodes = List.copyOf(nodes);
        }

        /** Returns a copy that ends after {@code time}. */
        public RoundPartitions lasting(Duration time) {
            return new RoundPartitions(at, time, nodes);
        }

        @Override
        public List<NodeTarget> targets() {
            return nodes;
        }

        @Override
        public RoundPartitions aimed(UnaryOperator<NodeTarget> aim) {
            return new RoundPartitions(at, lasts, each(nodes, aim));
        }
    }

    private static List<NodeTarget> both(List<NodeTarget> some, List<NodeTarget> others) {
        List<NodeTarget> all = new ArrayList<>(some);
        all.addAll(others);
        return List.copyOf(all);
    }

    private static List<NodeTarget> each(List<NodeTarget> targets, UnaryOperator<NodeTarget> aim) {
        return targets.stream().map(aim).toList();
    }
}
