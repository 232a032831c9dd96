package dev.lockstep.scenario.results;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.check.Undecided;
import dev.lockstep.control.Decision;
import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.measure.ClusterOverTime;
import dev.lockstep.measure.Degradation;
import dev.lockstep.measure.HeldThroughput;
import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.LatencyOverTime;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.LoadStep;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.PhaseLatency;
import dev.lockstep.measure.SlowOperation;
import dev.lockstep.measure.SteadyLatency;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckVerdict;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.NodeUse;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.real.ResourceValues;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the components of a {@link RunResult} by name, because there are too many to pass by position. Every field
 * that is not nullable must be set.
 */
@SuppressWarnings("NullAway.Init") // the caller sets the fields
public final class RunResultBuilder {

    String scenario;
    long seed;
    String fingerprint;
    long events;
    String stopped;
    double virtualSeconds;
    double wallSeconds;
    double cpuSeconds;
    List<String> checked;
    List<Violation> violations;
    List<Undecided> undecided;
    SortedMap<String, CheckVerdict> verdicts;
    List<FaultWindow> faults;
    List<FaultImpact> faultImpacts;
    List<ActionOutcome> administration;
    OperationCounts operations;
    SortedMap<String, Long> errors;
    LatencySummary latency;
    String latencyHistogram;

    @Nullable
    LatencySummary latencyAskedOneByOne;

    SortedMap<String, LatencySummary> latencyByGroup;

    @Nullable
    SteadyLatency steadyLatency;

    LatencyOverTime latencyOverTime;
    List<PhaseLatency> phases;
    List<Long> succeededPerSecond;
    double operationsPerSecond;

    @Nullable
    HeldThroughput heldThroughput;

    @Nullable
    Degradation degradation;

    SortedMap<String, TrafficByKind> messages;
    SortedMap<String, Long> drops;
    long damaged;
    List<Double> nodeCpuSeconds;
    List<NodeUse> nodes;
    SortedMap<String, Number> measures;
    List<KindLatency> operationsByKind;
    List<SlowOperation> slowestOperations;
    List<LoadStep> loadSteps;
    List<CheckResult> checks;
    List<Decision> decisions;
    Expectations expectations;

    @Nullable
    List<MachineUse> machines;

    @Nullable
    ClusterOverTime clusterOverTime;

    @Nullable
    List<String> nodeNames;

    @Nullable
    Integer runtimeRevision;

    @Nullable
    WindowResult window;

    final List<String> lowerBounds = new ArrayList<>();
    final List<RunNote> caveats = new ArrayList<>();
    final SortedMap<String, Double> leaderRegions = new TreeMap<>();

    RunResultBuilder() {}

    /** Implements {@link RealResult#asRunResult}. */
    public static RunResult from(RealResult real, List<RunNote> caveats) {
        RunResultBuilder result = new RunResultBuilder();
        result.scenario = real.scenario();
        result.seed = real.seed();
        result.fingerprint = "";
        result.events = real.events();
        result.stopped = real.stopped();
        result.virtualSeconds = real.seconds();
        result.wallSeconds = real.seconds();
        result.checked = List.of();
        result.violations = real.violations();
        result.undecided = real.undecided();
        result.verdicts = real.verdicts();
        result.checks = real.checks();
        result.expectations = real.expectations();
        result.faults = real.faults();
        result.faultImpacts = List.of();
        result.administration = real.administration();
        result.decisions = real.decisions();
        result.operations = real.operations();
        result.errors = ImmutableSortedMap.of();
        result.latency = real.wholeRunLatency();
        result.latencyHistogram = real.latencyHistogram();
        result.latencyByGroup = real.wholeRunLatencyByGroup();
        result.latencyOverTime = real.latencyOverTime();
        result.phases = List.of();
        result.succeededPerSecond = real.succeededPerSecond();
        result.operationsPerSecond = real.wholeRunOperationsPerSecond();
        result.degradation = real.degradation();
        result.messages = real.messages();
        result.drops = real.drops();
        result.damaged = real.damaged();
        result.nodeCpuSeconds = List.of();
        result.nodes = List.of();
        result.machines = real.machines();
        result.clusterOverTime = real.clusterOverTime();
        result.nodeNames = real.nodeNames();
        result.window = real.window();
        result.caveats.addAll(caveats);
        result.lowerBounds.addAll(real.lowerBounds());
        SortedMap<String, Number> measures = new TreeMap<>(real.measures());
        measures.putAll(ResourceValues.of(real));
        result.measures = measures;
        result.operationsByKind = List.of();
        result.slowestOperations = List.of();
        result.loadSteps = List.of();
        return result.build();
    }

    RunResult build() {
        return new RunResult(
                scenario,
                seed,
                fingerprint,
                events,
                stopped,
                virtualSeconds,
                wallSeconds,
                cpuSeconds,
                checked,
                violations,
                undecided,
                verdicts,
                faults,
                faultImpacts,
                administration,
                operations,
                errors,
                latency,
                latencyHistogram,
                latencyAskedOneByOne,
                latencyByGroup,
                steadyLatency,
                latencyOverTime,
                phases,
                succeededPerSecond,
                operationsPerSecond,
                heldThroughput,
                degradation,
                messages,
                drops,
                damaged,
                nodeCpuSeconds,
                nodes,
                measures,
                operationsByKind,
                slowestOperations,
                loadSteps,
                checks,
                decisions,
                machines,
                clusterOverTime,
                nodeNames,
                runtimeRevision,
                window,
                lowerBounds,
                caveats,
                leaderRegions,
                expectations);
    }
}
