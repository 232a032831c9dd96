package dev.lockstep.threshold;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.NumberText;
import dev.lockstep.measure.latency.ErrorBudget;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.metric.Grader;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Relation;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.real.HeapGrowth;
import dev.lockstep.scenario.real.MissingPayloads;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.scenario.real.UnstoredPayloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A bound on one metric, and its outcome over the runs added so far. A run that lacks the metric violates the bound.
 */
final class Threshold {

    private static final Pattern FORM = Pattern.compile(
            "([A-Za-z][\\w.]*)[\\s\\p{Z}]*(<=|>=|\u2264|\u2265|==|=|<|>)[\\s\\p{Z}]*([^<>=\\s\\p{Z}][^<>=]*)");

    private static final Pattern OVER = Pattern.compile("(?i)[\\s\\p{Z}]over(?:[\\s\\p{Z}]|$)");

    private final String text;
    private final ThresholdMeasure measure;
    private final Relation relation;
    private final double bound;
    /** Null if the bound applies to the whole run. */
    private final @Nullable WindowRule window;

    private final List<Breach> breaches = new ArrayList<>();
    private long breachCount;
    private String whyAbsent = "no value";
    private String hint = "";
    private boolean isInDoubt;
    private int runs;
    private int violations;
    private int missing;
    private double worst;

    /** The error of the worst value, which only a heap trend has. */
    private double worstError;

    private double worstGraded;
    private boolean isWorstLowerBound;

    private @Nullable String worstRun;
    private @Nullable String firstWithoutValue;

    private Threshold(String text, ThresholdMeasure measure, Relation relation, double bound, long windowNanos) {
        this.text = text;
        this.measure = measure;
        this.relation = relation;
        this.bound = bound;
        this.window = windowNanos == 0 ? null : new WindowRule(text, measure, relation, bound, windowNanos);
    }

    /**
     * Parses a threshold.
     *
     * @param option the command-line option, for error messages
     * @throws InvalidInputException if the threshold is invalid
     */
    static Threshold parse(String option, String text, MetricRegistry known) {
        String[] parts = OVER.split(NumberText.strip(text), 2);
        Matcher form = FORM.matcher(NumberText.strip(parts[0]));
        if (!form.matches()) {
            throw new InvalidInputException(
                    option + " " + text
                            + " must be a metric, an operator (<, <=, >, >= or =) and a bound, such as \"latency.p95 < 500ms\"");
        }
        MetricRegistry metrics = known.withPercentile(form.group(1));
        ThresholdMeasure measure = ThresholdMeasure.of(option + " " + text, form.group(1), metrics);
        Metric metric = metrics.require(measure.figure());
        double bound = BoundText.parse(option + " " + text, form.group(3), measure, metric);
        long windowNanos = parts.length == 1
                ? 0
                : WindowRule.parseLength(option + " " + text, NumberText.strip(parts[1]), measure);
        Threshold threshold =
                new Threshold(NumberText.strip(text), measure, Relation.of(form.group(2)), bound, windowNanos);
        if (!metric.absence().isEmpty()) {
            threshold.whyAbsent = "no value, which happens when " + metric.absence();
        }
        if (metrics.onlyAcceptsItems() && metric.name().matches(".*[lL]atency.*Millis")) {
            threshold.hint = "; " + Thresholds.ACCEPTANCE_NOTE;
        }
        return threshold;
    }

    /** Returns the name of the metric as the text writes it, unless the text is no threshold. */
    static Optional<String> metricIn(String text) {
        Matcher form = FORM.matcher(NumberText.strip(text));
        return form.matches() ? Optional.of(form.group(1)) : Optional.empty();
    }

    String text() {
        return text;
    }

    Optional<WindowRule> window() {
        return Optional.ofNullable(window);
    }

    boolean boundsMemory() {
        return MemoryMetrics.OF_INSPECTIONS.contains(metric());
    }

    /** Returns whether the result of a run that was not watched may lack what this threshold needs. */
    boolean needsWatch() {
        return window != null || boundsMemory();
    }

    boolean isEvaluated() {
        return runs > 0;
    }

    /** Returns whether no run has crossed the bound. */
    boolean isMet() {
        return violations == 0;
    }

    /** Returns whether the values meet the bound, but one of them proves nothing. */
    boolean isUndecided() {
        return isMet() && isInDoubt;
    }

