package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.Share;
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
                LinkFault.DelayMessages {

    /** How long it lasts, or null: until it is healed. */
    @Nullable
    Duration lasts();

    @Override
    default @Nullable Duration window() {
        return lasts();
    }

    /**
     * The network falls into groups. Two nodes reach each other if some group has both of them, or if one of them is in
     * no group: nodes that no group names, such as clients, keep contact to all. Groups may share nodes, which makes
     * bridges and rings; {@link Partitions} has the usual shapes.
     *
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param groups at least one; a single group is cut off from nobody
     */
    record Partition(Duration at, @Nullable Duration lasts, List<List<NodeTarget>> groups) implements LinkFault {

        /** Copies the groups and checks them. */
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

        /** A copy that ends after this time. */
        public Partition lasting(Duration time) {
            return new Partition(at, time, groups);
        }

        /** A copy with one more group. */
        public Partition withGroup(int... ids) {
            return new Partition(
                    at,
                    lasts,
                    Stream.concat(groups.stream(), Stream.of(Faults.targets(ids)))
                            .toList());
        }

        @Override
        public List<NodeTarget> targets() {
            return groups.stream().flatMap(List::stream).toList();
        }

        @Override
        public Partition aimed(UnaryOperator<NodeTarget> aim) {
            return new Partition(
                    at, lasts, groups.stream().map(group -> each(group, aim)).toList());
        }
    }

    /** A node is cut off from all other replicas, in both directions. Clients reach it, as no group names them. */
    record Isolate(NodeTarget node, Duration at, @Nullable Duration lasts) implements LinkFault {

        /** Checks the durations. */
        public Isolate {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** A copy that ends after this time. */
        public Isolate lasting(Duration time) {
            return new Isolate(node, at, time);
        }

        @Override
        public List<NodeTarget> targets() {
            return List.of(node);
        }

        @Override
        public Isolate aimed(UnaryOperator<NodeTarget> aim) {
            return new Isolate(aim.apply(node), at, lasts);
        }
    }

    /**
     * An asymmetric partition: messages are lost in one direction and arrive in the other.
     *
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param from senders whose messages are lost; if empty, all replicas that are not in {@code to}
     * @param to receivers that they do not reach; if empty, all replicas that are not in {@code from}
     */
    record OneWay(
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> from,
            @Default("[]") List<NodeTarget> to)
            implements LinkFault {

        /** Copies the lists and checks that one side is named. */
        public OneWay {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            from = List.copyOf(from);
            to = List.copyOf(to);
            if (from.isEmpty() && to.isEmpty()) {
                throw new IllegalArgumentException("from=[] must name a node if to=[] names none");
            }
        }

        /** A copy that ends after this time. */
        public OneWay lasting(Duration time) {
            return new OneWay(at, time, from, to);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public OneWay aimed(UnaryOperator<NodeTarget> aim) {
            return new OneWay(at, lasts, each(from, aim), each(to, aim));
        }
    }

    /**
     * Links are bad. Probabilities are those of {@link dev.lockstep.network.NetworkConfig}, on top of what the network
     * does anyway.
     *
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param from senders; if empty, all nodes
     * @param to receivers; if empty, all nodes
     * @param delay added to each message
     * @param loss probability that a message is lost
     * @param duplicate probability that a message arrives twice
     * @param reorder probability that a message is held up
     * @param corrupt probability that a message is damaged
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
            @Share @Default("0.0") double corrupt)
            implements LinkFault {

        /** Copies the lists and checks the probabilities. */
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

        /** A copy that ends after this time. */
        public Degrade lasting(Duration time) {
            return new Degrade(at, time, from, to, delay, loss, duplicate, reorder, corrupt);
        }

        /** A copy that affects only messages from these nodes. */
        public Degrade onlyFrom(int... ids) {
            return new Degrade(at, lasts, Faults.targets(ids), to, delay, loss, duplicate, reorder, corrupt);
        }

        /** A copy that affects only messages from these nodes, given by role or id. */
        public Degrade onlyFrom(String... roles) {
            return new Degrade(at, lasts, Faults.targets(roles), to, delay, loss, duplicate, reorder, corrupt);
        }

        /** A copy that affects only messages to these nodes. */
        public Degrade onlyTo(int... ids) {
            return new Degrade(at, lasts, from, Faults.targets(ids), delay, loss, duplicate, reorder, corrupt);
        }

        /** A copy that affects only messages to these nodes, given by role or id. */
        public Degrade onlyTo(String... roles) {
            return new Degrade(at, lasts, from, Faults.targets(roles), delay, loss, duplicate, reorder, corrupt);
        }

        /** A copy that drops messages with this probability. */
        public Degrade withLoss(double probability) {
            return new Degrade(at, lasts, from, to, delay, probability, duplicate, reorder, corrupt);
        }

        /** A copy that duplicates messages with this probability. */
        public Degrade withDuplication(double probability) {
            return new Degrade(at, lasts, from, to, delay, loss, probability, reorder, corrupt);
        }

        /** A copy that reorders messages with this probability. */
        public Degrade withReordering(double probability) {
            return new Degrade(at, lasts, from, to, delay, loss, duplicate, probability, corrupt);
        }

        /** A copy that corrupts messages with this probability. */
        public Degrade withCorruption(double probability) {
            return new Degrade(at, lasts, from, to, delay, loss, duplicate, reorder, probability);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public Degrade aimed(UnaryOperator<NodeTarget> aim) {
            return new Degrade(at, lasts, each(from, aim), each(to, aim), delay, loss, duplicate, reorder, corrupt);
        }
    }

    /**
     * Messages of one type are dropped. An in-order link does not retransmit them, and delivers the others as usual.
     *
     * @param type the name of the messages in the traffic table: {@link dev.lockstep.node.Message#kindName}
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param from senders; if empty, all nodes
     * @param to receivers; if empty, all nodes
     * @param share probability that a message of the type is dropped
     */
    record DropMessages(
            String type,
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> from,
            @Default("[]") List<NodeTarget> to,
            @Share @Default("1.0") double share)
            implements LinkFault {

        /** Copies the lists and checks the values. */
        public DropMessages {
            FaultText.requireType(type);
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            from = List.copyOf(from);
            to = List.copyOf(to);
            Quantities.requireProbability("share", share);
        }

        /** A copy that ends after this time. */
        public DropMessages lasting(Duration time) {
            return new DropMessages(type, at, time, from, to, share);
        }

        /** A copy that affects only messages from these nodes. */
        public DropMessages onlyFrom(int... ids) {
            return new DropMessages(type, at, lasts, Faults.targets(ids), to, share);
        }

        /** A copy that affects only messages from these nodes, given by role or id. */
        public DropMessages onlyFrom(String... roles) {
            return new DropMessages(type, at, lasts, Faults.targets(roles), to, share);
        }

        /** A copy that affects only messages to these nodes. */
        public DropMessages onlyTo(int... ids) {
            return new DropMessages(type, at, lasts, from, Faults.targets(ids), share);
        }

        /** A copy that affects only messages to these nodes, given by role or id. */
        public DropMessages onlyTo(String... roles) {
            return new DropMessages(type, at, lasts, from, Faults.targets(roles), share);
        }

        /** A copy that affects each message of the type with this probability. */
        public DropMessages withShare(double probability) {
            return new DropMessages(type, at, lasts, from, to, probability);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public DropMessages aimed(UnaryOperator<NodeTarget> aim) {
            return new DropMessages(type, at, lasts, each(from, aim), each(to, aim), share);
        }
    }

    /**
     * Messages of one type are delayed. On an in-order link, later messages wait for them.
     *
     * @param type the name of the messages in the traffic table: {@link dev.lockstep.node.Message#kindName}
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param from senders; if empty, all nodes
     * @param to receivers; if empty, all nodes
     * @param delay added to each affected message
     * @param share probability that a message of the type is delayed
     */
    record DelayMessages(
            String type,
            Duration at,
            @Nullable Duration lasts,
            @Default("[]") List<NodeTarget> from,
            @Default("[]") List<NodeTarget> to,
            DurationDistribution delay,
            @Share @Default("1.0") double share)
            implements LinkFault {

        /** Copies the lists and checks the values. */
        public DelayMessages {
            FaultText.requireType(type);
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            from = List.copyOf(from);
            to = List.copyOf(to);
            Quantities.requireProbability("share", share);
        }

        /** A copy that ends after this time. */
        public DelayMessages lasting(Duration time) {
            return new DelayMessages(type, at, time, from, to, delay, share);
        }

        /** A copy that affects only messages from these nodes. */
        public DelayMessages onlyFrom(int... ids) {
            return new DelayMessages(type, at, lasts, Faults.targets(ids), to, delay, share);
        }

        /** A copy that affects only messages from these nodes, given by role or id. */
        public DelayMessages onlyFrom(String... roles) {
            return new DelayMessages(type, at, lasts, Faults.targets(roles), to, delay, share);
        }

        /** A copy that affects only messages to these nodes. */
        public DelayMessages onlyTo(int... ids) {
            return new DelayMessages(type, at, lasts, from, Faults.targets(ids), delay, share);
        }

        /** A copy that affects only messages to these nodes, given by role or id. */
        public DelayMessages onlyTo(String... roles) {
            return new DelayMessages(type, at, lasts, from, Faults.targets(roles), delay, share);
        }

        /** A copy that affects each message of the type with this probability. */
        public DelayMessages withShare(double probability) {
            return new DelayMessages(type, at, lasts, from, to, delay, probability);
        }

        @Override
        public List<NodeTarget> targets() {
            return both(from, to);
        }

        @Override
        public DelayMessages aimed(UnaryOperator<NodeTarget> aim) {
            return new DelayMessages(type, at, lasts, each(from, aim), each(to, aim), delay, share);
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
