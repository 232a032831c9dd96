package dev.lockstep.bench;

import dev.lockstep.bench.MetricNote.Kind;
import dev.lockstep.comparison.Difference;
import dev.lockstep.metric.Grader;
import dev.lockstep.metric.LimitMetrics;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.metric.ResourceNoise;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.real.ResourceValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares every metric of one case with its baseline, over the seeds with which no check failed on either side. */
final class MetricChanges {
    /** The default gates of earlier releases have these. */
    private static final List<String> FORMER_HEADLINES =
            List.of("lastDeliverySeconds", "writeSpreadMedianSeconds", "writeSpreadP99Seconds");

    /** Latencies are recorded with three significant digits. */
    private static final double HISTOGRAM_RESOLUTION = 0.001;

    /** A baseline run and the current run with the same seed. */
    record Pair(BaselineRun before, BaselineRun now) {

        /** Real runs have no fingerprint, and never repeat. */
        boolean hasChanged() {
            return before.fingerprint().isEmpty() || !before.fingerprint().equals(now.fingerprint());
        }
    }

    private final BaselineCase baseline;
    private final List<Pair> pairs;

    /** The pairs whose current run has changed and passed its checks, also if the baseline's did not. */
    private final List<Pair> changed;

    private final double threshold;

    private final boolean mayHaveOtherLimits;

    private final List<Change> changes = new ArrayList<>();
    private final List<MetricNote> notes = new ArrayList<>();
    private final List<MetricNote> uncompared = new ArrayList<>();
    private boolean hasComparedGatedMetric;

    MetricChanges(BaselineCase baseline, List<Pair> all, MetricRegistry metrics, double threshold) {
        this.baseline = baseline;
        this.mayHaveOtherLimits = baseline.revisions() != null
                && LimitMetrics.hasFormerLimits(baseline.revisions())
                && LimitMetrics.mayHaveOtherLimits(baseline.scenario());
        this.pairs = all.stream()
                .filter(pair -> pair.before().held() && pair.now().held())
                .toList();
        this.changed = all.stream()
                .filter(pair -> pair.hasChanged() && pair.now().held())
                .toList();
        this.threshold = threshold;
        Set<String> reported = new TreeSet<>();
        for (Pair pair : pairs) {
            reported.addAll(pair.before().figures().keySet());
            reported.addAll(pair.now().figures().keySet());
        }
        changed.forEach(pair -> reported.addAll(pair.now().figures().keySet()));
        metrics.withReported(reported).all().stream()
                .filter(metric -> !WindowMetrics.isOfWholeRun(metric.name()))
                .filter(metric -> compares(metric.name()))
                .forEach(this::compare);
    }

    private boolean compares(String metric) {
        return !baseline.ranInRealTime() || RealCaseMetrics.isCompared(metric) || isSelected(metric);
    }

    /** Returns the means of those metrics that have the same value as in the baseline with every seed. */
    Map<String, Number> unchanged(List<String> names) {
        Map<String, Double> means = means(Pair::now);
        Map<String, Number> same = new LinkedHashMap<>();
        for (String name : names) {
            Double mean = means.get(name);
            if (mean != null
                    && notes.stream()
                            .noneMatch(note -> note.kind() == Kind.REDEFINED
                                    && note.measure().equals(name))
                    && values(pair -> pair.before().figures().get(name))
                            .equals(values(pair -> pair.now().figures().get(name)))) {
                same.put(
                        name,
                        LowerBound.when(
                                pairs.stream()
                                        .anyMatch(
                                                pair -> pair.now().lowerBounds().contains(name)),
                                mean));
            }
        }
        return same;
    }

    /** Returns whether runs were compared, but in no gated metric, because the baseline lacks them or their definitions. */
    boolean isGateEmpty() {
        return !pairs.isEmpty() && !hasComparedGatedMetric;
    }

    List<Change> changes() {
        return changes;
    }

    List<MetricNote> notes() {
        return notes;
    }

    /** Returns a note for each metric in which a changed run could be worse without showing it. */
    List<MetricNote> uncompared() {
        return uncompared;
    }

    private void compare(Metric metric) {
        String name = metric.name();
        List<@Nullable Double> before = values(pair -> stored(metric, pair));
        List<@Nullable Double> now = values(pair -> pair.now().figures().get(name));
        int revision = baseline.revisions() == null ? 0 : baseline.revisions().getOrDefault(name, 0);
        boolean hasOtherLimit = !before.equals(now) && pairs.stream().anyMatch(pair -> hasOtherLimit(name, pair));
        boolean isRedefined = present(before) > 0
                && (hasOtherLimit || !pairs.stream().allMatch(pair -> isComparable(metric, revision, pair)));
        Optional<String> counterpart = isRedefined ? WindowMetrics.counterpartOf(name, revision) : Optional.empty();
        boolean isUncompared = GateChoice.isCompared(metric)
                && changed.stream()
                        .anyMatch(pair -> (isRedefined && counterpart.isEmpty())
                                || cannotBeRated(counterpart.orElse(name), metric, pair));
        if (isUncompared) {
            uncompared.add(new MetricNote(name, Kind.NOT_COMPARED, present(before), present(now)));
        }
        if (present(before) > 0 && !isRedefined) {
            compareWith(name, metric, before);
            noteLowerBounds(metric);
        } else if (!before.equals(now) || isExpected(metric, before) || (isRedefined && isUncompared)) {
            notes.add(new MetricNote(name, isRedefined ? Kind.REDEFINED : Kind.NEW, present(before), present(now)));
            counterpart.ifPresent(same -> compareWith(same, metric, before));
        }
    }

