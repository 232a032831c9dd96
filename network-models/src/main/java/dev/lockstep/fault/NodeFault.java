package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.Share;
import dev.lockstep.host.DiskFate;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** A fault of a single node: a process, disk, performance, clock or Byzantine fault. */
public sealed interface NodeFault extends Fault
        permits NodeFault.Crash,
                NodeFault.Kill,
                NodeFault.ResetConnection,
                NodeFault.Restart,
                NodeFault.Reboot,
                NodeFault.Pause,
                NodeFault.Slow,
                NodeFault.SlowThreads,
                NodeFault.Clock,
                NodeFault.Byzantine,
                NodeFault.DiskErrors,
                NodeFault.DiskFull,
                NodeFault.DiskHang,
                NodeFault.MemoryPressure,
                NodeFault.Stall,
                NodeFault.Stop,
                DataFault {

    /** Returns the affected node. */
    NodeTarget node();

    @Override
    default List<NodeTarget> targets() {
        return List.of(node());
    }

    /**
     * Crashes a node: its machine goes silent and loses its memory. Example:
     * {@code crash: {node: 1, at: 20s, restartAfter: 10s, disk: LOSE_UNSYNCED}}.
     *
     * @param node the node to crash
     * @param at the time of the crash
     * @param restartAfter how long the node stays down, or null to stay down until healed or restarted
     * @param disk the state of its storage after the crash
     */
    record Crash(
            NodeTarget node,
            Duration at,
            @Nullable Duration restartAfter,
            @Default("KEEP") DiskFate disk) implements NodeFault {

        public Crash {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("restartAfter", restartAfter);
        }

        /** Returns a copy in which the node restarts after {@code time}. */
        public Crash lasting(Duration time) {
            return new Crash(node, at, time, disk);
        }

        /** Returns a copy that leaves the disk in the given state. */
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
     * Kills a node's process, as with SIGKILL. Its machine keeps running: all writes survive, the node's sockets are
     * closed, and connections are refused until the restart. Clients fail over at once. Example:
     * {@code kill: {node: 1, at: 20s, restartAfter: 10s}}.
     *
     * @param node the node to kill
     * @param at the time of the signal
     * @param restartAfter how long the node stays down, or null to stay down until healed or restarted
     */
    record Kill(NodeTarget node, Duration at, @Nullable Duration restartAfter) implements NodeFault {

        public Kill {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("restartAfter", restartAfter);
        }

        /** Returns a copy in which the node restarts after {@code time}. */
        public Kill lasting(Duration time) {
            return new Kill(node, at, time);
        }

        @Override
        public @Nullable Duration window() {
            return restartAfter;
        }

        @Override
        public Kill aimed(UnaryOperator<NodeTarget> aim) {
            return new Kill(aim.apply(node), at, restartAfter);
        }
    }

    /**
     * Resets a node's TCP connections, so that reads and writes fail at both ends. In-order links lose the messages
     * that await a retransmission. New connections are unaffected. Example:
     * {@code resetConnection: {node: 1, at: 20s, peers: [2]}}.
     *
     * @param node the node whose connections are reset
     * @param at the time of the reset
     * @param peers the nodes at the other end; if empty, all other nodes
     */
    record ResetConnection(
            NodeTarget node, Duration at, @Default("[]") List<NodeTarget> peers) implements NodeFault {

        public ResetConnection {
            Quantities.requireNotNegative("at", at);
            peers = List.copyOf(peers);
        }

        /** Returns a copy that resets only the connections with the given nodes. */
        public ResetConnection withPeers(int... ids) {
            return new ResetConnection(node, at, Faults.targets(ids));
        }

        @Override
        public Duration window() {
            return Duration.ZERO;
        }

        @Override
        public List<NodeTarget> targets() {
            List<NodeTarget> all = new ArrayList<>(List.of(node));
            all.addAll(peers);
            return List.copyOf(all);
        }

        @Override
        public ResetConnection aimed(UnaryOperator<NodeTarget> aim) {
            return new ResetConnection(
                    aim.apply(node), at, peers.stream().map(aim).toList());
        }
    }

    /**
     * Stops a node gracefully, as on SIGTERM, and preserves its disk. If the protocol supports graceful shutdown, a
     * replica receives {@link dev.lockstep.protocol.Shutdown} and exits when it is ready. Any other node exits
     * immediately. Example: {@code stop: {node: 1, at: 20s, restartAfter: 10s, timeout: 30s}}.
     *
     * @param node the node to stop
     * @param at the time of the signal
     * @param restartAfter the time from the signal to the restart, or null to stay down until healed or restarted
     * @param timeout the time after which a node that is not ready is killed. It is also killed when its restart is due
     */
    record Stop(
            NodeTarget node,
            Duration at,
            @Nullable Duration restartAfter,
            @Default("30s") Duration timeout) implements NodeFault {

        static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

        public Stop {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("restartAfter", restartAfter);
            Quantities.requireNotNegative("timeout", timeout);
        }

        /** Returns a copy in which the node restarts {@code time} after the signal. */
        public Stop lasting(Duration time) {
            return new Stop(node, at, time, timeout);
        }

        /** Returns a copy in which the node is killed if it is not ready after {@code time}. */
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

    /**
     * Restarts a node that is down, ending all of its active crash faults early. Example:
     * {@code restart: {node: 1, at: 30s}}.
     */
    record Restart(NodeTarget node, Duration at) implements NodeFault {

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
     * Reboots a node from a read-only image, as a trusted watchdog such as a secure co-processor would. The node stops
     * immediately, its Byzantine faults end, and it restarts as a correct node. Its disk retains whatever the node
     * wrote; repairing that state is the task of the protocol's proactive recovery. Example:
     * {@code reboot: {node: 0, at: 8s, takes: 200ms}}.
     *
     * @param node the node to reboot
     * @param at the time of the reboot
     * @param takes how long the node is down; required
     */
    record Reboot(NodeTarget node, Duration at, Duration takes) implements NodeFault {

        public Reboot {
            Quantities.requireNotNegative("at", at);
            Quantities.requireNotNegative("takes", takes);
        }

        /**
         * Returns a round-robin schedule of reboots, starting with node 0.
         *
         * @param nodes the number of nodes
         * @param first the time of the first reboot
         * @param every the interval between consecutive reboots
         * @param takes how long each node is down
         * @param until the exclusive upper bound on start times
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

    /**
     * Freezes a node while messages queue in its inbox, as in a long garbage collection or a VM migration. Example:
     * {@code pause: {node: 1, at: 20s, lasts: 2s}}.
     *
     * @param lasts the duration, or null to last until healed
     */
    record Pause(NodeTarget node, Duration at, @Nullable Duration lasts) implements NodeFault {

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
     * Multiplies the CPU and disk times of work that starts during the fault, until the fault ends. Example:
     * {@code slow: {node: 1, at: 20s, lasts: 10s, cpuFactor: 20, diskFactor: 5}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param cpuFactor the multiplier for CPU time; positive, 1 for no change
     * @param diskFactor the multiplier for write and sync times; positive, 1 for no change
     */
    record Slow(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("1.0") double cpuFactor,
            @Default("1.0") double diskFactor)
            implements NodeFault {

        public Slow {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            Quantities.requirePositive("cpuFactor", cpuFactor);
            Quantities.requirePositive("diskFactor", diskFactor);
        }

        /** Returns a copy in which writes and syncs take {@code factor} times as long. */
        public Slow withDiskFactor(double factor) {
            return new Slow(node, at, lasts, cpuFactor, factor);
        }

        /** Returns whether nothing is more than ten times slower, which explains a backlog but no standstill. */
        @Internal
        public boolean hasModerateFactors() {
            return Math.max(cpuFactor, diskFactor) <= 10;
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
     * Holds some threads of a node when they start or wake up, so that timers, messages and other threads overtake
     * them. It requires a whole server or a threaded library, and continues across restarts. Example:
     * {@code slowThreads: {node: 1, at: 20s, lasts: 10s, threads: "applier.*", delay: 50ms}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param threads a regular expression for the whole name of a slow thread. If null, the seed selects about a quarter
     *     of the names, ignoring their numbers
     * @param delay the longest time for which a thread is held; positive. Each time is uniformly distributed
     * @param share the fraction of its wake-ups at which a slow thread is held, in (0, 1]
     */
    record SlowThreads(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Nullable String threads,
            @Default("50ms") Duration delay,
            @Share @Default("0.5") double share)
            implements NodeFault {

        public SlowThreads {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            Quantities.requirePositive("delay", delay);
            if (!(share > 0 && share <= 1)) {
                throw new IllegalArgumentException("share=" + share + " must be above 0 and at most 1");
            }
            try {
                Pattern.compile(Objects.requireNonNullElse(threads, ""));
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        "threads=" + threads + " must be a regular expression: " + e.getDescription(), e);
            }
        }

        /** Returns a copy that ends after {@code time}. */
        public SlowThreads lasting(Duration time) {
            return new SlowThreads(node, at, time, threads, delay, share);
        }

        /** Returns a copy that holds the threads whose whole name matches a regular expression. */
        public SlowThreads withThreads(String pattern) {
            return new SlowThreads(node, at, lasts, pattern, delay, share);
        }

        /** Returns whether the fault singles out threads by name, instead of holding all or those that the seed selects. */
        @Internal
        public boolean namesThreads() {
            return threads != null && !threads.equals(".*");
        }

        /** Returns a copy that holds a thread at the given fraction of its wake-ups. */
        public SlowThreads withShare(double fraction) {
            return new SlowThreads(node, at, lasts, threads, delay, fraction);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public SlowThreads aimed(UnaryOperator<NodeTarget> aim) {
            return new SlowThreads(aim.apply(node), at, lasts, threads, delay, share);
        }
    }

    /**
     * Makes writes and flushes fail on a node's disk. Hosted third-party code sees an {@code IOException} from
     * {@code dev.lockstep.hosting.Disk}. Any other node exits at its next write or sync, loses its unsynced data, and
     * restarts when the disk recovers. Example: {@code diskErrors: {node: 1, at: 20s, lasts: 1s}}.
     *
     * @param lasts the duration, or null to last until healed
     */
    record DiskErrors(
            NodeTarget node, Duration at, @Nullable Duration lasts) implements NodeFault {

        public DiskErrors {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** Returns a copy that ends after {@code time}. */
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
     * Fills a node's disk: writes that need space fail, as with {@code diskErrors}. Data written earlier is intact, and
     * can still be synced and removed. Example: {@code diskFull: {node: 1, at: 20s, lasts: 1s}}.
     *
     * @param lasts the duration, or null to last until healed
     */
    record DiskFull(NodeTarget node, Duration at, @Nullable Duration lasts) implements NodeFault {

        public DiskFull {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** Returns a copy that ends after {@code time}. */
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
     * Hangs a node's disk: its syncs, including those in progress, neither fail nor complete until it ends. The node
     * keeps running unless it waits for one. Real threads do not support it. Example:
     * {@code diskHang: {node: 1, at: 20s, lasts: 5s}}.
     *
     * @param lasts the duration, or null to last until healed
     */
    record DiskHang(NodeTarget node, Duration at, @Nullable Duration lasts) implements NodeFault {

        public DiskHang {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** Returns a copy that ends after {@code time}. */
        public DiskHang lasting(Duration time) {
            return new DiskHang(node, at, time);
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public DiskHang aimed(UnaryOperator<NodeTarget> aim) {
            return new DiskHang(aim.apply(node), at, lasts);
        }
    }

    /**
     * Puts a node under memory pressure, which causes long and frequent garbage collections. Each collection is a
     * {@code pause}. The first begins immediately, and the last ends no later than the fault. Example:
     * {@code memoryPressure: {node: 1, at: 20s, lasts: 10s, collection: 200ms, between: 1s}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param collection the duration of one collection; at least 1 ms
     * @param between the mean of the exponentially distributed time between collections; positive
     */
    record MemoryPressure(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("200ms") Duration collection,
            @Default("1s") Duration between)
            implements NodeFault {

        public MemoryPressure {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            Quantities.requirePositive("between", between);
            if (collection.toMillis() < 1) {
                throw new IllegalArgumentException(
                        "collection=" + DurationText.format(collection) + " must be at least 1ms");
            }
        }

        /** Returns a copy in which each garbage collection takes {@code time}. */
        public MemoryPressure withCollection(Duration time) {
            return new MemoryPressure(node, at, lasts, time, between);
        }

        /** Returns a copy with the given mean time between garbage collections. */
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
     * Pauses only the messaging of a node, as if its network threads were starved of CPU. Incoming and outgoing
     * messages are buffered until the stall ends, while timers and the disk keep running. Example:
     * {@code stall: {node: 1, at: 20s, lasts: 2s}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param sendsBlock whether each timer models a thread that blocks in its first send, like the loops of memberlist.
     *     A timer whose callback sent a message then does not fire again until the stall ends
     */
    record Stall(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("false") boolean sendsBlock) implements NodeFault {

        public Stall {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
        }

        /** Returns a copy with the given value of {@link #sendsBlock()}. */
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
     * Skews a node's clock. When the fault ends, the step is reverted and the drift stops. Example:
     * {@code clock: {node: 1, at: 20s, lasts: 10s, step: -1s, driftPartsPerMillion: 200}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param step the offset added to the time of day at the start; may be negative
     * @param driftPartsPerMillion how much faster than true time the node's clocks run; from -500,000 to 1,000,000
     */
    record Clock(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            @Default("0s") Duration step,
            @Default("0.0") double driftPartsPerMillion)
            implements NodeFault {

        /** The minimum drift that a host can model, in parts per million. */
        public static final double MIN_DRIFT = -500_000;

        /** The maximum drift that a host can model, in parts per million. */
        public static final double MAX_DRIFT = 1_000_000;

        public Clock {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            if (!(driftPartsPerMillion >= MIN_DRIFT && driftPartsPerMillion <= MAX_DRIFT)) {
                throw new IllegalArgumentException(
                        "driftPartsPerMillion=" + driftPartsPerMillion + " must be between -500000 and 1000000");
            }
        }

        /** Returns a copy that ends after {@code time}. */
        public Clock lasting(Duration time) {
            return new Clock(node, at, time, step, driftPartsPerMillion);
        }

        /** Returns a copy with the given drift. */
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
     * Makes a node deviate from its protocol. A Byzantine node can send arbitrary messages, but cannot impersonate
     * another node. Example: {@code byzantine: {node: 0, at: 5s, behaviour: equivocate}}.
     *
     * @param lasts the duration, or null for no limit. A {@code reboot} ends this fault, but a {@code heal} does not
     * @param behaviour how the node deviates from the protocol, as {@code lockstep list behaviours} names it
     * @param share the fraction of messages to victims that the behaviour applies to, in (0, 1]. A message sent to
     *     several victims is selected for all of them or for none
     * @param victims the nodes that receive the altered messages; empty means all. Nodes with the same behaviour and
     *     the same victims collude: they send consistent false messages
     */
    record Byzantine(
            NodeTarget node,
            Duration at,
            @Nullable Duration lasts,
            String behaviour,
            @Share @Default("1.0") double share,
            @Default("[]") List<NodeTarget> victims)
            implements NodeFault {

        public Byzantine {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            victims = List.copyOf(victims);
            if (!(share > 0 && share <= 1)) {
                throw new IllegalArgumentException("share=" + share + " must be above 0 and at most 1");
            }
        }

        /** Returns a copy that ends after {@code time}. */
        public Byzantine lasting(Duration time) {
            return new Byzantine(node, at, time, behaviour, share, victims);
        }

        /** Returns a copy that affects only the given fraction of messages. */
        public Byzantine withShare(double fraction) {
            return new Byzantine(node, at, lasts, behaviour, fraction, victims);
        }

        /** Returns a copy that affects only messages to the given nodes. */
        public Byzantine against(int... ids) {
            return new Byzantine(node, at, lasts, behaviour, share, Faults.targets(ids));
        }

        /** Returns a copy that affects only messages to the given roles or ids. */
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
