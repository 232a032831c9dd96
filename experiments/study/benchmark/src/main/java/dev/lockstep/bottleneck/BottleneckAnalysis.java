package dev.lockstep.bottleneck;

import dev.lockstep.comparison.Difference;
import dev.lockstep.comparison.PairedComparison;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.saturation.SampleSize;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.ThresholdMeasure;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.ServiceLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the bottleneck of a scenario. Rules inspect its runs and propose changes, and each proposal is then compared
 * with the original scenario on the same seeds.
 *
 * <p>Pass the runs of {@link #prepareObservation} to {@link #of}, run the execution returned by {@link #prepare} with this
 * object as its sink, and then call {@link #diagnosis}.
 */
public final class BottleneckAnalysis implements SweepSink {

    public static final int DEFAULT_SEEDS = 5;

    private static final String ORIGINAL = "original";
    /**
     * The minimum relative gain that counts as an effect. With common random numbers, a negligible difference can be
     * statistically significant.
     */
    private static final double MIN_RELATIVE_GAIN = 0.01;

    /** A gain whose unreliable interval is above this counts without a test of significance. */
    private static final double EVIDENT_GAIN = 0.5;

    private static final List<Rule> RULES = List.of(
            HardwareRules::applying,
            HardwareRules::cpu,
            HardwareRules::networkCard,
            HardwareRules::regionLink,
            HardwareRules::disk,
            HardwareRules::memory,
            SettingRules::batchSize,
            SettingRules::batchDelay,
            SettingRules::window,
            SettingRules::timeouts,
            SettingRules::clientTimeout,
            EnvironmentRules::clients,
            EnvironmentRules::networkDelay,
            EnvironmentRules::loss,
            EnvironmentRules::linkModel,
            EnvironmentRules::faults,
            EnvironmentRules::overload,
            EnvironmentRules::longTail);

    private final Scenario scenario;
    private final Seeds seeds;
    private final Goal goal;
    private final String figure;
    private final List<Finding> findings;
    private final List<SweepRun> originalRuns;
    private final Map<String, Candidate> candidates = new LinkedHashMap<>();
    private final List<Tried> rejected = new ArrayList<>();

    /** The service level of each run, by the name of its arm. */
    private final Map<String, List<ServiceLevel>> service = new HashMap<>();

    /** The first failed check of each arm that has one. */
    private final Map<String, String> failures = new HashMap<>();

    private @Nullable PairedComparison comparison;

    /** A proposal that yields a valid scenario. */
    private record Candidate(Finding finding, Proposal proposal, Scenario scenario) {

        Tried withoutGain(Effect effect, String reason) {
            return new Tried(finding, proposal, null, effect, reason);
        }
    }

    private BottleneckAnalysis(
            Scenario scenario, Seeds seeds, Goal goal, List<Finding> findings, List<SweepRun> originalRuns) {
        this.scenario = scenario;
        this.seeds = seeds;
        this.goal = goal;
        this.figure = figure(goal);
        this.originalRuns = List.copyOf(originalRuns);
        this.findings = findings;
        findings.forEach(finding -> finding.proposals().forEach(proposal -> add(finding, proposal)));
    }

    /** Returns the default number of seeds. With regions, a test of significance needs a sample of the leader's locations. */
    @Internal
    public static int defaultSeeds(Scenario scenario) {
        return scenario.network().topology() instanceof Topology.Regions ? MetricSample.SEEDS_FOR_MODES : DEFAULT_SEEDS;
    }

    /**
     * Returns the execution of the unchanged scenario.
     *
     * @throws InvalidInputException if there are fewer than two seeds or the goal is not a per-run metric
     */
    @Internal
    public static SweepExecution prepareObservation(Scenario scenario, Seeds seeds, @Nullable Goal goal, int workers) {
        if (seeds.count() < 2) {
            throw new InvalidInputException("--seeds " + seeds.text()
                    + " must be at least two seeds: a confidence interval requires two pairs of runs");
        }
        if (goal != null) {
            figure(goal);
        }
        return new Arms().add(ORIGINAL, scenario).prepare(seeds, workers);
    }

    /**
     * Applies the rules to the runs of {@link #prepareObservation}.
     *
     * @param goal the metric to improve; null selects throughput for closed-loop or overloaded workloads, and
     *     {@code latency.p99} otherwise
     */
    @Internal
    public static BottleneckAnalysis of(Scenario scenario, Seeds seeds, @Nullable Goal goal, List<SweepRun> all) {
        List<RunResult> runs = all.stream().map(SweepRun::result).toList();
        Goal effectiveGoal = goal == null ? defaultGoal(new ObservedRuns(scenario, runs)) : goal;
        return new BottleneckAnalysis(scenario, seeds, effectiveGoal, findings(scenario, runs), all);
    }

    /** Applies the rules, unless a check failed: the other runs are no sample. Findings that are supported by evidence come first. */
    public static List<Finding> findings(Scenario scenario, List<RunResult> runs) {
        if (runs.isEmpty() || !runs.stream().allMatch(RunResult::held)) {
            return List.of();
        }
        ObservedRuns observed = new ObservedRuns(scenario, runs);
        return RULES.stream()
                .flatMap(rule -> rule.inspect(observed).stream())
                .sorted(Comparator.comparing(Finding::isSuspect).reversed())
                .toList();
    }

    /** Returns an execution that reports the observed runs of the original scenario, and runs every proposal. */
    public SweepExecution prepare(int workers) {
        return prepare(workers, UnaryOperator.identity()).reusing(originalRuns);
    }

    private SweepExecution prepare(int workers, UnaryOperator<Scenario> sized) {
        Arms arms = new Arms().add(ORIGINAL, sized.apply(scenario));
        candidates.forEach((name, candidate) -> arms.add(name, sized.apply(candidate.scenario())));
        SweepExecution execution = arms.prepare(seeds, workers);
        comparison = new PairedComparison(execution.plan());
        service.clear();
        failures.clear();
        return execution;
    }

    /** Like {@link #prepare(int)} with short runs, of which all seeds together supply the sample. Empty if none are allowed. */
    @Internal
    public Optional<SweepExecution> prepareShort(int workers) {
        SampleSize size = new SampleSize(scenario, SaturationPlan.DEFAULT_PRECISION);
        double rate = originalRuns.stream()
                .map(run -> run.result().window())
                .mapToDouble(window -> window == null ? 0 : window.requests().operationsPerSecond())
                .sum();
        Duration length = Collections.max(originalRuns.stream()
                .map(run ->
                        size.shortLength(size.requests() / rate, run.result()).orElse(scenario.duration()))
                .toList());
        // the original runs again, so a single proposal saves too little
        return length.equals(scenario.duration()) || candidates.size() < 2 || !arePassed(originalRuns)
                ? Optional.empty()
                : Optional.of(
                        prepare(workers, arm -> arm.edit().duration(length).build()));
    }

    /** Returns whether runs of the full length confirm short ones of the same arm and seeds: their checks, service and goal. */
    @Internal
    public boolean confirms(List<SweepRun> full, List<SweepRun> shortened) {
        double value = meanGoal(full);
        return arePassed(full)
                && arePassed(shortened)
                && Math.abs(meanGoal(shortened) - value) <= SaturationPlan.DEFAULT_PRECISION * Math.abs(value)
                && ServiceLevel.loss(
                                shortened.stream().map(this::serviceOf).toList(),
                                full.stream().map(this::serviceOf).toList())
                        .isEmpty();
    }

    private static boolean arePassed(List<SweepRun> runs) {
        return runs.stream().map(SweepRun::result).allMatch(run -> run.held() && run.status() != CheckStatus.UNDECIDED);
    }

    private double meanGoal(List<SweepRun> runs) {
        return new ObservedRuns(scenario, runs.stream().map(SweepRun::result).toList())
                .measure(figure)
                .orElse(Double.NaN);
    }

    private ServiceLevel serviceOf(SweepRun run) {
        return ServiceLevel.of(
                run.cell().scenario(), run.result(), MetricRegistry.of(scenario).reach());
    }

    @Override
    public void completed(SweepRun run) {
        compared().completed(run);
        int index = run.cell().index();
        String arm = index == 0 ? ORIGINAL : List.copyOf(candidates.keySet()).get(index - 1);
        service.computeIfAbsent(arm, unseen -> new ArrayList<>()).add(serviceOf(run));
        if (run.capsule() != null) {
            failures.putIfAbsent(
                    arm,
                    run.capsule().violation().invariant() + " failed with seed "
                            + run.result().seed());
        }
    }

    /** Returns the diagnosis. Call after the execution from {@link #prepare} has completed. */
    public Diagnosis diagnosis() {
        Map<String, Difference> differences = new LinkedHashMap<>();
        compared()
                .compare(List.of(figure))
                .differences()
                .forEach(difference -> differences.put(difference.arm(), difference));
        List<Tried> tried = new ArrayList<>();
        candidates.forEach((name, candidate) -> tried.add(tried(candidate, differences.get(name))));
        tried.addAll(rejected);
        tried.sort(Comparator.comparingDouble(Tried::meanGain).reversed());
        Double value =
                differences.values().stream().findFirst().map(Difference::first).orElse(null);

        return new Diagnosis(scenario, goal, seeds, value, findings, tried);
    }

    private void add(Finding finding, Proposal proposal) {
        if (candidates.containsKey(proposal.text())) {
            return; // Two rules may make the same proposal.
        }
        try {
            Scenario changed =
                    ScenarioTree.of(scenario).with(proposal.assignments()).bind();
            candidates.put(proposal.text(), new Candidate(finding, proposal, changed));
        } catch (InvalidInputException e) {
            String reason = String.valueOf(e.getMessage()).replaceAll("\\s*\\R\\s*", " ");
            rejected.add(new Tried(finding, proposal, null, Effect.REFUSED, reason));
        }
    }

    private Tried tried(Candidate candidate, @Nullable Difference difference) {
        String arm = candidate.proposal().text();
        String failure = failures.get(arm);
        if (failure != null) {
            return candidate.withoutGain(Effect.REFUSED, failure);
        }
        List<ServiceLevel> changed = service.getOrDefault(arm, List.of());
        // an interrupted analysis has fewer runs of a proposal
        List<ServiceLevel> original = service.getOrDefault(ORIGINAL, List.of()).stream()
                .limit(changed.size())
                .toList();
        return ServiceLevel.loss(original, changed)
                .map(loss -> candidate.withoutGain(Effect.WORSE, loss))
                .orElseGet(() -> onGoal(candidate, difference));
    }

    private Tried onGoal(Candidate candidate, @Nullable Difference difference) {
        Estimate gain = difference == null ? null : goal.gain(difference);
        if (difference == null || gain == null) {
            return candidate.withoutGain(
                    Effect.NOT_COMPARED, difference == null ? "fewer than two pairs of runs have the metric" : "");
        }
        boolean isOverBound = difference.firstEstimate().isLowerBound();
        if (difference.otherEstimate().isLowerBound() || (isOverBound && (goal.isMaximized() || gain.mean() <= 0))) {
            return candidate.withoutGain(
                    Effect.NOT_COMPARED, "a lower bound shows no gain; use a longer run, or maximize availability");
        }
        Estimate.Unreliable doubt = difference.difference().unreliable();
        Double leastGain = gain.low();
        if (doubt != null && leastGain != null && leastGain >= EVIDENT_GAIN) {
            return new Tried(candidate.finding(), candidate.proposal(), gain, Effect.HELPED, "");
        } else if (doubt != null) {
            return candidate.withoutGain(Effect.NOT_COMPARED, doubt.explanation());
        }
        Effect effect = !difference.isSignificant() || Math.abs(gain.mean()) < MIN_RELATIVE_GAIN
                ? Effect.NOTHING
                : gain.mean() > 0 ? Effect.HELPED : Effect.WORSE;
        return new Tried(candidate.finding(), candidate.proposal(), gain, effect, "");
    }

    private PairedComparison compared() {
        if (comparison == null) {
            throw new IllegalStateException("the analysis has not been prepared");
        }
        return comparison;
    }

    /**
     * Returns throughput as the goal if the system limits it, and tail latency if the offered load is already served.
     */
    private static Goal defaultGoal(ObservedRuns observed) {
        boolean isThroughputLimited = !observed.scenario().workload().isOpen() || observed.isOverloaded();
        return isThroughputLimited
                ? Goal.parse("throughput", true, MetricRegistry.of(observed.scenario()))
                : Goal.parse("latency.p99", false, MetricRegistry.of(observed.scenario()));
    }

    private static String figure(Goal goal) {
        ThresholdMeasure measure = goal.measure();
        if (measure == null) {
            throw new InvalidInputException((goal.isMaximized() ? "--maximize " : "--minimize ") + goal.name()
                    + " must be a per-run metric, such as throughput, latency.p99 or succeededShare");
        }
        return measure.figure();
    }
}
