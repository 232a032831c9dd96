package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One fault with its window. In text an object with one field, such as {@code crash: {node: leader, at: 60s}}.
 *
 * <p>A window begins at {@code at}, in true time since the run began, and ends after {@link #window()}, or never except
 * by a {@link Heal}. When it ends, what it did is undone. Windows may overlap; {@link FaultInjector} says what then.
 */
public sealed interface Fault permits NodeFault, LinkFault, Trigger, Fault.Heal, Fault.Overload {

    /** When it begins. */
    Duration at();

    /** How long it lasts, or null if it has no end of its own. Zero for what happens at one instant. */
    @Nullable
    Duration window();

    /** Whether a {@link Heal} ends it. */
    default boolean isHealed() {
        return true;
    }

    /** The nodes that it names. */
    List<NodeTarget> targets();

    /** The same fault with each of its targets replaced. */
    Fault aimed(UnaryOperator<NodeTarget> aim);

    /**
     * The fault in one line for people, such as {@code crash node 1 at 2m, restart after 30s}. What does nothing is left
     * out. The form that can be read again is that of {@link FaultPlan#toYaml()}.
     */
    default String text() {
        return FaultType.handler(this).text(this);
    }

    /**
     * Ends every window that is open: links work, nodes that are down restart, clocks go right. Only {@link
     * NodeFault.Byzantine} goes on: a system that survives liars must do so in good times, too.
     */
    record Heal(Duration at) implements Fault {

        /** Checks the duration. */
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
     * Other work takes CPU and disk of many machines at once: each node on them is {@link NodeFault.Slow}.
     *
     * @param at when
     * @param lasts how long, or null: until it is healed
     * @param count so many replicas, drawn from the seed; 0 if the nodes are named
     * @param nodes which; empty if they are drawn
     * @param cpuFactor of the CPU time that work takes; at least 1
     * @param diskFactor of the time that writes and syncs take; at least 1
     */
    record Overload(
            Duration at,
            @Nullable Duration lasts,
            @Default("0") int count,
            @Default("[]") List<NodeTarget> nodes,
            @Default("10.0") double cpuFactor,
            @Default("1.0") double diskFactor)
            implements Fault {

        /** Checks durations and factors, and that the nodes are either counted or named. */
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

        /** A copy in which CPU work takes this many times as long. */
        public Overload withCpuFactor(double factor) {
            return new Overload(at, lasts, count, nodes, factor, diskFactor);
        }

        /** A copy in which writes and syncs take this many times as long. */
        public Overload withDiskFactor(double factor) {
            return new Overload(at, lasts, count, nodes, cpuFactor, factor);
        }

        private static void requireSlower(String name, double factor) {
            if (!(factor >= 1 && Double.isFinite(factor))) {
                throw new IllegalArgumentException(name + "=" + factor + " must be a number of at least 1");
            }
        }

        /** The same on these nodes. */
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

    /** Checks the length of a window that may have no end. */
    static void requireWindow(String name, @Nullable Duration window) {
        if (window != null) {
            Quantities.requireNotNegative(name, window);
        }
    }
}
