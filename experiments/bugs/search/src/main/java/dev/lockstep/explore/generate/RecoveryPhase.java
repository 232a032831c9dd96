package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.checks.ApplicationChecks;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.checks.LeakCheck;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.liveness.HealingTimes;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Completes a run whose fault-injection phase has been generated. It adds the load, and the phase after the healing in which the
 * protocol's liveness guarantees must hold.
 *
 * <p>Some runs stop the load before the healing, because new entries could rescue a stuck replica.
 */
final class RecoveryPhase {

    private static final double HALF = 0.5;

    /** The number of timeouts for which the load continues after the healing, and the run after the last deadline. */
    private static final int TAIL_TIMEOUTS = 5;

    /** Far above the event count of a run with a few hundred operations. */
    private static final long EVENT_LIMIT = 20_000_000;

    private static final int NODES_PER_EVENT_LIMIT = 10;

    private final ClusterGenerator clusters;
    private final ExploredChecks checks;
    private final KeyedDraw draw;
    private final Scenario faulty;
    private final FaultCatalog catalog;
    private final Deployment<?> deployment;
    private final FaultModel model;
    private final FaultTiming times;
    private final Ending ending;
    private boolean mayEndEarly;
    private final WorkloadGenerator loads;
    private final List<Fault> faults;

    /** The faults of the fault-injection phase, including those generated from the seed. */
    private final FaultPlan earlier;

    /** The time at which those faults no longer have an effect; zero if there are none. */
    private final Duration healed;

    /** Generates the load of the fault-injection phase. */
    @FunctionalInterface
    interface Load {
        /** Returns consecutive workloads, the last of which ends at {@code stop}. */
        List<Workload> until(Duration stop, WorkloadGenerator generator);
    }

    /**
     * Plans the end of one run.
     *
     * @param model the fault model of the cluster without faults
     */
    RecoveryPhase(
            ClusterGenerator clusters,
            FaultCatalog catalog,
            long seed,
            FaultModel model,
            FaultSchedule schedule,
            FaultTiming times,
            Ending ending) {
        this.clusters = clusters;
        this.catalog = catalog;
        this.checks = clusters.checks();
        this.draw = new KeyedDraw(seed, "explore", "swarm", 0);
        this.model = model;
        this.times = times;
        this.ending = ending;
        this.mayEndEarly = EarlyEnd.maySkipDeadlines(model.scenario(), seed);
        Duration healAt = times.healAt();
        Scenario scheduled = PowerFailures.of(model.scenario(), seed)
                .restrict(schedule.addTo(model.scenario().edit())
                        .controllers(ExploredControllers.fitted(clusters.base(), healAt))
                        .duration(healAt.plusSeconds(1))
                        .toScenario());
        this.faulty = withinModel(
                scheduled, clusters.pins().has("faults") ? scheduled : UpgradeGenerator.addTo(scheduled, seed, healAt));
        this.deployment = faulty.deployment();
        // the liveness bounds do not allow for the time to transfer a large state
        this.loads = new WorkloadGenerator(draw, faulty, model.environment(), times, ending == Ending.SAFETY_ONLY);
        this.faults = new ArrayList<>(faulty.faults().faults());
        HealingTimes healingTimes = HealingTimes.of(faulty, seed);
        this.earlier = healingTimes.plan().faults();
        // delayed and retransmitted messages outlast the faults
        Duration lastEffect = healingTimes.healed().orElse(healAt);
        if (ending != Ending.CORE_ONLY
                && !hasOnlyApplications()
                && checks.needsGracePeriod(deployment)
                && !lastEffect.isZero()) {
            lastEffect = Comparators.max(lastEffect, healAt).plus(tail().multipliedBy(2));
            addHeal(healAt);
            addHeal(lastEffect);
        }
        this.healed = lastEffect;
    }

    /** Leaves it to other runs to outlast their deadlines, which grow with the fault-injection phase. Returns this phase. */
    RecoveryPhase shortest() {
        mayEndEarly = EarlyEnd.maySkipDeadlines(model.scenario());
        return this;
    }

    /** Applies the scenario's {@code faultModel}. The restarts that an upgrade has appended take precedence. */
    private static Scenario withinModel(Scenario scheduled, Scenario upgraded) {
        AllowedFaults allowed = new AllowedFaults(upgraded);
        List<Fault> all = upgraded.faults().faults();
        List<Fault> restarts =
                allowed.fit(List.of(), all.subList(scheduled.faults().size(), all.size()));
        FaultPlan others =
                new FaultPlan(allowed.fit(restarts, scheduled.faults().faults()));
        return upgraded.edit().faults(others.and(new FaultPlan(restarts))).toScenario();
    }

    /** Returns whether applications generate all the load, so that no deadline of a client needs to expire. */
    private boolean hasOnlyApplications() {
        return clusters.hasApplication() && faulty.clients() == 0;
    }

    /**
     * Returns the complete scenario, with the user's pins applied.
     *
     * @param permanent returns the faults that begin at a given time if only a core heals; null to sample them
     */
    Scenario scenario(Load load, @Nullable Function<Duration, List<Fault>> permanent) {
        ScenarioEditor builder = ending.isLoaded() ? endUnderLoad(load, permanent) : endQuietly(load);
        Scenario scenario = builder.faults(new FaultPlan(faults))
                // recurring pauses never heal, which leaves liveness undecided
                .pauses(
                        ending.isLoaded() || checks.mustBeDecided() || draw.happens("no pauses", HALF)
                                ? null
                                : clusters.base().pauses())
                .shuffleTies(draw.happens("ties", HALF))
                .eventLimit(eventLimit(faulty))
                .build();
        // the generated watchdog is the user's, extended by the time in which generated faults may stall progress
        return clusters.pins().without("checks.watchdog").applyTo(scenario, clusters.base());
    }

