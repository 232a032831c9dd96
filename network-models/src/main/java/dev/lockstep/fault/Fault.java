package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.Quantities;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A fault and the time window in which it is active. In YAML and JSON it is an object with a single field, such as
 * {@code crash: {node: leader, at: 60s}}.
 *
 * <p>The window opens at {@code at}, measured in true time from the start of the run. It closes after
 * {@link #window()}, or earlier by a {@link Heal}; the effects of the fault are then undone. {@link FaultInjector}
 * describes how overlapping windows combine.
 */
public sealed interface Fault permits NodeFault, LinkFault, Trigger, Fault.Heal, Fault.Overload {

    /** Returns the start time, relative to the start of the run. */
    Duration at();

    /** Returns the duration: zero for an instantaneous fault, or null if the fault does not end by itself. */
    @Nullable
    Duration window();

    /** Returns whether a {@link Heal} ends this fault. */
    default boolean isHealed() {
        return true;
    }

    /** Returns the nodes that this fault refers to. */
    List<NodeTarget> targets();

    /** Returns a copy with {@code aim} applied to each target. */
    Fault aimed(UnaryOperator<NodeTarget> aim);

    /**
     * Returns a one-line description, such as {@code crash node 1 at 2m, restart after 30s}. Settings without effect
     * are omitted. For a parseable form, use {@link FaultPlan#toYaml()}.
     */
    default String text() {
        return FaultType.handler(this).text(this);
    }

    /** Returns the {@link #text()} with the names that the nodes have in a cluster, such as {@code worker-1}. */
    @Internal
    default String text(Cluster cluster) {
        return FaultText.named(this, cluster).text();
    }

    /**
     * Ends all active faults: links recover, crashed nodes restart and clocks are corrected. Only Byzantine faults
     * continue, because a Byzantine fault-tolerant system must make progress despite them. Example:
     * {@code heal: {at: 90s}}.
     */
    record Heal(Duration at) implements Fault {

        public Heal {
            Quantities.requireNotNegative("at", at);
        }

        @Override
        public Duration window() {
            return Duration.ZERO;
        }

        @Override
        public List<NodeTarget> targets() {
            return List.of();
        }

        @Override
        public Heal aimed(UnaryOperator<NodeTarget> aim) {
            return this;
        }
    }

    /**
     * A competing load uses the CPU and disk of several machines at once, so that each affected node is {@code slow}.
     * Work with zero cost is unaffected. Example:
     * {@code overload: {count: 50, at: 20s, lasts: 10s, cpuFactor: 10, diskFactor: 1}}.
     *
     * @param lasts the duration, or null to last until healed
     * @param count the number of replicas to select from the seed; 0 if {@code nodes} is set
     * @param nodes the affected nodes; empty if {@code count} is set
     * @param cpuFactor the multiplier for CPU time; at least 1
     * @param diskFactor the multiplier for write and sync times; at least 1
     */
    record Overload(
            Duration at,
            @Nullable Duration lasts,
            @Default("0") int count,
            @Default("[]") List<NodeTarget> nodes,
            @Default("10.0") double cpuFactor,
            @Default("1.0") double diskFactor)
            implements Fault {

        /** Validates the durations and factors, and that exactly one of {@code count} and {@code nodes} is set. */
        public Overload {
            Quantities.requireNotNegative("at", at);
            Fault.requireWindow("lasts", lasts);
            nodes = nodes.stream().distinct().toList();
            if (nodes.isEmpty() ? count < 1 : count != 0) {
                throw new IllegalArgumentException(
                        "count=" + count + " must be at least 1, or omitted if nodes are listed");
            }
            requireSlower("cpuFactor", cpuFactor);
            requireSlower("diskFactor", diskFactor);
        }

        /** Returns a copy in which CPU work takes {@code factor} times as long. */
        public Overload withCpuFactor(double factor) {
            return new Overload(at, lasts, count, nodes, factor, diskFactor);
        }

        /** Returns a copy in which writes and syncs take {@code factor} times as long. */
        public Overload withDiskFactor(double factor) {
            return new Overload(at, lasts, count, nodes, cpuFactor, factor);
        }

        private static void requireSlower(String name, double factor) {
            if (!(factor >= 1 && Double.isFinite(factor))) {
                throw new IllegalArgumentException(name + "=" + factor + " must be a number of at least 1");
            }
        }

        /** Returns a copy that affects the given nodes instead. */
        public Overload on(List<NodeTarget> others) {
            return new Overload(at, lasts, 0, others, cpuFactor, diskFactor);
        }

        @Override
        public List<NodeTarget> targets() {
            return nodes;
        }

        @Override
        public @Nullable Duration window() {
            return lasts;
        }

        @Override
        public Overload aimed(UnaryOperator<NodeTarget> aim) {
            return new Overload(at, lasts, count, nodes.stream().map(aim).toList(), cpuFactor, diskFactor);
        }
    }

    /** Rejects a negative duration. Null, meaning unbounded, is allowed. */
    static void requireWindow(String name, @Nullable Duration window) {
        if (window != null) {
            Quantities.requireNotNegative(name, window);
        }
    }
}