    /** Returns whether the current value with this name has none to be compared with, or may be worse than it reads. */
    private boolean cannotBeRated(String name, Metric metric, Pair pair) {
        return pair.now().figures().containsKey(name)
                && (!pair.before().held()
                        || stored(metric, pair) == null
                        || mayHaveBeenBetter(metric, pair)
                        || (mayBeWorseIfHigher(metric)
                                && pair.now().lowerBounds().contains(name)));
    }

    /** A reach of "at least 0.1" in the baseline may have become 1, so a final reach of 0.8 is no improvement. */
    private static boolean mayHaveBeenBetter(Metric metric, Pair pair) {
        return (metric.direction() == Metric.Direction.HIGHER || metric.direction() == Metric.Direction.UNKNOWN)
                && pair.before().lowerBounds().contains(metric.name());
    }

    private static boolean mayBeWorseIfHigher(Metric metric) {
        return metric.direction() == Metric.Direction.LOWER || metric.direction() == Metric.Direction.UNKNOWN;
    }

    private static boolean isComparable(Metric metric, int storedRevision, Pair pair) {
        Map<String, Double> now = pair.now().figures();
        if (hasPayloads(pair.before()) != hasPayloads(pair.now()) && ResourceMetrics.dependsOnPayloads(metric.name())) {
            // a value that is absent because the payloads no longer fit must count as missing
            return hasPayloads(pair.before()) && !now.containsKey(metric.name());
        }
        return storedRevision == ResourceMetrics.revisionIn(now, metric);
    }

    private boolean hasOtherLimit(String metric, Pair pair) {
        return mayHaveOtherLimits
                && LimitMetrics.differInLimitOf(
                        metric, pair.before().figures()::get, pair.now().figures()::get);
    }

    private static boolean hasPayloads(BaselineRun run) {
        return run.figures().getOrDefault(ResourceValues.PAYLOADS, 0.0) > 0;
    }

    /** Returns whether a user relies on a metric. A default gate also has headlines that only some scenarios measure. */
    private boolean isExpected(Metric metric, List<@Nullable Double> before) {
        return !pairs.isEmpty()
                && baseline.gate() != null
                && baseline.gatesOn(metric.name())
                && (present(before) > 0 || !(metric.isHeadline() || FORMER_HEADLINES.contains(metric.name())));
    }

    /** Compares the baseline values of a metric with the current values that have the given name. */
    private void compareWith(String name, Metric metric, List<@Nullable Double> before) {
        hasComparedGatedMetric |= baseline.gatesOn(name) && GateChoice.isCompared(metric);
        List<@Nullable Double> now = values(pair -> pair.now().figures().get(name));
        if (before.equals(now)) {
            return;
        }
        int had = present(before);
        int has = present(now);
        Consumer<Kind> note = kind -> notes.add(new MetricNote(name, kind, had, has));
        if (Math.min(had, has) < pairs.size()) {
            note.accept(has < had ? Kind.MISSING : Kind.PARTIAL);
        }
        compareValues(name, metric, before, now, note);
    }

    private void noteLowerBounds(Metric metric) {
        boolean hasChanged = pairs.stream()
                .anyMatch(pair -> pair.hasChanged()
                        || !Objects.equals(
                                stored(metric, pair), pair.now().figures().get(metric.name())));
        int before = exact(metric, Pair::before);
        int now = exact(metric, Pair::now);
        boolean mayBeWorse =
                mayBeWorseIfHigher(metric) || pairs.stream().anyMatch(pair -> mayHaveBeenBetter(metric, pair));
        if (mayBeWorse && hasChanged && Math.min(before, now) < pairs.size()) {
            notes.add(new MetricNote(metric.name(), Kind.LOWER_BOUND, before, now));
        }
    }

    private int exact(Metric metric, Function<Pair, BaselineRun> side) {
        return (int) pairs.stream()
                .map(side)
                .filter(run -> !run.lowerBounds().contains(metric.name()))
                .count();
    }

    private List<@Nullable Double> values(Function<Pair, @Nullable Double> value) {
        List<@Nullable Double> values = new ArrayList<>();
        pairs.forEach(pair -> values.add(value.apply(pair)));
        return values;
    }

