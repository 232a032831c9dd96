package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.waits.Stalls;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.liveness.HealingTimes;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Watches the trials of a run from {@link EpisodeStrategy}, and prolongs those that stalled. A prolonged run repeats the run up to the
 * trial, whose fault and load then continue under the {@code liveness} check. It is an ordinary scenario, which replays and shrinks
 * without this class.
 */
@Internal
public final class Trials implements Observer {

    private final Scenario scenario;
    private final long seed;
    private final List<ClosedLoop> trials;
    private final BitSet stalled = new BitSet();
    private final Observer stalls;

    /** Creates the observer for one run, with any seed, of a scenario whose closed loops are trials. */
    public Trials(Scenario scenario, long seed) {
        this.scenario = scenario;
        this.seed = seed;
        Duration healAt = FaultPhase.end(scenario.faults()).orElse(Duration.ZERO);
        this.trials = phases().filter(phase -> phase instanceof ClosedLoop
                        && phase.stop() != null
                        && stop(phase).compareTo(healAt) <= 0)
                .map(ClosedLoop.class::cast)
                .toList();
        // the first third is left for a failover
        List<Stalls.Period> periods = trials.stream()
                .map(trial -> new Stalls.Period(
                        trial.start()
                                .multipliedBy(2)
                                .plus(stop(trial))
                                .dividedBy(3)
                                .toNanos(),
                        stop(trial).toNanos()))
                .toList();
        GroupIds ids = GroupIds.of(scenario.groups(), scenario.cluster());
        Deployment<?> deployment = scenario.deployment();
        this.stalls = ids.perGroup(group ->
                new Stalls(ids.one(), node -> ids.inRun(group, node), deployment.guarantees(), periods, stalled::set));
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        stalls.observe(timeNanos, node, event);
    }

    /**
     * Returns the runs that prolong the first stalled trial, and the final trial if it stalled too. Call this after the run.
     *
     * @param original the observed scenario, or the one of which it is a copy with instrumented classes
     */
    public List<Scenario> prolonged(Scenario original) {
        return stalled.stream()
                .filter(index -> index == stalled.nextSetBit(0) || index == trials.size() - 1)
                .mapToObj(index -> prolonged(original, trials.get(index)))
                .toList();
    }

    private Scenario prolonged(Scenario original, ClosedLoop trial) {
        Duration start = trial.start();
        List<Fault> faults = new ArrayList<>(faultsBetween(Duration.ZERO, start).toList());
        faults.add(new Fault.Heal(start));
        Scenario before = scenario.edit().faults(new FaultPlan(faults)).toScenario();
        Duration from = Comparators.max(
                HealingTimes.of(before, seed).healed().orElse(start), start.plus(EpisodeGenerator.TRIAL_FAULT_DELAY));
        FaultModel model = new FaultModel(before);
        TimeoutScale scale = TimeoutScale.of(scenario.deployment());
        ExploredChecks.Plan plan = new ExploredChecks(before, Pins.NONE)
                .planUnderLoad(Ending.CORE_ONLY, scenario.deployment(), model, from, RecoveryPhase.hop(model, scale));
        faults.addAll(new AllowedFaults(scenario)
                .fit(
                        faults,
                        faultsBetween(start, stop(trial)).map(Trials::permanent).toList()));
        List<Workload> load = new ArrayList<>(
                phases().takeWhile(phase -> !phase.equals(trial)).toList());
        load.add(RecordCopy.with(trial, "stop", null));
        return original.edit()
                .description("Generated episodes of faults, up to a stall whose fault is permanent")
                .faults(new FaultPlan(faults))
                .administration(original.administration().stream()
                        .filter(action -> action.at().compareTo(start) < 0)
                        .toList())
                .workload(new Phases(load))
                .checks(original.checks().withLiveness(plan.checks().liveness()))
                .duration(from.plus(plan.horizon()).plus(RecoveryPhase.tail(scale)))
                .toScenario();
    }

    private static Fault permanent(Fault fault) {
        return RecordClass.of(fault.getClass()).components().stream()
                .map(RecordComponent::getName)
                .filter(name -> name.equals("lasts") || name.equals("restartAfter"))
                .findFirst()
                .map(end -> (Fault) RecordCopy.with((Record) fault, end, null))
                .orElse(fault);
    }

    private Stream<Fault> faultsBetween(Duration from, Duration until) {
        return scenario.faults().faults().stream()
                .filter(fault -> fault.at().compareTo(from) >= 0 && fault.at().compareTo(until) < 0);
    }

    private Stream<Workload> phases() {
        return ((Phases) scenario.workload()).phases().stream();
    }

    private static Duration stop(Workload phase) {
        return Objects.requireNonNull(phase.stop());
    }
}
