package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.PreviousRoles;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Generates bursts of faults in quick succession. A protocol stays in a transient state for only a few messages, and
 * independently timed faults rarely hit that window. Examples are a server that crashes again before it has synced its
 * recovered state, and a leader that is isolated while responses to it are in flight.
 */
final class FaultBurstGenerator {

    private static final double HALF = 0.5;
    private static final int MAX_BURSTS = 40;
    private static final int MAX_CRASHES = 6;
    private static final int MAX_ACTIONS = 3;
    private static final int MAX_ISOLATIONS = 5;

    private final long seed;
    private final FaultCatalog catalog;
    private final Deployment<?> deployment;
    private final TimeoutScale scale;
    private final FaultTiming times;
    private final IsolationGenerator isolations;
    private final List<String> roles;
    private final Duration healAt;
    private final boolean hasSlowdowns;
    private final List<Fault> faults = new ArrayList<>();
    private final DiskStalls disks;
    private final List<ScheduledAction> actions = new ArrayList<>();

    /**
     * Creates a generator for one run.
     *
     * @param hasSlowdowns whether other faults slow down replicas or their disks, which rules out disk stalls here
     */
    FaultBurstGenerator(long seed, FaultCatalog catalog, FaultTiming times, boolean hasSlowdowns) {
        this.seed = seed;
        this.catalog = catalog;
        this.deployment = catalog.deployment();
        this.times = times;
        this.disks = new DiskStalls(times);
        this.scale = times.scale();
        this.healAt = times.healAt();
        this.isolations = new IsolationGenerator(deployment.cluster(), scale);
        this.roles = deployment.roles().names();
        this.hasSlowdowns = hasSlowdowns;
    }

    /**
     * Generates bursts that begin between {@code from} and the healing.
     *
     * @param isAdministered whether a burst may include administrative actions
     */
    void generateFrom(Duration from, boolean isAdministered) {
        KeyedDraw all = new KeyedDraw(seed, "explore", "bursts", 0);
        double unit = all.unit("bursts");
        int bursts = all.happens("none", 0.3) ? 0 : 1 + (int) (unit * unit * MAX_BURSTS);
        for (int i = 0; i < bursts; i++) {
            KeyedDraw draw = new KeyedDraw(seed, "explore", "burst", i);
            Duration at = times.anyTimeFrom(draw, from);
            NodeTarget victim = NodeTarget.node(
                    (int) draw.below("victim", deployment.cluster().replicas()));
            if (draw.happens("crashes", HALF)) {
                addCrashes(draw, at, victim);
                continue;
            }
            if (isAdministered && draw.happens("action", HALF)) {
                at = addActions(draw, at);
            }
            if (draw.happens("comes back to crash", HALF)) {
                // the isolated replica has lost its role by then
                NodeTarget isolated = target(draw, victim);
                Duration rejoinAt = addIsolations(draw, at, isolated);
                addCrashes(
                        draw,
                        rejoinAt,
                        isolated.isRole() ? NodeTarget.role(PreviousRoles.previous(isolated.toString())) : victim);
            } else {
                addIsolations(draw, at, target(draw, victim));
            }
        }
    }

    /** Returns the generated faults in chronological order. */
    List<Fault> faults() {
        return faults.stream().sorted(Comparator.comparing(Fault::at)).toList();
    }

    /** Returns the generated administrative actions in chronological order. */
    List<ScheduledAction> actions() {
        return actions.stream()
                .sorted(Comparator.comparing(ScheduledAction::at))
                .toList();
    }

    /**
     * Adds a series of crashes, mostly of the same server, each with a random disk state. The server's disk may be
     * stalled throughout. It then lags behind the others, and each crash loses the writes that the previous one left
     * unsynced.
     */
    private void addCrashes(KeyedDraw draw, Duration begin, NodeTarget victim) {
        int replicas = deployment.cluster().replicas();
        Duration at = begin;
        int earlierCrashes = 1 + (int) draw.below("how many", MAX_CRASHES - 1);
        for (int i = 0; i < earlierCrashes; i++) {
            at = at.plus(times.brief(draw, "gap " + i));
            Duration down = times.capped(at, times.brief(draw, "down " + i));
            NodeTarget node = draw.happens("other " + i, 0.2)
                    ? NodeTarget.node((int) draw.below("which " + i, replicas))
                    : victim;
            add(catalog.crashOrKill(draw, String.valueOf(i), node, at, down));
            at = at.plus(down);
        }
        at = at.plus(times.brief(draw, "last gap"));
        // the last crash discards the backlog of the stalled disk
        boolean isStalled = !hasSlowdowns && draw.happens("hangs", HALF) && at.compareTo(healAt) < 0;
        if (isStalled) {
            disks.stall(victim, begin, at.minus(begin), times.stalledWrite(draw, "write"))
                    .ifPresent(this::add);
        }
        Duration down = times.capped(at, times.brief(draw, "last down"));
        DiskFate disk = draw.oneOf("last disk", isStalled ? DiskStalls.LOSSY_FATES : DiskStalls.SURVIVABLE_FATES);
        add(
                isStalled
                        ? FaultCatalog.crash(victim, at, down, disk)
                        : catalog.crashOrKill(draw, "last", victim, at, down, disk));
    }

