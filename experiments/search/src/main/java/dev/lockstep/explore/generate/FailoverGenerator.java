package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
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
 * Generates a series of leader failovers separated by quiet periods. When many faults overlap, the cluster usually has
 * no leader, so faults aimed at the leader miss. Here an active leader is isolated with some of its clients, the others
 * continue without it, and it rejoins with a divergent history. A run uses the same accompanying faults in every
 * failover, with different timing.
 */
final class FailoverGenerator {

    private static final double HALF = 0.5;

    private final KeyedDraw run;
    private final FaultCatalog catalog;
    private final Deployment<?> deployment;
    private final FaultTiming times;
    private final TimeoutScale longest;
    private final String role;
    private final List<NodeTarget> replicas;
    private final DiskStalls disks;
    private final List<Fault> faults = new ArrayList<>();
    private final List<ScheduledAction> actions = new ArrayList<>();

    /** Creates a generator for one run. The protocol must have roles. */
    FailoverGenerator(long seed, FaultCatalog catalog, FaultTiming times) {
        this.run = new KeyedDraw(seed, "explore", "successions", 0);
        this.catalog = catalog;
        this.deployment = catalog.deployment();
        this.times = times;
        this.disks = new DiskStalls(times);
        this.longest = new TimeoutScale(times.scale().longest(), times.scale().longest());
        this.role = run.oneOf("role", deployment.roles().names());
        this.replicas = IsolationGenerator.nodes(0, deployment.cluster().replicas());
    }

    /**
     * Returns failovers from {@code begin} until the healing.
     *
     * @param isAdministered whether an administrative action precedes each isolation
     */
    FaultSchedule from(Duration begin, boolean isAdministered) {
        Duration at = begin;
        for (int i = 0; at.compareTo(times.healAt()) < 0; i++) {
            KeyedDraw draw = new KeyedDraw(run.bits("each"), "explore", "succession", i);
            at = at.plus(longest.sample(draw, "calm", HALF, 2));
            at = rejoin(draw, isolate(draw, isAdministered ? addAction(draw, at) : at));
        }
        faults.removeIf(fault -> fault.at().compareTo(times.healAt()) >= 0);
        faults.sort(Comparator.comparing(Fault::at));
        return new FaultSchedule(
                new FaultPlan(faults), FaultIntensityGenerator.onlyHealing(begin, times.healAt()), actions, null);
    }

    /** Schedules an administrative action, and returns a time at which it is likely to be in progress. */
    private Duration addAction(KeyedDraw draw, Duration at) {
        AdministrativeAction action = deployment.randomAction(draw);
        if (action != null && at.compareTo(times.healAt()) < 0) {
            actions.add(new ScheduledAction(at, action));
        }
        return at.plus(times.delayScale().sample(draw, "under way", HALF, 4));
    }

    /** Isolates the holder of the role, and returns when the isolation ends. */
    private Duration isolate(KeyedDraw draw, Duration begin) {
        NodeTarget leader = NodeTarget.role(role);
        Duration at = begin;
        if (run.happens("hears late", HALF)) {
            Duration before = times.brief(draw, "late for");
            DurationDistribution delay = DurationDistribution.constant(longest.sample(draw, "delay", HALF, 2));
            faults.add(
                    new LinkFault.Degrade(at, times.capped(at, before), replicas, List.of(leader), delay, 0, 0, 0, 0));
            at = at.plus(before);
        }
        Duration lasts = longest.sample(draw, "cut off", 1, 3);
        faults.add(new LinkFault.Isolate(leader, at, times.capped(at, lasts)));
        // keep most clients with it, and for longer, so that its divergent writes outnumber those of the other replicas
        int confinedClients = deployment.cluster().clients() - (run.happens("all clients", 0.3) ? 0 : 1);
        Duration confinedFor = times.capped(at, lasts.plus(longest.sample(draw, "kept", 0.2, 1)));
        faults.addAll(new IsolationGenerator(deployment.cluster(), times.scale())
                .confineClients(Math.max(0, confinedClients), at, confinedFor, leader));
        if (run.happens("disks hang", HALF)) {
            for (NodeTarget replica : replicas) {
                disks.stall(replica, at, times.capped(at, lasts), times.stalledWrite(draw, "write"))
                        .ifPresent(faults::add);
            }
        }
        return at.plus(lasts);
    }

    /** May crash the former leader while it persists the updates that it missed. Returns when it is up again. */
    private Duration rejoin(KeyedDraw draw, Duration at) {
        if (!run.happens("crashes", HALF)) {
            return at;
        }
        NodeTarget leader = NodeTarget.role(PreviousRoles.previous(role));
        Duration write = times.scale().shortest().dividedBy(2);
        Duration up = longest.sample(draw, "up", 0.2, 1);
        disks.stall(leader, at, times.capped(at, up), write).ifPresent(faults::add);
        Duration down = times.capped(at.plus(up), times.brief(draw, "down"));
        faults.add(catalog.crashOrKill(draw, "leader", leader, at.plus(up), down, DiskFate.TORN_TAIL));
        return at.plus(up).plus(down);
    }
}
