package dev.lockstep.fault;

import dev.lockstep.data.Default;
import dev.lockstep.data.Quantities;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Injects other faults when a node does something. Without a delay they begin directly after that event, before any other.
 *
 * <p>A {@link Fault.Heal} disarms it, ends what it has injected, and cancels what it has yet to inject. It runs in virtual time
 * only.
 *
 * @param when what a node must do
 * @param type of the event, message, timer or storage operation, as {@link TriggerPoint} names it; null for any
 * @param nodes which nodes count; if empty, all replicas and clients. A role is evaluated at each point, where {@code any} stands
 *     for every replica and {@code follower} for every replica except the leader
 * @param at when it is armed
 * @param lasts how long it is armed, or null: until it is healed
 * @param nth it fires at every nth match, counted over all its nodes
 * @param times how often it fires at most
 * @param delay from a firing to the time from which the injected faults count their own {@code at}
 * @param inject the faults of each firing, which may target {@link #SELF} and {@link #PEER}
 */
public record Trigger(
        TriggerPoint when,
        @Nullable String type,
        @Default("[]") List<NodeTarget> nodes,
        @Default("0s") Duration at,
        @Nullable Duration lasts,
        @Default("1") int nth,
        @Default("1") int times,
        @Default("0s") Duration delay,
        List<Fault> inject)
        implements Fault {

    /** In an injected fault: the node that fired the trigger. */
    public static final NodeTarget SELF = NodeTarget.role("self");

    /** In an injected fault: the other end of the message that fired the trigger. Messages without one do not match. */
    public static final NodeTarget PEER = NodeTarget.role("peer");

    /** Each firing adds its faults to the result of the run. */
    private static final int MAX_TIMES = 1_000;

    /** Copies the lists and checks the values. */
    public Trigger {
        if (type != null) {
            FaultText.requireType(type);
        }
        nodes = nodes.stream().distinct().toList();
        Quantities.requireNotNegative("at", at);
        Fault.requireWindow("lasts", lasts);
        if (nth < 1) {
            throw new IllegalArgumentException("nth=" + nth + " must be at least 1");
        }
        if (times < 1 || times > MAX_TIMES) {
            throw new IllegalArgumentException("times=" + times + " must be from 1 to " + MAX_TIMES);
        }
        Quantities.requireNotNegative("delay", delay);
        inject = List.copyOf(inject);
        Quantities.requireNotEmpty("inject", inject);
        requireFew(times, inject.size());
        for (int i = 0; i < inject.size(); i++) {
            requireInjectable("inject[" + i + "]", inject.get(i), when);
        }
    }

    /**
     * Whether a trigger can inject faults of a class. A heal does not end Byzantine behaviour, a backup must be taken before its
     * fault begins, and triggers do not nest.
     */
    @Internal
    public static boolean canInject(Class<?> kind) {
        return kind != NodeFault.Byzantine.class && kind != DataFault.RestoreBackup.class && kind != Trigger.class;
    }

    /** Rejects a trigger that could inject more faults than a repetition may yield. */
    @Internal
    public static void requireFew(int times, int faultsPerFiring) {
        long total = (long) times * faultsPerFiring;
        if (total > FaultPlan.MAX_REPEATED) {
            throw new IllegalArgumentException("inject=" + faultsPerFiring + " faults with times=" + times
                    + " must not yield more than " + FaultPlan.MAX_REPEATED + " faults, but yields " + total);
        }
    }

    private static void requireInjectable(String field, Fault fault, TriggerPoint when) {
        if (!canInject(fault.getClass())) {
            throw new IllegalArgumentException(
                    field + " must be a fault other than byzantine, restoreBackup and trigger");
        }
        if (fault.targets().contains(PEER) && when != TriggerPoint.SEND && when != TriggerPoint.RECEIVE) {
            throw new IllegalArgumentException("when=" + when + " must be SEND or RECEIVE if a fault targets peer");
        }
    }

    /** A copy that is armed for this time. */
    public Trigger lasting(Duration time) {
        return new Trigger(when, type, nodes, at, time, nth, times, delay, inject);
    }

    /** A copy that only these nodes fire. */
    public Trigger onlyOn(int... ids) {
        return new Trigger(when, type, Faults.targets(ids), at, lasts, nth, times, delay, inject);
    }

    /** A copy that only these nodes fire, given by role or id. */
    public Trigger onlyOn(String... roles) {
        return new Trigger(when, type, Faults.targets(roles), at, lasts, nth, times, delay, inject);
    }

    /** A copy that fires at every nth match. */
    public Trigger withNth(int match) {
        return new Trigger(when, type, nodes, at, lasts, match, times, delay, inject);
    }

    /** A copy that fires at most this often. */
    public Trigger withTimes(int firings) {
        return new Trigger(when, type, nodes, at, lasts, nth, firings, delay, inject);
    }

    /** A copy that waits this long after each firing. */
    public Trigger withDelay(Duration time) {
        return new Trigger(when, type, nodes, at, lasts, nth, times, time, inject);
    }

    /** A copy that injects these faults instead. */
    public Trigger injecting(List<Fault> faults) {
        return new Trigger(when, type, nodes, at, lasts, nth, times, delay, faults);
    }

    @Override
    public @Nullable Duration window() {
        return lasts;
    }

    /** Its own nodes and those of its faults, except {@link #SELF} and {@link #PEER}. */
    @Override
    public List<NodeTarget> targets() {
        Stream<NodeTarget> injected = inject.stream().flatMap(fault -> fault.targets().stream());
        return Stream.concat(nodes.stream(), injected.filter(target -> !isRelative(target)))
                .toList();
    }

    @Override
    public Trigger aimed(UnaryOperator<NodeTarget> aim) {
        List<Fault> faults = inject.stream()
                .map(fault -> fault.aimed(target -> isRelative(target) ? target : aim.apply(target)))
                .toList();
        return new Trigger(when, type, nodes.stream().map(aim).toList(), at, lasts, nth, times, delay, faults);
    }

    /** Whether a firing decides which node a target is. */
    static boolean isRelative(NodeTarget target) {
        return target.equals(SELF) || target.equals(PEER);
    }
}