    /**
     * Schedules a few simultaneous administrative actions, and returns a time at which they are likely to be in
     * progress.
     */
    private Duration addActions(KeyedDraw draw, Duration at) {
        int count = 1 + (int) draw.below("actions", MAX_ACTIONS);
        for (int i = 0; i < count; i++) {
            AdministrativeAction action =
                    deployment.randomAction(new KeyedDraw(draw.bits("action " + i), "explore", "action", i));
            if (action != null) {
                actions.add(new ScheduledAction(at, action));
            }
        }
        return at.plus(times.brief(draw, "answer"));
    }

    /**
     * Isolates a replica once, repeatedly, or in turn with others, and returns when the last isolation ends. The
     * replica stays connected to its clients, some of which may reach no other replica. Its messages may be delayed
     * before the isolation, and its links may be degraded afterwards.
     */
    private Duration addIsolations(KeyedDraw draw, Duration begin, NodeTarget target) {
        int count = draw.happens("once", HALF) ? 1 : 2 + (int) draw.below("cuts", MAX_ISOLATIONS - 1);
        List<NodeTarget> isolated = List.of(target);
        List<NodeTarget> all = IsolationGenerator.nodes(0, deployment.cluster().replicas());
        Duration at = begin;
        if (draw.happens("late", HALF)) {
            boolean isReceiver = draw.happens("receives late", 0.7);
            add(new LinkFault.Degrade(
                    begin,
                    times.capped(begin, scale.sample(draw, "late for", 0.1, 2)),
                    isReceiver ? all : isolated,
                    isReceiver ? isolated : all,
                    DurationDistribution.constant(scale.sample(draw, "delay", 0.1, 3)),
                    0,
                    0,
                    0,
                    0));
            at = at.plus(times.brief(draw, "before"));
        }
        Duration end = at;
        boolean takeTurns = draw.happens("in turns", 0.3);
        for (int i = 0; i < count; i++) {
            Duration lasts = times.capped(at, scale.sample(draw, "cut off " + i, HALF, 5));
            isolations.cut(draw, i, at, lasts, isolated.get(0)).forEach(this::add);
            end = at.plus(lasts);
            if (!hasSlowdowns && draw.happens("disks " + i, HALF)) {
                stallDisks(new KeyedDraw(draw.bits("disks"), "explore", "disks", i), at, lasts);
            }
            if (draw.happens("bad " + i, 0.3)) {
                degradeLinks(draw, end, isolated);
            }
            if (takeTurns) {
                // isolate another replica next: it may be the only one with the updates that this one missed
                KeyedDraw next = new KeyedDraw(draw.bits("next"), "explore", "next", i);
                isolated = List.of(target(next, next.oneOf("replica", all)));
                at = end;
            } else {
                // reconnect for a few messages, or for long enough to catch up
                at = end.plus(times.brief(draw, "back " + i));
            }
        }
        return end;
    }

    /**
     * Stalls disks during an isolation, so that the other replicas have made little progress when the isolated one
     * returns.
     */
    private void stallDisks(KeyedDraw draw, Duration at, Duration lasts) {
        boolean isShared = draw.happens("shared", HALF);
        Duration write = times.stalledWrite(draw, "write");
        for (NodeTarget replica :
                IsolationGenerator.nodes(0, deployment.cluster().replicas())) {
            if (isShared || draw.happens("hangs " + replica, HALF)) {
                disks.stall(replica, at, lasts, write).ifPresent(this::add);
            }
        }
    }

    /** Adds message loss and reordering to the links of a replica that has just reconnected. */
    private void degradeLinks(KeyedDraw draw, Duration at, List<NodeTarget> isolated) {
        Duration lasts = times.capped(at, scale.sample(draw, "bad for", 0.1, 2));
        Duration delay = scale.sample(draw, "bad delay", 0.01, 1);
        boolean isReceiver = draw.happens("receives badly", 0.7);
        add(new LinkFault.Degrade(
                at,
                lasts,
                isReceiver ? List.of() : isolated,
                isReceiver ? isolated : List.of(),
                DurationDistribution.uniform(Duration.ZERO, delay),
                draw.oneOf("bad loss", List.of(0.0, 0.3, 0.6)),
                0,
                0,
                0));
    }

    /** Returns the given replica or a role. Each fault resolves the role when it begins. */
    private NodeTarget target(KeyedDraw draw, NodeTarget victim) {
        return roles.isEmpty() || draw.happens("anybody", 0.3) ? victim : NodeTarget.role(draw.oneOf("role", roles));
    }

    private void add(Fault fault) {
        if (fault.at().compareTo(healAt) < 0) {
            faults.add(fault);
        }
    }
}
