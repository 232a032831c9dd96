package dev.lockstep.explore.generate;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.FixedOverlay;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.RandomAdministration;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The faults and administrative actions of a generated run.
 *
 * @param faults the explicitly listed faults
 * @param randomFaults the intensity of additional faults that the run generates from its seed, or null
 * @param actions the explicitly listed actions
 * @param randomActions the additional actions that the run generates from its seed, or null
 */
record FaultSchedule(
        FaultPlan faults,
        @Nullable FaultIntensity randomFaults,
        List<ScheduledAction> actions,
        @Nullable RandomAdministration randomActions) {

    static final FaultSchedule NONE = new FaultSchedule(FaultPlan.NONE, null, List.of(), null);

    private static final double HALF = 0.5;
    private static final double BROKEN_LINK = 0.2;
    /** Returns a schedule whose only faults are link priorities. */
    static FaultSchedule ofPriorities(KeyedDraw draw, Scenario cluster, Duration from, Duration healAt) {
        FocusGroup focus = FocusGroup.of(draw, cluster);
        Deployment<?> deployment = FocusGroup.alone(cluster);
        TimeoutScale scale = TimeoutScale.of(deployment);
        return focus.place(new FaultSchedule(
                new LinkPriorityGenerator(draw, deployment.cluster(), scale).between(from, healAt),
                null,
                List.of(),
                administration(draw, deployment, from, healAt)));
    }

    /** Adds an intensity that generates no faults, so that a pin of one of its fields applies to the fault-injection phase. */
    FaultSchedule withIdleIntensity(Duration from, Duration healAt) {
        return new FaultSchedule(faults, idleIntensity(from, healAt), actions, randomActions);
    }

    private static FaultIntensity idleIntensity(Duration from, Duration healAt) {
        FaultIntensity defaults = FaultIntensity.defaults();
        return new FaultIntensity(
                from,
                healAt,
                defaults.lasts(),
                0,
                1,
                0,
                defaults.disks(),
                0,
                0,
                defaults.maxSlowFactor(),
                0,
                defaults.maxClockStep(),
                0,
                0,
                0,
                defaults.maxLoss(),
                defaults.maxDelay(),
                0,
                defaults.byzantine());
    }

    ScenarioEditor addTo(ScenarioEditor scenario) {
        return scenario.faults(faults)
                .randomFaults(randomFaults)
                .churn(null)
                .administration(actions)
                .randomAdministration(randomActions);
    }

    /** Returns whether the remaining nodes meet all guarantees, however many stay down. */
    static boolean survivesAnyCrashes(Deployment<?> deployment) {
        // a consensus group of one also has a quorum of 1, and does not survive its only voter
        return deployment.cluster().replicas() > 1 && deployment.needsNoQuorum() && !deployment.isLinearizable();
    }

    /** Returns permanent crashes or shutdowns just after the healing. Only protocols that need no quorum get them. */
    static List<Fault> permanentCrashes(KeyedDraw draw, FaultCatalog catalog, Duration healAt) {
        Deployment<?> deployment = catalog.deployment();
        int replicas = deployment.cluster().replicas();
        if (!survivesAnyCrashes(deployment) || draw.happens("all come back", HALF)) {
            return List.of();
        }
        List<Fault> crashes = new ArrayList<>();
        int crashCount = 1 + (int) draw.below("gone", Math.max(1, replicas / 4));
        int first = (int) draw.below("first gone", replicas);
        BitSet gone = new BitSet();
        for (int i = 0; i < crashCount; i++) {
            NodeTarget node = NodeTarget.node((first + i) % replicas);
            gone.set(node.id());
            Duration at = healAt.plusMillis(1);
            crashes.add(
                    deployment.protocol().stopsGracefully() && draw.happens("leaves " + i, HALF)
                            ? new NodeFault.Stop(node, at, null, healAt)
                            : catalog.crashOrKill(draw, node.toString(), node, at, null, DiskFate.KEEP));
        }
        return staysConnected(deployment, gone) ? crashes : List.of();
    }

    /** Like a lost quorum, a disconnected overlay would leave the run without a guarantee to check. */
    static boolean staysConnected(Deployment<?> deployment, BitSet gone) {
        return !(deployment.protocol() instanceof FixedOverlay overlay)
                || overlay.isConnectedWithout(
                        gone, deployment.options(), deployment.cluster().replicas());
    }

    /**
     * May return a fault that breaks one link just after the healing, for as long as the fault-injection phase lasted.
     */
    static List<Fault> brokenLink(KeyedDraw draw, Deployment<?> deployment, Duration from, Duration healAt) {
        int replicas = deployment.cluster().replicas();
        if (replicas < 2 || !deployment.toleratesBrokenLink() || !draw.happens("broken link", BROKEN_LINK)) {
            return List.of();
        }
        int sender = (int) draw.below("link from", replicas);
        int receiver = (sender + 1 + (int) draw.below("link to", replicas - 1)) % replicas;
        return List.of(new LinkFault.OneWay(
                healAt.plusMillis(1),
                healAt.minus(from),
                List.of(NodeTarget.node(sender)),
                List.of(NodeTarget.node(receiver))));
    }

    /** Returns whether a run has administrative actions, provided that its protocol defines any. */
    static boolean isAdministered(KeyedDraw draw) {
        return draw.happens("administration", HALF);
    }

    static boolean isAdministered(KeyedDraw draw, Deployment<?> deployment) {
        return deployment.cluster().clients() > 0 && deployment.survivesRandomActions() && isAdministered(draw);
    }

    private static @Nullable RandomAdministration administration(
            KeyedDraw draw, Deployment<?> deployment, Duration from, Duration until) {
        return isAdministered(draw, deployment)
                ? new RandomAdministration(from, until, 1 + (int) draw.below("actions", 20))
                : null;
    }
}