    private static int present(List<@Nullable Double> values) {
        return values.size() - Collections.frequency(values, null);
    }

    /**
     * Returns the baseline value, or null if it was not measured. Old formats store a placeholder in that case: 0 or
     * the length of the run.
     */
    private @Nullable Double stored(Metric metric, Pair pair) {
        Double value = pair.before().figures().get(metric.name());
        boolean mayBePlaceholder = baseline.revisions() == null
                && !metric.absence().isEmpty()
                && !pair.now().figures().containsKey(metric.name());
        boolean isSameRun = pair.before().fingerprint().equals(pair.now().fingerprint());
        return value == null || value.isNaN() || (mayBePlaceholder && (value == 0 || isSameRun)) ? null : value;
    }

    private void compareValues(
            String name,
            Metric metric,
            List<@Nullable Double> before,
            List<@Nullable Double> now,
            Consumer<Kind> note) {
        List<Double> first = new ArrayList<>();
        List<Double> other = new ArrayList<>();
        for (int i = 0; i < before.size(); i++) {
            if (before.get(i) != null && now.get(i) != null) {
                first.add(before.get(i));
                other.add(now.get(i));
            }
        }
        if (first.equals(other) || metric.direction() == Metric.Direction.NEITHER) {
            return;
        }
        Difference difference = baseline.ranInRealTime()
                ? Difference.ofIndependent(name, baseline.name(), first, other)
                : Difference.of(name, baseline.name(), first, other);
        if (isDistortedByOtherProcesses(metric)) {
            // also if it looks better, because a disturbed baseline can hide a regression
            changes.add(new Change(difference, false));
            note.accept(Kind.INTERFERENCE);
        } else {
            rate(metric, new ChangeEvidence(difference, first, other, tolerance(metric)), note);
        }
    }

    private void rate(Metric metric, ChangeEvidence evidence, Consumer<Kind> note) {
        boolean isRounding = isRounding(metric, evidence.difference());
        boolean isSuspect = evidence.isMeanWorse() && !isRounding;
        boolean isWorse = isSuspect && isConfirmed(metric, evidence);
        // a gate of all metrics has some, such as a maximum, that no affordable number of seeds resolves
        boolean needsPrecision = isSelected(metric.name()) || metric.isHeadline() || baseline.ranInRealTime();
        boolean isImprecise = evidence.mayBeFarWorse() || (baseline.ranInRealTime() && evidence.lacksSpread());
        changes.add(new Change(evidence.difference(), isWorse));
        if (!isWorse && (isSuspect || (needsPrecision && !isRounding && isImprecise))) {
            note.accept(Kind.INCONCLUSIVE);
        } else if (isWorse && !Grader.isDirected(metric)) {
            note.accept(Kind.UNKNOWN_DIRECTION);
        }
    }

    /** One simulated run is exact for its seed, whereas one real run says nothing about the next. */
    private boolean isConfirmed(Metric metric, ChangeEvidence evidence) {
        if (!baseline.ranInRealTime()) {
            return !evidence.hasInterval()
                    || evidence.isSignificant()
                    || (isSelected(metric.name()) && evidence.isWorseWithEverySeed());
        }
        double batching = ResourceNoise.batching(metric.name(), means(Pair::before), means(Pair::now));
        return evidence.isSignificant()
                && evidence.tolerance()
                        .isExceeded(
                                batching * evidence.difference().first(),
                                evidence.difference().other());
    }

    /** Returns whether a metric is one of the few that a gate selects. No related metric backs these up, so their rules are stricter. */
    private boolean isSelected(String metric) {
        return baseline.gate() != null && baseline.gatesOn(metric);
    }

    private Tolerance tolerance(Metric metric) {
        double error = baseline.ranInRealTime()
                ? ResourceNoise.trendError(metric.name(), means(Pair::before), means(Pair::now))
                        .orElse(0.0)
                : 0;
        return new Tolerance(metric, threshold, isSelected(metric.name()), error);
    }

    /** Nearly equal latencies have a deviation of 0 in one bucket of the histogram, and a positive one across two. */
    private boolean isRounding(Metric metric, Difference difference) {
        return metric.name().endsWith("atencyDeviationMillis")
                && difference.difference().mean()
                        < HISTOGRAM_RESOLUTION
                                * means(Pair::before).getOrDefault(metric.name().replace("Deviation", "Mean"), 0.0);
    }

    private boolean isDistortedByOtherProcesses(Metric metric) {
        return baseline.ranInRealTime()
                && ResourceValues.dependsOnSpeed(metric.name())
                && pairs.stream()
                        .flatMap(pair -> Stream.of(pair.before(), pair.now()))
                        .anyMatch(run -> ResourceNoise.showsInterference(run.figures()));
    }

    private Map<String, Double> means(Function<Pair, BaselineRun> side) {
        return pairs.stream()
                .flatMap(pair -> side.apply(pair).figures().entrySet().stream())
                .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.averagingDouble(Map.Entry::getValue)));
    }
}
