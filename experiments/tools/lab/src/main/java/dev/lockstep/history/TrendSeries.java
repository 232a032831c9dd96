package dev.lockstep.history;

import com.google.common.collect.Maps;
import dev.lockstep.metric.CommonMetrics;
import dev.lockstep.metric.LimitMetrics;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.metric.ResourceNoise;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.metric.YieldingMetrics;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.Metric;
import dev.lockstep.recording.RunLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The stored runs of one scenario, aggregated into a trend. */
final class TrendSeries {

    /** Statistics of one metric over some runs. */
    record Values(long runs, double sum, double min, double max) {
        Values plus(Values other) {
            return new Values(runs + other.runs, sum + other.sum, Math.min(min, other.min), Math.max(max, other.max));
        }
    }

    /**
     * Runs of one period that share their runtime revision and the definitions of their metrics.
     *
     * @param runtimeRevision 0 if the runs did not store it
     * @param fingerprints a hash of the distinct fingerprints; null for real runs
     * @param revision see {@link RunLine#METRICS_REVISION}; 0 for runs that have none
     * @param revisions the nonzero revision of each metric; empty if they are unknown
     * @param events the total events of the runs whose CPU time is known
     */
    record Batch(
            String period,
            int runtimeRevision,
            @Nullable String fingerprints,
            int revision,
            Map<String, Integer> revisions,
            long runs,
            long failed,
            double cpuSeconds,
            double events,
            Map<String, Values> values) {

        @Nullable
        Double max(String metric) {
            Values found = values.get(metric);
            return found == null ? null : found.max();
        }
    }

    /** Precedes the name of a user's metric in a run that measured an earlier revision of it. */
    static final String SUPERSEDED = "superseded.";

    private static final Comparator<Batch> CHRONOLOGICAL =
            Comparator.comparing(Batch::period).thenComparingInt(Batch::runtimeRevision);

    private final boolean isSearch;
    private final MetricRegistry metrics;

    /** The batches of each point, by the first of them. A mean over two revisions would describe neither. */
    private final SortedMap<Batch, List<Batch>> periods = new TreeMap<>(CHRONOLOGICAL);

    private final Batch latest;
    private final List<String> takenNames;
    private final Set<String> redefined = new TreeSet<>();

    /** Creates a series. For the probes of a search, a period's value is the best one rather than the mean. */
    TrendSeries(List<Batch> batches, MetricRegistry metrics, boolean isSearch) {
        this.isSearch = isSearch;
        Collection<Metric> added = addedMetrics(batches);
        takenNames = added.stream()
                .map(Metric::name)
                .filter(YieldingMetrics::isYielded)
                .toList();
        this.metrics = metrics.with(added)
                .withReported(batches.stream()
                        .flatMap(batch -> batch.values().keySet().stream())
                        .toList());
        batches.forEach(batch ->
                periods.computeIfAbsent(batch, first -> new ArrayList<>()).add(batch));
        latest = Collections.max(batches, Comparator.comparing(Batch::period).thenComparingInt(Batch::revision));
    }

    /** Returns the latest description of each metric that the user added, and notes those that have several revisions. */
    private Collection<Metric> addedMetrics(List<Batch> batches) {
        Map<String, Metric> added = new TreeMap<>();
        batches.stream()
                .sorted(Comparator.comparing(Batch::period))
                .forEach(batch -> batch.values().forEach((figure, revisions) -> {
                    if (figure.startsWith(RunLine.ADDED)) {
                        String[] parts =
                                figure.substring(RunLine.ADDED.length()).split("\\.", 3);
                        Metric metric = new StoredMetric(
                                        parts[2],
                                        Metric.Unit.valueOf(parts[0]),
                                        Metric.Direction.valueOf(parts[1]),
                                        (int) revisions.max(),
                                        null)
                                .description();
                        Metric earlier = added.put(metric.name(), metric);
                        if (revisions.min() < revisions.max()
                                || (earlier != null && earlier.revision() != metric.revision())) {
                            redefined.add(metric.name());
                        }
                    }
                }));
        return added.values();
    }

