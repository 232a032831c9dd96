package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.Share;
import dev.lockstep.host.DiskFate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A fault of one node: of its process, its disk, its speed, its clock or its honesty. */
public sealed interface NodeFault extends Fault
        permits NodeFault.Crash,
                NodeFault.Restart,
                NodeFault.Reboot,
                NodeFault.Pause,
                NodeFault.Slow,
                NodeFault.Clock,
                NodeFault.Byzantine,
                NodeFault.DiskErrors,
                NodeFault.DiskFull,
                NodeFault.MemoryPressure,
                NodeFault.Stall,
                NodeFault.Stop,
                DataFault {

    /** The node that has it. */
    NodeTarget node();

    @Override
    default List<NodeTarget> targets() {
        return List.of(node());
    }

    /**
     * A node crashes; its disk fares as said.
     *
     * @param node which
     * @param at when
     * @param restartAfter how long it stays down, or null: until it is healed or restarted
     * @param disk what becomes of its storage
     */
    record Crash(
            NodeTarget node,
            Duration at,
            @Nullable Duration restartAfter,
            @Default("KEEP") DiskFate disk) implements NodeFault {

        /** Checks the durations. */
        public Crash {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("restartAfter", restartAfter);
        }

        /** A copy in which the node restarts after this time. */
        public Crash lasting(Duration time) {
            return new Crash(node, at, time, disk);
        }

        /** A copy that leaves the disk in this state. */
        public Crash withDisk(DiskFate state) {
            return new Crash(node, at, restartAfter, state);
        }

        @Override
        public @Nullable Duration window() {
            return restartAfter;
        }

        @Override
        public Crash aimed(UnaryOperator<NodeTarget> aim) {
            return new Crash(aim.apply(node), at, restartAfter, disk);
        }
    }

    /**
     * A node stops gracefully, as on SIGTERM, and keeps its disk. A replica of a protocol that supports it receives {@link
     * dev.lockstep.protocol.Shutdown}, and exits when it is ready. Any other node exits at once.
     *
     * @param node the node to stop
     * @param at the time of the signal
     * @param restartAfter the time from the signal to the restart, or null: until it is healed or restarted
     * @param timeout the time after which a node that is not ready is killed. It is also killed when its restart is due
     */
    record Stop(
            NodeTarget node,
            Duration at,
            @Nullable Duration restartAfter,
            @Default("30s") Duration timeout) implements NodeFault {

        static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

        /** Checks the durations. */
        public Stop {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("restartAfter", restartAfter);
            Quantities.requireNotNegative("timeout", timeout);
        }

        /** A copy in which the node restarts this long after the signal. */
        public Stop lasting(Duration time) {
            return new Stop(node, at, time, timeout);
        }

        /** A copy in which the node is killed if it is not ready after this time. */
        public Stop withTimeout(Duration time) {
            return new Stop(node, at, restartAfter, time);
        }

        @Override
        public @Nullable Duration window() {
            return restartAfter;
        }

        @Override
        public Stop aimed(UnaryOperator<NodeTarget> aim) {
            return new Stop(aim.apply(node), at, restartAfter, timeout);
        }
    }

    /** A node that is down starts again, whatever crashes it was to stay down for. */
    record Restart(NodeTarget node, Duration at) implements NodeFault {

        /** Checks the duration. */
        public Restart {
            Quantities.requireNotNegative("at", at);
        }

        @Override
        public Duration window() {
            return Duration.ZERO;
        }

        @Override
        public Restart aimed(UnaryOperator<NodeTarget> aim) {
            return new Restart(aim.apply(node), at);
        }
    }

    /**
     * A watchdog outside the reach of the node, such as a secure co-processor, reboots it from an image that nobody can
     * change: the node stops, whatever it was about to do, its Byzantine windows end, and it starts again as a correct one.
     * Its disk stays what the node has made of it. A protocol with proactive recovery takes it from there.
     *
     * @param node which
     * @param at when
     * @param takes how long it is down
     */
    record Reboot(NodeTarget node, Duration at, Duration takes) implements NodeFault {

        /** Checks the durations. */
        public Reboot {
            Quantities.requireNotNegative("at", at);
            Quantities.requireNotNegative("takes", takes);
        }

        /**
         * Reboots of the nodes from 0 on, one after the other, again and again.
         *
         * @param nodes number of nodes
         * @param first when the first one is rebooted
         * @param every time from one reboot to the next
         * @param takes how long each is down
         * @param until no reboot begins at this time or later
         */
        public static List<Reboot> inTurn(int nodes, Duration first, Duration every, Duration takes, Duration until) {
            Quantities.requirePositive("every", every);
            List<Reboot> reboots = new ArrayList<>();
            for (Duration at = first; at.compareTo(until) < 0; at = at.plus(every)) {
                reboots.add(new Reboot(NodeTarget.node(reboots.size() % nodes), at, takes));
            }
            return reboots;
        }

        @Override
        public Duration window() {
            return takes;
        }

        @Override
        public Reboot aimed(UnaryOperator<NodeTarget> aim) {
            return new Reboot(aim.apply(node), at, takes);
        }
    }

    /** A node freezes and its inbox fills, as in a long garbage collection or the migration of its machine. */
    record Pause(NodeTarget node, Duration at, @Nullable Duration lasts) implements NodeFault {

        /** Checks the durations. */
        public Pause {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public Pause aimed(UnaryOperator<NodeTarget> aim) {
            return new Pause(aim.apply(node), at, lasts);
        }
    }

    /**
     * A node is slow.
     *
     * @param node which
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param cpuFactor of the CPU time that work takes; above 0, 1 for no change
     * @param diskFactor of the time that writes and syncs take; above 0, 1 for no change
     */
    record Slow(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("1.0") double cpuFactor,
            @Default("1.0") double diskFactor)
            implements NodeFault {

        /** Checks durations and factors. */
        public Slow {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            Quantities.requirePositive("cpuFactor", cpuFactor);
            Quantities.requirePositive("diskFactor", diskFactor);
        }

        /** A copy in which writes and syncs take this many times as long. */
        public Slow withDiskFactor(double factor) {
            return new Slow(node, at, lasts, cpuFactor, factor);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public Slow aimed(UnaryOperator<NodeTarget> aim) {
            return new Slow(aim.apply(node), at, lasts, cpuFactor, diskFactor);
        }
    }

    /**
     * The disk of a node has errors: writes and flushes fail. Code that was not written for Lockstep sees it as an
     * {@code IOException} of {@code dev.lockstep.hosting.Disk}; the process of any other node ends at its next write or sync,
     * loses what was not synced, and starts again when the disk works.
     *
     * @param node which
     * @param at when
     * @param lasts how long, or null: until it is healed
     */
    record DiskErrors(
            NodeTarget node, Duration at, @Nullable Duration lasts) implements NodeFault {

        /** Checks the durations. */
        public DiskErrors {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** A copy that ends after this time. */
        public DiskErrors lasting(Duration time) {
            return new DiskErrors(node, at, time);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public DiskErrors aimed(UnaryOperator<NodeTarget> aim) {
            return new DiskErrors(aim.apply(node), at, lasts);
        }
    }

    /**
     * The disk of a node is full: writes that take room fail, as with {@link DiskErrors}. Nothing is lost of what was written
     * before, and it can be synced and removed.
     *
     * @param node which
     * @param at when
     * @param lasts how long, or null: until it is healed
     */
    record DiskFull(NodeTarget node, Duration at, @Nullable Duration lasts) implements NodeFault {

        /** Checks the durations. */
        public DiskFull {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** A copy that ends after this time. */
        public DiskFull lasting(Duration time) {
            return new DiskFull(node, at, time);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public DiskFull aimed(UnaryOperator<NodeTarget> aim) {
            return new DiskFull(aim.apply(node), at, lasts);
        }
    }

    /**
     * A node is short of memory, so that its garbage collections are long and many. Each is a {@link Pause}; the first begins at
     * once, and the last ends with the window.
     *
     * @param node which
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param collection how long one takes; a millisecond at least
     * @param between how long the node runs from one to the next in the mean, exponentially distributed; above zero
     */
    record MemoryPressure(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("200ms") Duration collection,
            @Default("1s") Duration between)
            implements NodeFault {

        /** Checks the durations. */
        public MemoryPressure {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            Quantities.requirePositive("between", between);
            if (collection.toMillis() < 1) {
                throw new IllegalArgumentException(
                        "collection=" + DurationText.format(collection) + " must be at least 1ms");
            }
        }

        /** A copy in which each garbage collection takes this long. */
        public MemoryPressure withCollection(Duration time) {
            return new MemoryPressure(node, at, lasts, time, between);
        }

        /** A copy with this mean time between garbage collections. */
        public MemoryPressure withInterval(Duration mean) {
            return new MemoryPressure(node, at, lasts, collection, mean);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public MemoryPressure aimed(UnaryOperator<NodeTarget> aim) {
            return new MemoryPressure(aim.apply(node), at, lasts, collection, between);
        }
    }

    /**
     * A pause of messages only, as of a process whose threads for the network get no CPU: what the node sends and what it is sent
     * waits in it until the end, while its timers expire and its disk works.
     *
     * @param node which
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param sendsBlock whether each timer stands for a thread that hangs in its first send, as the loops of memberlist would: a
     *     timer at which the node has sent something expires next when the stall is over
     */
    record Stall(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("false") boolean sendsBlock) implements NodeFault {

        /** Checks the durations. */
        public Stall {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** A copy with another value of {@link #sendsBlock()}. */
        public Stall withSendsBlock(boolean block) {
            return new Stall(node, at, lasts, block);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public Stall aimed(UnaryOperator<NodeTarget> aim) {
            return new Stall(aim.apply(node), at, lasts, sendsBlock);
        }
    }

    /**
     * A node's clock is wrong. At the end of the window it steps back by as much, and the drift ends.
     *
     * @param node which
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param step added to the time of day at the beginning; may be negative
     * @param driftPartsPerMillion how much faster than true time the node's clocks run; at least -500,000, at most
     *     1,000,000
     */
    record Clock(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("0s") Duration step,
            @Default("0.0") double driftPartsPerMillion)
            implements NodeFault {

        /** Smallest drift that a host can model. */
        public static final double MIN_DRIFT = -500_000;

        /** Largest drift that a host can model. */
        public static final double MAX_DRIFT = 1_000_000;

        /** Checks durations and drift. */
        public Clock {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            if (!(driftPartsPerMillion >= MIN_DRIFT && driftPartsPerMillion <= MAX_DRIFT)) {
                throw new IllegalArgumentException(
                        "driftPartsPerMillion=" + driftPartsPerMillion + " must be between -500000 and 1000000");
            }
        }

        /** A copy that ends after this time. */
        public Clock lasting(Duration time) {
            return new Clock(node, at, time, step, driftPartsPerMillion);
        }

        /** A copy in which the clock also drifts. */
        public Clock withDrift(double partsPerMillion) {
            return new Clock(node, at, lasts, step, partsPerMillion);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public Clock aimed(UnaryOperator<NodeTarget> aim) {
            return new Clock(aim.apply(node), at, lasts, step, driftPartsPerMillion);
        }
    }

    /**
     * A node is Byzantine: it does not do what its protocol says. It can say what it likes in its own name, but not in
     * that of another node.
     *
     * @param node which
     * @param at when it begins
     * @param lasts how long, or null: for ever, as nothing heals it
     * @param behaviour name of what it does; which there are is up to the protocol, beside {@code silent}, {@code replay}
     *     and {@code twins}
     * @param share part of the messages to victims that the behaviour is applied to; above 0, at most 1. A message that is
     *     said to several victims is chosen for all or for none
     * @param victims the nodes that it lies to; empty means all. Nodes with the same behaviour and the same victims collude
     */
    record Byzantine(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            String behaviour,
            @Share @Default("1.0") double share,
            @Default("[]") List<NodeTarget> victims)
            implements NodeFault {

        /** Checks durations and share. */
        public Byzantine {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            victims = List.copyOf(victims);
            if (!(share > 0 && share <= 1)) {
                throw new IllegalArgumentException("share=" + share + " must be above 0 and at most 1");
            }
        }

        /** A copy that ends after this time. */
        public Byzantine lasting(Duration time) {
            return new Byzantine(node, at, time, behaviour, share, victims);
        }

        /** A copy that affects only this fraction of the messages. */
        public Byzantine withShare(double fraction) {
            return new Byzantine(node, at, lasts, behaviour, fraction, victims);
        }

        /** A copy that affects only messages to these nodes. */
        public Byzantine against(int... ids) {
            return new Byzantine(node, at, lasts, behaviour, share, Faults.targets(ids));
        }

        /** A copy that affects only messages to these nodes, given by role or id. */
        public Byzantine against(String... roles) {
            return new Byzantine(node, at, lasts, behaviour, share, Faults.targets(roles));
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public boolean isHealed() {
            return false;
        }

        @Override
        public List<NodeTarget> targets() {
            List<NodeTarget> targets = new ArrayList<>(victims);
            targets.add(0, node);
            return targets;
        }

        @Override
        public Byzantine aimed(UnaryOperator<NodeTarget> aim) {
            return new Byzantine(
                    aim.apply(node),
                    at,
                    lasts,
                    behaviour,
                    share,
                    victims.stream().map(aim).toList());
        }
    }
}
