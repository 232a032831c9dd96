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
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates runs in which as many replicas as the protocol tolerates equivocate, and the others are partitioned differently in
 * each round. The load is light, so that nearly every event belongs to a contested round. Other runs spend most of their
 * events on fault-free rounds, and most of their time without a quorum.
 */
public final class EquivocationStrategy implements Strategy {

    /** The length of the fault-injection phase, in longest timeouts. */
    private static final int TIMEOUTS = 100;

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
        Scenario cluster = clusters.cluster(draw, clusters.smallSize(draw));
        FaultModel model = new FaultModel(cluster);
        FaultCatalog catalog = clusters.catalogs().of(cluster);
        TimeoutScale scale = TimeoutScale.of(cluster.deployment());
        FaultTiming times =
                FaultTiming.of(cluster, model.environment(), scale.longest().multipliedBy(TIMEOUTS));

        Ending ending = clusters.checks().mayOmitLiveness() && draw.happens("only safety", 0.8)
                ? Ending.SAFETY_ONLY
                : clusters.checks().quietEnding(draw);
        // a protocol may rely on in-order links for its liveness, since they retransmit
        boolean mayDrop = ending == Ending.SAFETY_ONLY || catalog.hasDatagrams();
        FaultSchedule schedule = FocusGroup.of(draw, cluster)
                .place(new FaultSchedule(faults(draw, catalog, times, mayDrop), null, List.of(), null));
        return new RecoveryPhase(clusters, catalog, seed, model, schedule, times, ending)
                .scenario((stop, loads) -> List.of(loads.concurrent(Duration.ZERO, stop)), null);
    }

    private static FaultPlan faults(KeyedDraw draw, FaultCatalog catalog, FaultTiming times, boolean mayDrop) {
        List<NodeTarget> replicas = new ByzantineFaultGenerator(draw, catalog.deployment()).replicas();
        int faulty = catalog.deployment().survivedByzantine();
        List<NodeTarget> correct = replicas.subList(faulty, replicas.size());
        String behaviour = new Behaviours(catalog.deployment().behaviours()).equivocation();
        List<Fault> faults = new ArrayList<>();
        for (NodeTarget replica : replicas.subList(0, faulty)) {
            faults.add(new NodeFault.Byzantine(replica, Duration.ZERO, null, behaviour, 1, List.of()));
        }
        if (mayDrop && draw.happens("round partitions", 0.9)) {
            faults.add(new LinkFault.RoundPartitions(Duration.ZERO, times.healAt(), correct));
        }
        // one replica that forgets its lock is outvoted by the others that hold it
        boolean restartsAll = draw.happens("restart all", 0.5);
        int restarts = draw.happens("restarts", 0.4) ? RESTARTS / (restartsAll ? 2 : 1) : 0;
        for (int i = 0; i < restarts; i++) {
            Duration at =
                    times.healAt().multipliedBy(i + 1L).dividedBy(restarts + 1L).truncatedTo(ChronoUnit.MILLIS);
            Duration down = times.capped(at, times.brief(draw, "down " + i));
            for (NodeTarget replica : restartsAll ? correct : List.of(draw.oneOf("restarted " + i, correct))) {
                faults.add(FaultCatalog.crash(replica, at, down, DiskFate.KEEP));
            }
        }
        faults.add(new Fault.Heal(times.healAt()));
        return new FaultPlan(faults);
    }
}