    static long eventLimit(Scenario cluster) {
        return EVENT_LIMIT * Math.max(1, cluster.nodes() / NODES_PER_EVENT_LIMIT);
    }

    private ScenarioEditor endQuietly(Load load) {
        ExploredChecks.Plan plan =
                ending == Ending.SAFETY_ONLY ? checks.planOfSafety() : checks.plan(deployment, model, healed, hop());
        if (checks.checksLeaks()) {
            return endAfterSteadyLoad(load, plan);
        }
        if (hasOnlyApplications()) {
            // the user's duration is the only hint at how long the application works
            return builder(load.until(settled(), loads), plan)
                    .duration(Comparators.max(
                            clusters.base().duration(),
                            settled()
                                    .plus(Comparators.max(
                                            tail(), ApplicationChecks.timeToDecide(clusters.base(), deployment)))));
        }
        Duration loadStop = ending == Ending.SILENT ? times.healAt() : settled().plus(tail());
        Duration end = Comparators.max(loadStop, settled()).plus(plan.horizon()).plus(tail());
        List<Workload> phases = new ArrayList<>(load.until(loadStop, loads));
        // without any request after the healing, the check of recovery would be undecided
        boolean lacksRequest = ending == Ending.SILENT && plan.checks().recovery() != null;
        if ((deployment.isLinearizable() || lacksRequest) && !clusters.pins().has("workload")) {
            // a last request shows whether idle replicas still serve clients
            Duration probeAt = mayEndEarly ? Comparators.min(end, earlyProbe(loadStop)) : end;
            phases.add(loads.probe(probeAt, clusters.operations(faulty)));
            // only a run in which that request hangs lasts until its deadline
            end = probeAt.plus(deployment.capabilities().isExpensive() ? Duration.ZERO : plan.horizon())
                    .plus(tail());
        }
        return builder(phases, plan).duration(end.plusSeconds(1));
    }

    /** Ends with enough steady load to show a leak, including one that the faults have started. */
    private ScenarioEditor endAfterSteadyLoad(Load load, ExploredChecks.Plan plan) {
        Duration from = settled().plus(tail());
        Duration loadStop = from.plus(Comparators.max(LeakCheck.ENOUGH, from.multipliedBy(3)));
        List<Workload> phases = new ArrayList<>(load.until(from, loads));
        phases.add(loads.sustained(from, loadStop));
        return builder(phases, plan).duration(loadStop.plus(plan.horizon()).plus(tail()));
    }

    /** A request could rescue a stuck replica, so a silent run first gives the checks time to notice one. */
    private Duration earlyProbe(Duration loadStop) {
        return ending == Ending.SILENT
                ? settled()
                        .plus(times.scale().longest().multipliedBy(EarlyEnd.QUIET_TIMEOUTS))
                        .plus(tail())
                : loadStop.plus(tail());
    }

    private ScenarioEditor endUnderLoad(Load load, @Nullable Function<Duration, List<Fault>> permanent) {
        // permanent faults replace the healing, or hit the cluster once it has a leader again
        boolean isLate = ending == Ending.CORE_ONLY && draw.happens("late", HALF);
        Duration permanentAt = isLate ? settled().plus(tail()) : times.healAt().plusMillis(1);
        Duration from = Comparators.max(settled(), permanentAt);
        ExploredChecks.Plan plan = checks.planUnderLoad(ending, deployment, model, from, hop());
        // convergence deadlines start at the last request, so after a complete healing the load must stop early enough
        boolean awaitsConvergence =
                ending == Ending.LOADED && deployment.capabilities().isStateVisible();
        Duration half = plan.horizon().dividedBy(2);
        Duration loaded = mayEndEarly ? Comparators.min(half, times.healAt().plus(tail())) : half;
        Duration loadStop = awaitsConvergence ? from.plus(loaded) : null;
        Duration end = (loadStop == null ? from : loadStop).plus(plan.horizon()).plus(tail());
        if (ending == Ending.CORE_ONLY) {
            addHeal(times.healAt());
            List<Fault> lasting = permanent != null
                    ? permanent.apply(permanentAt)
                    : new PermanentFaultGenerator(draw, faulty, catalog, times, permanentAt, end).after(earlier);
            faults.addAll(new AllowedFaults(faulty).fit(faults, lasting));
        }
        List<Workload> phases = new ArrayList<>(load.until(from, loads));
        phases.add(loads.sustained(from, loadStop));
        return builder(phases, plan).duration(end);
    }

    private ScenarioEditor builder(List<Workload> phases, ExploredChecks.Plan plan) {
        return faulty.edit()
                .workload(OperationKinds.restrict(
                        phases.size() == 1 ? phases.get(0) : new Phases(phases), clusters.operations(faulty)))
                .checks(checks.omitsLinearizability(draw) ? plan.checks().withoutLinearizability() : plan.checks());
    }

    private void addHeal(Duration at) {
        if (!faults.contains(new Fault.Heal(at))) {
            faults.add(new Fault.Heal(at));
        }
    }

    private Duration settled() {
        return Comparators.max(healed, times.healAt());
    }

    private Duration tail() {
        return tail(times.scale());
    }

    static Duration tail(TimeoutScale scale) {
        return scale.longest().multipliedBy(TAIL_TIMEOUTS);
    }

    private Optional<Duration> hop() {
        return hop(model, times.scale());
    }

    /** Returns the environment's bound on a hop, plus an allowance for queueing. */
    static Optional<Duration> hop(FaultModel model, TimeoutScale scale) {
        return model.environment()
                .synchronousHop()
                .map(hop -> hop.plus(scale.shortest().dividedBy(10)));
    }
}