    Trend trend(String scenario, SortedMap<String, String> parameters, String clock, List<String> measures) {
        List<Metric> watched =
                measures.stream().flatMap(name -> metrics.find(name).stream()).toList();
        List<TrendPoint> points = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<Batch> previous = List.of();
        for (List<Batch> batches : periods.values()) {
            Batch first = batches.get(0);
            boolean isNewRevision = !previous.isEmpty() && previous.get(0).runtimeRevision() != first.runtimeRevision();
            boolean isAcross = isNewRevision && !haveSameRuns(previous, batches);
            if (isNewRevision) {
                warnings.add(first.period() + ": " + revisionText(first) + " follows " + revisionText(previous.get(0))
                        + (isAcross
                                ? ", and the runs differ, so a change may be the simulator's"
                                : ", with the same runs"));
            }
            points.add(point(batches, isAcross));
            previous = batches;
        }
        List<TrendAlert> alerts = isSearch ? TrendRules.changes(points, watched) : TrendRules.alerts(points, watched);
        List<String> invalid = points.stream()
                .filter(point -> ResourceNoise.showsInterference(point.means()))
                .map(TrendPoint::from)
                .toList();
        if (!invalid.isEmpty()) {
            warnings.add("the values and alerts include runs with invalid timings in " + String.join(", ", invalid));
        }
        for (Metric metric : watched) {
            if (redefined.contains(metric.name())) {
                warnings.add(metric.name()
                        + " was redefined: values that were measured with a different definition are omitted"
                        + WindowMetrics.counterpartOf(metric.name(), 0)
                                .filter(name -> periods.values().stream()
                                        .flatMap(List::stream)
                                        .anyMatch(TrendSeries::predatesWindow))
                                .map(name -> ", and compared as " + name)
                                .orElse(""));
            }
            if (points.stream().anyMatch(point -> point.lowerBounds().containsKey(metric.name()))) {
                warnings.add(
                        metric.name() + " is only a lower bound in some runs, which alerts count as having no value");
            }
            if (metric.direction() == Metric.Direction.UNKNOWN) {
                warnings.add(metric.name() + " has no registered direction, so CHANGED may mean worse");
            }
        }
        return new Trend(scenario, parameters, clock, points, alerts, warnings);
    }

    private static boolean haveSameRuns(List<Batch> before, List<Batch> now) {
        Set<@Nullable String> fingerprints = fingerprints(before);
        return !fingerprints.contains(null) && fingerprints.equals(fingerprints(now));
    }

    private static Set<@Nullable String> fingerprints(List<Batch> batches) {
        Set<@Nullable String> fingerprints = new HashSet<>();
        batches.forEach(batch -> fingerprints.add(batch.fingerprints()));
        return fingerprints;
    }

    private static String revisionText(Batch batch) {
        return batch.runtimeRevision() == 0
                ? "an unrecorded revision"
                : RuntimeRevision.text(List.of(batch.runtimeRevision()));
    }

    private TrendPoint point(List<Batch> batches, boolean isAcrossRevisions) {
        int revision = batches.get(0).runtimeRevision();
        long runs = batches.stream().mapToLong(Batch::runs).sum();
        long failed = batches.stream().mapToLong(Batch::failed).sum();
        Map<String, Long> omitted = new TreeMap<>();
        Map<String, Values> merged = merged(batches, omitted);
        Map<String, Double> means = derived(batches, merged);
        Map<String, Long> partial = new TreeMap<>();
        if (failed > 0 && !isSearch) {
            means.keySet().forEach(name -> partial.put(name, runs - failed));
            means.clear();
        }
        Map<String, Long> lowerBounds = new TreeMap<>();
        merged.forEach((name, values) -> {
            double best = metrics.require(name).direction() == Metric.Direction.HIGHER ? values.max() : values.min();
            if (isSearch || values.runs() + omitted.getOrDefault(name, 0L) >= runs) {
                means.put(name, isSearch ? best : values.sum() / values.runs());
            } else if (!means.containsKey(name)) {
                partial.put(name, values.runs());
            }
            long censored = batches.stream()
                    .filter(batch -> hasLatestDefinition(batch, name))
                    .mapToLong(batch -> (long) sum(batch.values(), RunLine.LOWER_BOUND + name))
                    .sum();
            if (!isSearch && censored > 0) {
                lowerBounds.put(name, censored);
            }
        });
        return new TrendPoint(
                batches.get(0).period(),
                runs,
                failed,
                means,
                partial,
                lowerBounds,
                revision == 0 ? null : revision,
                isAcrossRevisions);
    }

