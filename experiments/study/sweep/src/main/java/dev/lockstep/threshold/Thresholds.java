package dev.lockstep.threshold;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.measure.latency.ErrorBudget;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceCoverage;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.ResourceValues;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set of bounds on metrics, such as {@code latency.p95<500ms}. Every run in which no check failed must meet all of
 * them. An instance accumulates the runs passed to {@code add}.
 *
 * <p>A threshold such as {@code latency.p99<50ms over 5s} applies to each window of a run. A result does not contain
 * the windows, so {@link #watch} the run:
 *
 * <pre>{@code
 * Run run = Runner.prepare(scenario, 1);
 * WindowWatch watch = thresholds.watch(run, alert -> System.err.println(alert.text()));
 * thresholds.add(run.execute(ProgressListener.NONE), watch, "seed 1");
 * }</pre>
 */
public final class Thresholds {

    /** The caveat on the latency of a protocol whose requests only hand an item to one node. */
    @Internal
    public static final String ACCEPTANCE_NOTE =
            "gossip's latency ends when one node accepts an item, so see " + SpreadMetrics.DELIVERY_P99;

    private static final String OPTION = "--threshold";

    private static final int PRINTED_BREACHES = 5;

    private final List<Threshold> thresholds;
    /** The runs that were passed to {@link #prepare} and are not yet added. */
    private final Map<RunKey, WindowWatch> prepared = new ConcurrentHashMap<>();

    private List<RunThreshold> latest = List.of();
    private boolean isPartial;

    private record RunKey(Scenario scenario, long seed) {}

    private record Watched(RunResult result, WindowWatch watch) {}

    private Thresholds(List<Threshold> thresholds) {
        this.thresholds = List.copyOf(thresholds);
    }

    /** Returns an empty set of thresholds, which every run meets. */
    public static Thresholds none() {
        return new Thresholds(List.of());
    }

    /**
     * Parses thresholds on the metrics of a registry, such as {@code MetricRegistry.of(scenario)}, or {@link MetricRegistry#ofReal} for
     * the resources of a {@link RealRun}.
     *
     * @throws InvalidInputException for the first invalid threshold
     */
    public static Thresholds parse(List<String> texts, MetricRegistry metrics) {
        return parse(OPTION, texts, metrics);
    }

    /** Like {@link #parse(List, MetricRegistry)}, but error messages name {@code option}. */
    @Internal
    public static Thresholds parse(String option, List<String> texts, MetricRegistry metrics) {
        return new Thresholds(texts.stream()
                .map(text -> Threshold.parse(option, text, metrics))
                .toList());
    }

    /** Returns a registry that also has the metrics of stored thresholds, which may exist only in the release that stored them. */
    @Internal
    public static MetricRegistry withMetricsOf(List<String> stored, MetricRegistry metrics) {
        return metrics.withReported(stored.stream()
                .flatMap(text -> Threshold.metricIn(text).stream())
                .filter(name -> metrics.withPercentile(name).findWritten(name).isEmpty())
                .toList());
    }

    /** Returns an error message for each threshold that is invalid for the metrics of a registry. */
    @Internal
    public static List<String> problems(List<String> texts, MetricRegistry metrics) {
        List<String> problems = new ArrayList<>();
        for (String text : texts) {
            try {
                Threshold.parse(OPTION, text, metrics);
            } catch (InvalidInputException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    /**
     * Evaluates a run against the thresholds. A run in which a check failed is ignored, because it ended early.
     *
     * @param run a label that identifies the run in messages, such as its seed
     * @throws IllegalArgumentException if a threshold is windowed
     */
    public void add(RunResult result, String run) {
        add(result, Map.of(), run);
    }

    /**
     * Evaluates a run with additional metrics that are not part of its result, such as its resource usage.
     *
     * @param extraMetrics the additional metrics by name; the names must have been passed to {@link #parse}
     */
    public void add(RunResult result, Map<String, Double> extraMetrics, String run) {
        add(result, extraMetrics, WindowWatch.NONE, run);
    }

    /**
     * Evaluates a run that has ended, with its windows.
     *
     * @param watch what {@link #watch} returned for this run
     */
    public void add(RunResult result, WindowWatch watch, String run) {
        add(result, Map.of(), watch, run);
    }

    /**
     * Evaluates a simulated run of a scenario. If it was not passed to {@link #prepare}, and lacks the windows or the
     * inspections of memory that a threshold needs, it is simulated again.
     *
     * @throws InvalidInputException if that gives a different run
     */
    @Internal
    public void addSimulated(Scenario scenario, RunResult result, Map<String, Double> extraMetrics, String run) {
        WindowWatch watch = hasWindows() ? prepared.remove(new RunKey(scenario, result.seed())) : WindowWatch.NONE;
        if (!result.held()) {
            latest = ofUnwatched(result);
            return;
        }
        boolean lacksInspections = boundsMemory() && MemoryMetrics.areSampled(result.lowerBounds());
        // the watch may be that of an equal run which is still executing
        Watched whole = watch == null || !watch.hasEnded() || lacksInspections
                ? repeat(scenario, result)
                : new Watched(result, watch);
        latest = thresholds.stream()
                .map(one -> one.ofRun(one.boundsMemory() ? whole.result : result, extraMetrics, whole.watch))
                .toList();
        for (Threshold threshold : thresholds) {
            threshold.add(threshold.boundsMemory() ? whole.result : result, extraMetrics, whole.watch, run);
        }
    }

    /** Evaluates a run with both additional metrics and windows. */
    @Internal
    public void add(RunResult result, Map<String, Double> extraMetrics, WindowWatch watch, String run) {
        latest = thresholds.stream()
                .map(one -> one.ofRun(result, extraMetrics, watch))
                .toList();
        if (result.held()) {
            thresholds.forEach(threshold -> threshold.add(result, extraMetrics, watch, run));
        }
    }

    /** Evaluates a run that the user has stopped. From then on, each outcome is marked as one so far. */
    @Internal
    public void addPartial(RunResult result, WindowWatch watch, String run) {
        add(result, watch, run);
        isPartial = true;
    }

    /** Returns whether a run was stopped, so that its rest could have changed any outcome. */
    @Internal
    public boolean isPartial() {
        return isPartial;
    }

    private String outcomeOf(Threshold threshold) {
        return (isPartial ? "so far " : "") + threshold.outcome();
    }

    /** Returns the outcomes in the run that was added last. */
    @Internal
    public List<RunThreshold> latest() {
        return latest;
    }

    /** Returns the outcomes in a run without adding it. Those of windowed thresholds are unknown. */
    @Internal
    public List<RunThreshold> ofUnwatched(RunResult result) {
        return thresholds.stream().map(one -> one.ofRun(result, Map.of(), null)).toList();
    }

    private Watched repeat(Scenario scenario, RunResult result) {
        Run run = Runner.prepare(scenario, result.seed());
        WindowWatch watch = watch(run, alert -> {});
        RunResult again = run.execute(ProgressListener.NONE);
        if (!again.fingerprint().equals(result.fingerprint())) {
            Threshold first = thresholds.stream()
                    .filter(Threshold::needsWatch)
                    .findFirst()
                    .orElseThrow();
            throw new InvalidInputException("threshold " + first.text() + " cannot be evaluated: scenario "
                    + scenario.name() + " with seed " + result.seed()
                    + " does not reproduce the run, which an experiment or another version has changed");
        }
        return new Watched(again, watch);
    }

    /**
     * Rejects the thresholds that a run on real threads or processes could not evaluate.
     *
     * @throws InvalidInputException for the first of them
     */
    @Internal
    public Thresholds requireCovered(ResourceCoverage coverage) {
        return requireCovered(OPTION, coverage);
    }

    /** Like {@link #requireCovered(ResourceCoverage)}, but error messages name {@code option}. */
    @Internal
    public Thresholds requireCovered(String option, ResourceCoverage coverage) {
        for (Threshold threshold : thresholds) {
            Duration window = Duration.ofNanos(
                    threshold.window().map(WindowRule::lengthNanos).orElse(0L));
            Optional<String> problem = coverage.whyUnmeasured(threshold.metric(), window);
            if (problem.isPresent()) {
                throw new InvalidInputException(option + " " + threshold.text() + ": the metric " + problem.get());
            }
        }
        return this;
    }

    /** Returns the canonical name of each threshold's metric. */
    @Internal
    public List<String> metrics() {
        return thresholds.stream().map(Threshold::metric).toList();
    }

    /** Returns the percentiles among the {@link #metrics} that a run reports only if they are selected. */
    @Internal
    public List<Metric> percentiles() {
        return thresholds.stream()
                .flatMap(threshold -> Optional.ofNullable(threshold.measure().percentile()).stream())
                .map(LatencyPercentile::metric)
                .toList();
    }

    /**
     * Returns the budgets of those thresholds that a run can lose before its end, by their text.
     *
     * @param mayDetectWarmUp whether the steady latencies may omit the first requests of the measurement window
     */
    @Internal
    public Map<String, ErrorBudget> budgets(long maxRequests, boolean mayDetectWarmUp) {
        Map<String, ErrorBudget> budgets = new LinkedHashMap<>();
        for (Threshold threshold : thresholds) {
            threshold.budget(maxRequests, mayDetectWarmUp).ifPresent(budget -> budgets.put(threshold.text(), budget));
        }
        return budgets;
    }

    /** Returns whether any threshold applies to windows. */
    public boolean hasWindows() {
        return thresholds.stream().anyMatch(threshold -> threshold.window().isPresent());
    }

    private boolean boundsMemory() {
        return thresholds.stream().anyMatch(Threshold::boundsMemory);
    }

    /**
     * Evaluates the windowed thresholds while a run executes, and has it skip no inspection of a memory limit if a threshold
     * needs them. Neither changes the run. Call this before the run, from any thread.
     *
     * @param alerts called when a threshold is crossed or met again, at most 11 times for each, possibly on another
     *     thread of the run
     */
    public WindowWatch watch(Run run, Consumer<ThresholdAlert> alerts) {
        if (boundsMemory()) {
            run.measureMemoryAlways();
        }
        return watch(
                monitor -> {
                    if (monitor.rule().resource().isPresent()) {
                        throw new InvalidInputException("the metric "
                                + ResourceMetrics.measuredElsewhere(
                                        monitor.rule().measure().figure()));
                    }
                    run.listenToWindows(monitor);
                },
                alerts);
    }

    /** Like {@link #watch(Run, Consumer)}, for a run on real threads. Its warm-up has no windows. */
    public WindowWatch watch(RealRun run, Consumer<ThresholdAlert> alerts) {
        return watch(
                monitor -> monitor.rule()
                        .resource()
                        .ifPresentOrElse(
                                figure -> run.listenToSamples(new ResourceWindows(monitor, figure)),
                                () -> run.listenToWindows(monitor)),
                alerts);
    }

    private WindowWatch watch(Consumer<WindowMonitor> run, Consumer<ThresholdAlert> alerts) {
        List<WindowMonitor> monitors = thresholds.stream()
                .flatMap(threshold -> threshold.window().stream())
                .distinct()
                .map(rule -> new WindowMonitor(rule, alerts))
                .toList();
        monitors.forEach(run);
        return new WindowWatch(monitors);
    }

    /** Watches a run, so that adding it with its scenario does not repeat it. Thread-safe. */
    @Internal
    public void prepare(Run run, Consumer<ThresholdAlert> alerts) {
        if (hasWindows()) {
            prepared.put(new RunKey(run.scenario(), run.seed()), watch(run, alerts));
        } else if (boundsMemory()) {
            run.measureMemoryAlways();
        }
    }

    /** Returns the outcome and the breached intervals of each windowed threshold over the runs added so far. */
    public List<WindowedOutcome> windowed() {
        return thresholds.stream()
                .filter(threshold -> threshold.window().isPresent())
                .map(Threshold::windowedOutcome)
                .toList();
    }

    /** Returns a JSON report with {@link #windowed} added, if there are any and the report is an object. */
    @Internal
    public Object inJson(Object report) {
        if (hasWindows() && LockstepMapper.json().toTree(report) instanceof ObjectNode object) {
            return object.set("windowedThresholds", LockstepMapper.json().toTree(windowed()));
        }
        return report;
    }

    /**
     * Returns the total amount by which a run violates the thresholds, each violation relative to its bound. The result
     * is 0 if the run meets all thresholds. A missing metric counts as a large violation. Windowed thresholds
     * use the runs added so far, so add the run first.
     */
    public double excess(RunResult result) {
        return thresholds.stream()
                .mapToDouble(threshold -> threshold.excess(result))
                .sum();
    }

    /** Returns whether a threshold applies to the metric with this canonical name. */
    @Internal
    public boolean constrains(String metric) {
        return thresholds.stream()
                .anyMatch(threshold -> threshold.measure().figure().equals(metric));
    }

    /** Returns whether a threshold applies to a metric that other processes can distort in a real run. */
    @Internal
    public boolean readTimings() {
        return metrics().stream().anyMatch(ResourceValues::dependsOnSpeed);
    }

    /** Returns whether every run added so far meets all thresholds. */
    public boolean areKept() {
        return thresholds.stream().allMatch(threshold -> threshold.isMet() && !threshold.isUndecided());
    }

    /** Returns the thresholds that no run has violated, but that some run could not decide. */
    @Internal
    public List<String> undecided() {
        return thresholds.stream()
                .filter(Threshold::isUndecided)
                .map(Threshold::text)
                .toList();
    }

    /** Returns the thresholds that at least one run has violated, as originally written. */
    public List<String> crossed() {
        return thresholds.stream()
                .filter(threshold -> !threshold.isMet())
                .map(Threshold::text)
                .toList();
    }

    /** Returns the label of the worst run of each threshold that was crossed. */
    @Internal
    public List<String> worstRuns() {
        return thresholds.stream()
                .flatMap(threshold -> threshold.worstRun().stream())
                .toList();
    }

    /** Like {@link #crossed}, with the worst observed value appended to each threshold. */
    public List<String> crossedWithFigures() {
        return thresholds.stream()
                .filter(threshold -> !threshold.isMet())
                .map(threshold -> threshold.text() + ": " + threshold.worst())
                .toList();
    }

    /** Returns the worst observed value for each threshold, whether or not it violates the bound. */
    public List<BoundedFigure> figures() {
        return thresholds.stream().map(Threshold::figure).toList();
    }

    /** Returns the outcome of each threshold over the runs added so far. */
    public List<ThresholdOutcome> outcomes() {
        return thresholds.stream()
                .map(one -> new ThresholdOutcome(
                        one.text(), one.isEvaluated() && one.isMet() && !one.isUndecided(), outcomeOf(one)))
                .toList();
    }

    /** Prints the outcome of each threshold on its own line, followed by its first breached intervals. */
    public void print(PrintStream out) {
        int width =
                thresholds.stream().mapToInt(one -> one.text().length()).max().orElse(0);
        for (Threshold threshold : thresholds) {
            String padding = " ".repeat(width - threshold.text().length());
            out.println("threshold    " + threshold.text() + padding + "  " + outcomeOf(threshold));
            printBreaches(threshold, out);
        }
    }

    private static void printBreaches(Threshold threshold, PrintStream out) {
        WindowedOutcome outcome = threshold.windowedOutcome();
        outcome.breaches().stream()
                .limit(PRINTED_BREACHES)
                .forEach(breach -> out.println("  breached   " + breach.interval() + ": " + breach.text()
                        + (threshold.hasSeveralRuns() ? ", " + breach.run() : "")));
        if (outcome.breachCount() > PRINTED_BREACHES) {
            out.println("  breached   " + (outcome.breachCount() - PRINTED_BREACHES) + " more; see --json or --report");
        }
    }
}
