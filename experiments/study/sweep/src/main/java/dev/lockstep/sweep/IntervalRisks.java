package dev.lockstep.sweep;

import com.google.common.base.Splitter;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.measure.latency.LatencyCliffs;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.network.Topology;
import dev.lockstep.protocol.PreferredLeaders;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The signs in one run that a metric has several modes over the seeds. A small sample can miss a mode and look precise, so
 * its own shape cannot show this.
 *
 * @param causes the random events that decided some metrics
 * @param cliffMillis the height of the cliff next to each latency percentile that has one
 */
record IntervalRisks(List<String> causes, Map<String, Double> cliffMillis) {
    private static final String LEADER_LATENCY = "leaderLatency";
    private static final String LEADER_THROUGHPUT = "leaderThroughput";

    static IntervalRisks of(Scenario scenario, RunResult result) {
        List<String> causes = new ArrayList<>();
        if (result.measures().getOrDefault("elections", 0).doubleValue() > 0
                && spansRegions(scenario)
                && !isLeaderPinned(scenario, result)) {
            causes.add(LEADER_LATENCY);
            if (hasClosedLoop(scenario.workload())) {
                causes.add(LEADER_THROUGHPUT);
            }
        }
        WindowResult window = result.window();
        Map<String, Double> cliffs = new LinkedHashMap<>();
        Map<LatencyStatistic, Double> ofAll = window == null
                ? LatencyCliffs.of(result.wholeRunLatency(), result.latencyHistogram())
                : LatencyCliffs.of(
                        window.requests().latency(), window.requests().latencyHistogram());
        ofAll.forEach((statistic, height) -> cliffs.put(statistic.metric(), height));
        if (window != null) {
            cliffs.putAll(window.requests().cliffsByAccess());
            for (LatencyPercentile percentile : MetricSelection.of(scenario).percentiles()) {
                percentile.cliffIn(window.requests()).ifPresent(height -> cliffs.put(percentile.name(), height));
            }
        }
        return new IntervalRisks(causes, cliffs);
    }

    private static boolean hasClosedLoop(Workload workload) {
        return workload instanceof ClosedLoop
                || (workload instanceof Phases phases
                        && phases.phases().stream().anyMatch(IntervalRisks::hasClosedLoop));
    }

    /** The options pin the leader if they prefer one region, and no fault or slow transfer kept it elsewhere in the window. */
    private static boolean isLeaderPinned(Scenario scenario, RunResult result) {
        Map<String, Double> led = result.leaderRegions();
        if (led == null || !(Protocols.named(scenario.protocol()) instanceof PreferredLeaders protocol)) {
            return false;
        }
        Deployment<?> group = Deployment.ofOneGroup(scenario);
        List<Integer> preferred = protocol.preferredLeaders(group.options(), group.cluster());
        GroupIds ids = GroupIds.of(scenario.groups(), scenario.cluster());
        List<Set<String>> regionsByGroup = IntStream.range(0, scenario.groups())
                .mapToObj(index -> preferred.stream()
                        .map(replica -> scenario.groupOf(ids.inRun(index, replica)))
                        .collect(Collectors.toSet()))
                .toList();
        return regionsByGroup.stream().allMatch(regions -> regions.size() == 1)
                && led.keySet().stream().allMatch(region -> regionsByGroup.contains(Set.of(region)));
    }

    private static boolean spansRegions(Scenario scenario) {
        return scenario.network().topology() instanceof Topology.Regions
                && IntStream.range(1, scenario.nodes())
                        .anyMatch(node -> !scenario.groupOf(node).equals(scenario.groupOf(0)));
    }

    /**
     * Parses the result of {@link #text}.
     *
     * @throws NumberFormatException if a height is not a number
     */
    static IntervalRisks parse(String text) {
        List<String> causes = new ArrayList<>();
        Map<String, Double> cliffs = new LinkedHashMap<>();
        for (String word : Splitter.on(' ').omitEmptyStrings().split(text)) {
            int colon = word.indexOf(':');
            if (colon < 0) {
                causes.add(word);
            } else {
                cliffs.put(word.substring(0, colon), Double.parseDouble(word.substring(colon + 1)));
            }
        }
        return new IntervalRisks(causes, cliffs);
    }

    /** Returns the form in {@code runs.csv}, such as {@code leaderLatency latencyP99Millis:200.125}. */
    String text() {
        List<String> words = new ArrayList<>(causes);
        cliffMillis.forEach((name, height) -> words.add(String.format(Locale.ROOT, "%s:%.3f", name, height)));
        return String.join(" ", words);
    }

    Map<String, Measured> observations(Map<String, ? extends Number> values) {
        Map<String, Measured> observations = new LinkedHashMap<>();
        values.forEach((name, value) -> observations.put(name, mark(name, Measured.of(value))));
        return observations;
    }

    Measured mark(String name, Measured value) {
        // the steady requests are those of the window, except for a long warm-up
        String overall = name.replace("steadyLatency", "latency");
        return new Measured(
                value.value(), value.isLowerBound(), cliffMillis.getOrDefault(overall, 0.0), dependsOnLeader(name));
    }

    boolean dependsOnLeader(String metric) {
        return (causes.contains(LEADER_LATENCY) && metric.contains("Millis"))
                || (causes.contains(LEADER_THROUGHPUT) && metric.contains(RunFigures.OPERATIONS_PER_SECOND));
    }
}