    /**
     * Evaluates a run against the bound.
     *
     * @param extraMetrics metrics of the run that are not part of its result
     * @param run a label that identifies the run in messages
     */
    void add(RunResult result, Map<String, Double> extraMetrics, WindowWatch watch, String run) {
        OptionalDouble value =
                window == null ? measure.value(result, extraMetrics) : addWindows(watch.monitorOf(window), run);
        if (isAbandoned(result)) {
            value = OptionalDouble.empty();
            whyAbsent = "no value: a known failure ended the run";
        } else if (HeapProbing.distorts(metric(), result)) {
            value = OptionalDouble.empty();
            whyAbsent = "no value: " + HeapProbing.DISTORTED;
        } else if (MissingPayloads.invalidate(metric(), result.measures())) {
            value = OptionalDouble.empty();
            whyAbsent = "no value: " + MissingPayloads.REASON;
        }
        if (boundsMemory() && MemoryMetrics.areSampled(result.lowerBounds())) {
            hint = "; the run skipped inspections of its memory, so call Thresholds.watch before it";
        } else if (metric().equals(ResourceValues.HEAP_TREND)
                && result.measures().containsKey(HeapGrowth.IN_DOUBT)) {
            isInDoubt = true;
            hint = UnstoredPayloads.growIn(result.measures())
                    ? "; it excludes the values that nodes hold, which grow"
                    : "; checks.leaks=true shows why the leak check is undecided";
        }
        runs++;
        OptionalDouble graded = graded(value, result);
        violations += Grader.meets(graded, relation, bound) ? 0 : 1;
        if (value.isEmpty()) {
            if (!isAbandoned(result)) {
                ResourceMetrics.requireMeasurable(metric(), result);
            }
            firstWithoutValue = missing++ == 0 ? run : firstWithoutValue;
        } else if (worstRun == null || relation.isWorse(graded.getAsDouble(), worstGraded, bound)) {
            worst = value.getAsDouble();
            worstError = error(result);
            worstGraded = graded.getAsDouble();
            isWorstLowerBound = isLowerBound(result);
            worstRun = run;
        }
    }

    /** A known failure fails no check, but the metrics of a run that it ends describe only the time before it. */
    private static boolean isAbandoned(RunResult result) {
        return result.held() && result.stopped().equals("VIOLATION");
    }

    private boolean isLowerBound(RunResult result) {
        return window == null && measure.isLowerBound(result);
    }

    private double error(RunResult result) {
        return ResourceMetrics.errorOf(measure.figure())
                .map(result.measures()::get)
                .map(Number::doubleValue)
                .orElse(0.0);
    }

    private OptionalDouble graded(OptionalDouble value, RunResult result) {
        return value.isEmpty() ? value : OptionalDouble.of(graded(value.getAsDouble(), result));
    }

    /**
     * Returns the value within the error that decides. No run can show that a trend is 0, so that bound allows what a run of
     * this length cannot resolve, but not a larger trend whose error is larger still. Any other must hold for the whole interval.
     */
    private double graded(double value, RunResult result) {
        if (isLowerBound(result)) {
            return Grader.ofLowerBound(value, relation, bound);
        }
        double error = error(result);
        if (bound != 0 || error == 0) {
            return leastFavourable(value, error);
        }
        return mostFavourable(
                value,
                Math.min(
                        error,
                        HeapGrowth.smallestLeakIn(result.virtualSeconds()).orElse(error)));
    }

    private double mostFavourable(double value, double error) {
        return switch (relation) {
            case BELOW, AT_MOST -> value - error;
            case ABOVE, AT_LEAST -> value + error;
            case EQUAL -> Math.max(value - error, Math.min(value + error, bound));
        };
    }

    private double leastFavourable(double value, double error) {
        return switch (relation) {
            case BELOW, AT_MOST -> value + error;
            case ABOVE, AT_LEAST -> value - error;
            case EQUAL -> value + Math.copySign(error, value - bound);
        };
    }

    /** Formats the worst value, and says if the bound is within its error. */
    private String worstText() {
        String text = (isWorstLowerBound ? "above " : "") + measure.unit().text(worst);
        if (worstError == 0) {
            return text;
        }
        String doubt =
                bound == 0 && isMet() ? "; no certain trend" : "; too imprecise for this bound, so measure longer";
        return text + " ± " + measure.unit().text(worstError) + (Math.abs(worst - bound) <= worstError ? doubt : "");
    }

    /** Returns the canonical name of the metric. */
    String metric() {
        return measure.figure();
    }

    /** Implements {@link Thresholds#budgets}. */
    Optional<ErrorBudget> budget(long maxRequests, boolean mayDetectWarmUp) {
        String name = mayDetectWarmUp ? metric() : metric().replace("steadyLatency", "latency");
        boolean isFloor = relation == Relation.ABOVE || relation == Relation.AT_LEAST;
        if (window != null) {
            return Optional.empty();
        } else if (name.equals(isFloor ? "succeededShare" : "failedShare")) {
            double failures = (isFloor ? 1 - bound : bound) * maxRequests;
            return Optional.of(new ErrorBudget(millis -> Double.isInfinite(millis) ? 1 : 0, failures));
        }
        LatencyPercentile percentile = measure.percentile();
        if (percentile != null) {
            return isFloor ? Optional.empty() : percentile.budget(bound, maxRequests);
        }
        return Stream.of(LatencyStatistic.values())
                .filter(statistic -> !isFloor && statistic.metric().equals(name))
                .findAny()
                .map(statistic -> statistic.budget(bound, maxRequests));
    }