    /** Returns the values that have the current definition, and counts the others in {@code omitted}. */
    private Map<String, Values> merged(List<Batch> batches, Map<String, Long> omitted) {
        Map<String, Values> merged = new TreeMap<>();
        for (Batch batch : batches) {
            batch.values().forEach((name, values) -> {
                if (name.startsWith(RunLine.LOWER_BOUND) || name.startsWith(RunLine.ADDED)) {
                    return;
                }
                if (name.startsWith(SUPERSEDED)) {
                    omitted.merge(name.substring(SUPERSEDED.length()), values.runs(), Long::sum);
                } else if (isComparable(batch, metrics.require(name), values)) {
                    merged.merge(name, values, Values::plus);
                } else {
                    redefined.add(name);
                    omitted.merge(name, values.runs(), Long::sum);
                    WindowMetrics.counterpartOf(name, 0)
                            .filter(counterpart -> predatesWindow(batch))
                            .ifPresent(counterpart -> merged.merge(counterpart, values, Values::plus));
                }
            });
        }
        return merged;
    }

    private static boolean predatesWindow(Batch batch) {
        return batch.values().keySet().stream().noneMatch(WindowMetrics::isOfWholeRun);
    }

    /**
     * Returns whether a batch's values use the current definition of a metric. Runs without a revision may have stored
     * 0 for an unmeasured value.
     */
    private boolean isComparable(Batch batch, Metric metric, Values values) {
        if (takenNames.contains(metric.name())) {
            // a run that did not add the user's metric has the built-in one
            return values.runs()
                    <= batch.values().entrySet().stream()
                            .filter(entry -> entry.getKey().startsWith(RunLine.ADDED)
                                    && entry.getKey().endsWith("." + metric.name()))
                            .mapToLong(entry -> entry.getValue().runs())
                            .sum();
        }
        boolean mayBePlaceholder = batch.revision() == 0
                && values.min() == 0
                && !metric.absence().isEmpty()
                && !CommonMetrics.OF_RUN.contains(metric);
        return batch.revision() == latest.revision()
                || (hasLatestDefinition(batch, metric.name()) && !mayBePlaceholder);
    }

    private boolean hasLatestDefinition(Batch batch, String name) {
        if (batch.revisions().isEmpty() || latest.revisions().isEmpty()) {
            return batch.revision() == latest.revision()
                    || metrics.require(name).revision() == 0;
        }
        boolean hasOtherLimit = LimitMetrics.hasFormerLimits(batch.revisions())
                && !LimitMetrics.hasFormerLimits(latest.revisions())
                && LimitMetrics.differInLimitOf(name, batch::max, latest::max);
        return !hasOtherLimit
                && MetricRegistry.revisionIn(batch.revisions(), name)
                        == MetricRegistry.revisionIn(latest.revisions(), name);
    }

    /** Computes the metrics that are ratios of sums over all runs. */
    private Map<String, Double> derived(List<Batch> batches, Map<String, Values> merged) {
        Map<String, Double> derived = new LinkedHashMap<>();
        double events = batches.stream().mapToDouble(Batch::events).sum();
        if (events > 0) {
            derived.put(
                    TrendRules.CPU_PER_MILLION_EVENTS,
                    1e6 * batches.stream().mapToDouble(Batch::cpuSeconds).sum() / events);
        }
        Map<String, Double> shares = MetricValues.outcomeShares(Maps.transformValues(merged, Values::sum));
        if (!shares.isEmpty()) {
            double errors = sum(merged, "operationsFailed") + sum(merged, "operationsAbandoned");
            double others = sum(merged, "operationsSucceeded") + sum(merged, "operationsPending");
            derived.put(TrendRules.ERROR_SHARE, errors / (errors + others));
            // older runs did not store all of these fractions
            derived.putAll(shares);
            if (batches.stream().anyMatch(batch -> batch.revision() != latest.revision() || !predatesWindow(batch))) {
                // the counts cover the whole run
                derived.keySet().removeIf(WindowMetrics::dependsOnWindow);
            }
            shares.keySet().stream()
                    .filter(WindowMetrics::dependsOnWindow)
                    .filter(name -> !batches.stream().allMatch(batch -> hasLatestDefinition(batch, name)))
                    .forEach(redefined::add);
        }
        return derived;
    }

    private static double sum(Map<String, Values> merged, String name) {
        Values values = merged.get(name);
        return values == null ? 0 : values.sum();
    }
}
