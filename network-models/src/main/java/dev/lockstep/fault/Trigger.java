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
 * Injects other faults when a node performs a given action. Without a delay, they begin immediately after that event
 * and before any other. Example: {@code trigger: {when: SYNC, lasts: 5s, inject: [crash: {node: self, lasts: 1s}]}}.
 *
 * <p>A {@link Fault.Heal} disarms the trigger, ends the faults it has injected and cancels the pending ones. Available
 * in virtual time only.
 *
 * @param when the action to match
 * @param type the type of the event, message, timer or storage operation, as described for {@code when}; null matches
 *     any type
 * @param nodes the nodes to watch; if empty, all replicas and clients. A role is evaluated on each action: {@code any}
 *     matches every replica, and {@code follower} every replica except the leader
 * @param at the time at which the trigger is armed. The nodes first start before a trigger at {@code 0s} is armed, so
 *     {@code Started} does not match that start
 * @param lasts how long it stays armed, or null to stay armed until healed
 * @param nth the trigger fires on every nth match, counted across all watched nodes
 * @param times the maximum number of firings, up to 1,000
 * @param delay the delay after a firing; the {@code at} of each injected fault is added to it
 * @param inject the faults to inject on each firing: any except {@code byzantine}, {@code restoreBackup} and
 *     {@code trigger}. They may target {@code self}, the node that fired, and its {@code peer}
 * @param healthTimeout null to match actions. Otherwise this is a rolling restart, which matches nothing: it injects its
 *     faults one at a time, each once the cluster is healthy and {@code delay} has passed since the previous one ended.
 *     It halts if the cluster is still unhealthy this much later. Within that time, a fault also waits for its own
 *     {@code at}, which counts from that of the trigger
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
        List<Fault> inject,
        @Nullable Duration healthTimeout)
        implements Fault {

    /** The node that fired the trigger. Valid only in an injected fault. */
    public static final NodeTarget SELF = NodeTarget.role("self");

    /**
     * The other endpoint of the message that fired the trigger. For an emitted event, it is the node whose message the
     * emitting node has handled last, such as the server of its session. Valid only in an injected fault. Messages and
     * events without a peer do not match.
     */
    public static final NodeTarget PEER = NodeTarget.role("peer");

    /** Bounds the size of the run result, which records the faults of every firing. */
    private static final int MAX_TIMES = 1_000;

    @Internal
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
        if (healthTimeout != null) {
            Quantities.requirePositive("healthTimeout", healthTimeout);
        }
    }

    /** Creates a trigger that matches actions. */
    public Trigger(
            TriggerPoint when,
            @Nullable String type,
            List<NodeTarget> nodes,
            Duration at,
            @Nullable Duration lasts,
            int nth,
            int times,
            Duration delay,
            List<Fault> inject) {
        this(when, type, nodes, at, lasts, nth, times, delay, inject, null);
    }

    /**
     * Returns whether a trigger can inject faults of the given class. Three kinds are excluded: a heal does not end
     * Byzantine behaviour, a backup must be taken before its fault begins, and triggers do not nest.
     */
    @Internal
    public static boolean canInject(Class<?> kind) {
        return kind != NodeFault.Byzantine.class && kind != DataFault.RestoreBackup.class && kind != Trigger.class;
    }

    /** Rejects a trigger that could inject more faults than the limit for repeated plans. */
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
        if (targetsPeer(fault)
                && when != TriggerPoint.EMIT
                && when != TriggerPoint.SEND
                && when != TriggerPoint.RECEIVE) {
            throw new IllegalArgumentException(
                    "when=" + when + " must be EMIT, SEND or RECEIVE if a fault targets peer");
        }
    }

    /** Returns a copy that stays armed for {@code time}. */
    public Trigger lasting(Duration time) {
        return new Trigger(when, type, nodes, at, time, nth, times, delay, inject, healthTimeout);
    }

    /** Returns a copy that watches only the given nodes. */
    public Trigger onlyOn(int... ids) {
        return new Trigger(when, type, Faults.targets(ids), at, lasts, nth, times, delay, inject, healthTimeout);
    }

    /** Returns a copy that watches only the given roles or ids. */
    public Trigger onlyOn(String... roles) {
        return new Trigger(when, type, Faults.targets(roles), at, lasts, nth, times, delay, inject, healthTimeout);
    }

    /** Returns a copy that fires on every nth match. */
    public Trigger withNth(int match) {
        return new Trigger(when, type, nodes, at, lasts, match, times, delay, inject, healthTimeout);
    }

    /** Returns a copy that fires at most {@code firings} times. */
    public Trigger withTimes(int firings) {
        return new Trigger(when, type, nodes, at, lasts, nth, firings, delay, inject, healthTimeout);
    }

    /** Returns a copy that waits for {@code time} after each firing. */
    public Trigger withDelay(Duration time) {
        return new Trigger(when, type, nodes, at, lasts, nth, times, time, inject, healthTimeout);
    }

    /** Returns a copy that injects the given faults instead. */
    public Trigger injecting(List<Fault> faults) {
        return new Trigger(when, type, nodes, at, lasts, nth, times, delay, faults, healthTimeout);
    }

    @Override
    public @Nullable Duration window() {
        return lasts;
    }

    /** Returns the watched nodes and the targets of the injected faults, except {@link #SELF} and {@link #PEER}. */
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
        return new Trigger(
                when, type, nodes.stream().map(aim).toList(), at, lasts, nth, times, delay, faults, healthTimeout);
    }

    /** Returns whether {@code target} is resolved relative to a firing. */
    static boolean isRelative(NodeTarget target) {
        NodeTarget node = MachineTargets.selector(target);
        return node.equals(SELF) || node.equals(PEER);
    }

    /** Returns whether a fault targets {@link #PEER} or its machine. */
    static boolean targetsPeer(Fault fault) {
        return fault.targets().stream().map(MachineTargets::selector).anyMatch(PEER::equals);
    }
}
