package dev.lockstep.comparison;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.metric.YieldingMetrics;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Keeps a change in the definition of a metric from appearing as a difference between two stored sweeps. */
final class Redefinitions {
    private final String arm;
    private final boolean isSameVersion;

    /** Whether only one of the sweeps has a measurement window. */
    private final boolean usesWholeRuns;

    private final Set<String> differingInIdenticalRuns = new TreeSet<>();

    /** Whether each metric that the user added to both sweeps has the same revision in them. */
    private final Map<String, Boolean> added = new TreeMap<>();

    Redefinitions(StoredSide first, StoredSide other) {
        List<StoredMetric> others = other.sweep().added();
        first.sweep().added().stream()
                .filter(metric -> others.stream().map(StoredMetric::name).anyMatch(metric.name()::equals))
                .forEach(metric -> added.put(metric.name(), metric.isIn(others)));
        arm = other.folder().toString();
        usesWholeRuns = first.sweep().predatesWindow() != other.sweep().predatesWindow();
        isSameVersion = first.sweep().hasReleaseOf(other.sweep());
    }

    /** Excludes a name that is the user's in one sweep, and a built-in metric in the other. */
    void addMeanings(MetricRegistry first, MetricRegistry other) {
        for (String name : YieldingMetrics.names()) {
            if (Stream.of(first, other)
                            .flatMap(side -> side.find(name).stream())
                            .map(YieldingMetrics::yields)
                            .distinct()
                            .count()
                    > 1) {
                added.put(name, false);
            }
        }
    }

    /** Returns the values of a run of one side, in the definitions that both sides have. */
    <V> Map<String, V> comparable(StoredSide side, Map<String, V> values) {
        Map<String, V> comparable = new LinkedHashMap<>(values);
        values.forEach((name, value) -> WindowMetrics.counterpartOf(name).ifPresent(wholeRun -> {
            if (side.sweep().predatesWindow()) {
                comparable.put(wholeRun, value);
            } else if (usesWholeRuns) {
                comparable.compute(name, (same, inWindow) -> values.get(wholeRun));
            }
        }));
        return comparable;
    }

    /** Records the comparable values of two runs with the same fingerprint, which only a definition can make differ. */
    void addIdentical(Map<String, Double> first, Map<String, Double> other) {
        first.keySet().stream()
                .filter(name -> !Objects.equals(first.get(name), other.get(name)))
                .forEach(differingInIdenticalRuns::add);
    }

    boolean isComparable(Metric metric) {
        String name = metric.name();
        if (added.containsKey(name)) {
            return added.get(name) && !differingInIdenticalRuns.contains(name);
        }
        boolean lacksCounterpart = usesWholeRuns && WindowMetrics.dependsOnWindow(name) && !hasCounterpart(metric);
        return isSameVersion
                || metric.revision() == 0
                || !(lacksCounterpart || differingInIdenticalRuns.contains(name));
    }

    List<Caveat> caveats(List<Metric> metrics) {
        Map<String, List<String>> byText = new LinkedHashMap<>();
        metrics.stream()
                .filter(metric -> added.containsKey(metric.name())
                        ? !isComparable(metric)
                        : (!isSameVersion && metric.revision() > 0))
                .forEach(metric -> byText.computeIfAbsent(text(metric), first -> new ArrayList<>())
                        .add(metric.name()));
        List<Caveat> caveats = new ArrayList<>();
        byText.forEach((text, names) -> caveats.add(new Caveat(
                Caveat.Kind.REVISED_METRIC, arm, Map.of(), "the definition of " + String.join(", ", names) + text)));
        return caveats;
    }

    private String text(Metric metric) {
        if (!isComparable(metric)) {
            return " differs between these sweeps; redefined metrics are not compared";
        }
        return usesWholeRuns && hasCounterpart(metric)
                ? " is that of the older sweep on both sides: the whole run, with its start-up and without unanswered requests"
                : " may differ between the versions that ran these sweeps";
    }

    private static boolean hasCounterpart(Metric metric) {
        return WindowMetrics.counterpartOf(metric.name()).isPresent();
    }
}
