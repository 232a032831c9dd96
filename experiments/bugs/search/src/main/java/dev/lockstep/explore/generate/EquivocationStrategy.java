package dev.lockstep.explore.generate;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.explore.Draft;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.liveness.Environment;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates runs in which as many replicas as the protocol tolerates equivocate, and the others are partitioned differently in
 * each round. The load is light, so that nearly every event belongs to a contested round. Other runs spend most of their
 * events on fault-free rounds, and most of their time without a quorum.
 *
 * <p>Some runs restart replicas just after a sync.
 */
public final class EquivocationStrategy implements Strategy {

    /** The length of the fault-injection phase, in longest timeouts. A run that also checks liveness has half of it. */
    private static final int TIMEOUTS = 100;

    private static final double HALF = 0.5;
    private static final int RESTARTS = 60;
    private static final int MANY_BEHAVIOURS = 10;

    private final ClusterGenerator clusters;

    public EquivocationStrategy(ClusterGenerator clusters) {
        this.clusters = clusters;
    }

    /** Returns whether the scenario allows Byzantine replicas and a generated closed loop. */
    public boolean isPossible() {
        if (clusters.base().clients() == 0 || ExploredControllers.needOpenLoop(clusters.base())) {
            return false;
        }
        KeyedDraw draw = new KeyedDraw(0, "explore", "swarm", 0);
        Scenario cluster = clusters.cluster(draw, clusters.smallSize(draw));
        return cluster.deployment().survivedByzantine() > 0
                && clusters.catalogs().of(cluster).variants().stream()
                        .anyMatch(variant -> variant.type() == FaultType.BYZANTINE);
    }

    /** Returns whether the protocol has so many behaviours of its own that generic ones add little, as PBFT does. */
    public boolean isSecondary() {
        return ByzantineFaultGenerator.ownBehaviours(clusters.base().deployment()) >= MANY_BEHAVIOURS;
    }

    @Override
    public Draft draft(long seed) {
        return Draft.of(() -> new PlannedRun(generate(seed), seed));
    }

    private Scenario generate(long seed) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "swarm", 0);
        boolean isSafetyOnly = clusters.checks().mayOmitLiveness() && draw.happens("only safety", HALF);
        Scenario generated = clusters.cluster(draw, clusters.smallSize(draw));
        Scenario cluster = isSafetyOnly ? generated : withDatagrams(generated);
        FaultModel model = new FaultModel(cluster);
        FaultCatalog catalog = clusters.catalogs().of(cluster);
        Duration healAt =
                TimeoutScale.of(cluster.deployment()).longest().multipliedBy(isSafetyOnly ? TIMEOUTS : TIMEOUTS / 2);
        FaultTiming times = FaultTiming.of(cluster, model.environment(), healAt);

        List<NodeTarget> replicas = new ByzantineFaultGenerator(draw, catalog.deployment()).replicas();
        int faulty = catalog.deployment().survivedByzantine();
        List<NodeTarget> correct = replicas.subList(faulty, replicas.size());
        // once the Byzantine replicas are silent, progress needs every correct one, so none may be stuck
        Duration silentAt = isSafetyOnly
                ? null
                : draw.oneOf(
                        "silent at",
                        Arrays.asList(Duration.ZERO, Duration.ZERO, healAt.dividedBy(2), healAt, healAt, null));
        List<Fault> faults = byzantine(
                replicas.subList(0, faulty), new Behaviours(catalog.deployment().behaviours()), silentAt);
        // a protocol may rely on in-order links for its liveness, since they retransmit
        if (isSafetyOnly || catalog.hasDatagrams()) {
            faults.add(new LinkFault.RoundPartitions(Duration.ZERO, healAt, correct));
        }
        List<Fault> restarts = restarts(draw, correct, times);
        faults.addAll(restarts);
        if (restarts.isEmpty() && draw.happens("restarts after syncs", HALF)) {
            faults.add(restartsAfterSyncs(draw, correct, times));
        }
        faults.add(new Fault.Heal(healAt));

        FaultSchedule schedule =
                FocusGroup.of(draw, cluster).place(new FaultSchedule(new FaultPlan(faults), null, List.of(), null));
        Ending ending = isSafetyOnly ? Ending.SAFETY_ONLY : clusters.checks().quietEnding(draw);
        return new RecoveryPhase(clusters, catalog, seed, model, schedule, times, ending)
                .scenario((stop, loads) -> List.of(loads.concurrent(Duration.ZERO, stop)), null);
    }

    private Scenario withDatagrams(Scenario cluster) {
        boolean mustRetransmit = clusters.pins().fixes("network.ordering")
                || cluster.network().congestionControl() != null
                || clusters.catalogs().usesSockets()
                || Environment.loss(cluster.network()) > 0;
        return mustRetransmit
                ? cluster
                : cluster.edit().network(cluster.network().withDatagrams()).build();
    }

    private static List<Fault> byzantine(
            List<NodeTarget> replicas, Behaviours behaviours, @Nullable Duration silentAt) {
        List<Fault> faults = new ArrayList<>();
        for (NodeTarget replica : replicas) {
            if (!Duration.ZERO.equals(silentAt)) {
                faults.add(new NodeFault.Byzantine(
                        replica, Duration.ZERO, silentAt, behaviours.equivocation(), 1, List.of()));
            }
            if (silentAt != null) {
                faults.add(new NodeFault.Byzantine(replica, silentAt, null, "silent", 1, List.of()));
            }
        }
        return faults;
    }

    /** A replica that has just stored a vote is back within the same round, where it must not vote differently. */
    private static Fault restartsAfterSyncs(KeyedDraw draw, List<NodeTarget> correct, FaultTiming times) {
        // long enough for the sync to complete, and for the messages that waited for it to leave
        Duration delay = Duration.ofNanos((long) (4 * times.syncNanos() + 2 * correct.size() * times.messageNanos()))
                .truncatedTo(ChronoUnit.MICROS);
        Fault crash = FaultCatalog.crash(
                Trigger.SELF,
                Duration.ZERO,
                times.delayScale().sample(draw, "down after sync", 0.05, 1),
                DiskFate.KEEP);
        int nth = draw.oneOf("syncs per restart", List.of(2, 5, 11));
        return new Trigger(
                TriggerPoint.SYNC,
                null,
                correct,
                Duration.ZERO,
                times.healAt(),
                nth,
                2 * RESTARTS,
                delay,
                List.of(crash));
    }

    private static List<Fault> restarts(KeyedDraw draw, List<NodeTarget> correct, FaultTiming times) {
        List<Fault> faults = new ArrayList<>();
        // one replica that forgets its lock is outvoted by the others that hold it
        boolean restartsAll = draw.happens("restart all", HALF);
        int restarts = draw.happens("restarts", 0.4) ? RESTARTS / (restartsAll ? 2 : 1) : 0;
        for (int i = 0; i < restarts; i++) {
            Duration at =
                    times.healAt().multipliedBy(i + 1L).dividedBy(restarts + 1L).truncatedTo(ChronoUnit.MILLIS);
            Duration down = times.capped(at, times.brief(draw, "down " + i));
            for (NodeTarget replica : restartsAll ? correct : List.of(draw.oneOf("restarted " + i, correct))) {
                faults.add(FaultCatalog.crash(replica, at, down, DiskFate.KEEP));
            }
        }
        return faults;
    }
}