    /** Stores the breaches of a run, and returns the value of its worst window. */
    private OptionalDouble addWindows(WindowMonitor monitor, String run) {
        OptionalDouble value = monitor.worst();
        if (value.isEmpty()) {
            whyAbsent = monitor.whyAbsent();
        }
        breachCount += monitor.breachCount();
        monitor.breaches(run).stream()
                .limit(WindowMonitor.MAX_BREACHES - breaches.size())
                .forEach(breaches::add);
        return value;
    }

    /** Returns the outcome in one run, without adding it. {@code watch} is null if its windows were not watched. */
    RunThreshold ofRun(RunResult result, Map<String, Double> extraMetrics, @Nullable WindowWatch watch) {
        if (!result.held()) {
            return new RunThreshold(text, null, "NOT EVALUATED: a check failed");
        } else if (window != null && watch == null) {
            return new RunThreshold(text, null, "UNKNOWN: the windows of this run were not recorded");
        }
        Threshold alone = new Threshold(text, measure, relation, bound, window == null ? 0 : window.lengthNanos());
        alone.whyAbsent = whyAbsent;
        alone.hint = hint;
        alone.add(result, extraMetrics, watch == null ? WindowWatch.NONE : watch, "");
        String breached = alone.breaches.isEmpty()
                ? ""
                : "; first breached " + alone.breaches.get(0).interval();
        return new RunThreshold(text, alone.isUndecided() ? null : alone.isMet(), alone.outcome() + breached);
    }

    WindowedOutcome windowedOutcome() {
        return new WindowedOutcome(text, isEvaluated() && isMet(), outcome(), breachCount, breaches);
    }

    /** Returns the label of the run that crossed the bound furthest, or that has no value; empty if the bound is met. */
    Optional<String> worstRun() {
        return isMet() ? Optional.empty() : Optional.ofNullable(missing > 0 ? firstWithoutValue : worstRun);
    }

    boolean hasSeveralRuns() {
        return runs > 1;
    }

    /** See {@link Grader#excess}. A result has no windows, so a windowed threshold uses the runs added so far. */
    double excess(RunResult result) {
        if (window != null) {
            return Grader.excess(
                    worstRun == null || missing > 0 ? OptionalDouble.empty() : OptionalDouble.of(worst),
                    relation,
                    bound);
        }
        OptionalDouble value = isAbandoned(result) || HeapProbing.distorts(metric(), result)
                ? OptionalDouble.empty()
                : measure.value(result);
        return Grader.excess(graded(value, result), relation, bound);
    }

    /** Returns the worst observed value, formatted with its unit. */
    String worst() {
        return worstRun == null || missing > 0 ? whyAbsent : worstText();
    }

    /** Returns the worst observed value together with the bound. */
    BoundedFigure figure() {
        return new BoundedFigure(
                measure.name()
                        + (window == null
                                ? ""
                                : " over " + DurationText.format(Duration.ofNanos(window.lengthNanos()))),
                measure.unit(),
                worstRun == null || missing > 0 ? null : worst,
                relation.words(),
                bound);
    }

    /** Describes the outcome over the runs added so far. */
    String outcome() {
        if (!isEvaluated()) {
            return "NOT EVALUATED: every run failed a check or was interrupted";
        }
        String value = worstRun == null ? whyAbsent : worstText();
        if (isUndecided()) {
            return "UNDECIDED: " + value + hint;
        } else if (runs == 1) {
            return (isMet() ? "met: " : "CROSSED: ")
                    + value
                    + (window == null || worstRun == null ? "" : " in the worst window")
                    + whyUnbounded()
                    + hint;
        }
        String missing = this.missing == 0
                ? ""
                : ", including " + this.missing + " without a value" + (window == null ? "" : " (" + whyAbsent + ")");
        String worst = worstRun == null ? "" : "; at worst " + value + ", " + worstRun;
        return (isMet()
                        ? (runs == 1 ? "met in " : "met in all ") + NumberFormats.counted(runs, "run")
                        : "CROSSED in " + violations + " of " + NumberFormats.counted(runs, "run") + missing)
                + worst
                + whyUnbounded()
                + hint;
    }

    /** Explains how a value such as {@code above 10 s} can cross {@code < 60s}. */
    private String whyUnbounded() {
        if (!isWorstLowerBound || worstGraded == worst) {
            return "";
        }
        String cause =
                metric().matches(".*[lL]atency.*") ? "some requests went unserved" : "this is only a lower bound";
        return "; " + cause + ", so the true value may exceed any limit";
    }

    ThresholdMeasure measure() {
        return measure;
    }
}
