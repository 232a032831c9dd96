package dev.lockstep.sweep;

import com.google.common.base.Splitter;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.LatencyStatistic;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.network.Topology;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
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
    private static final Pattern PARTIAL_LATENCY = Pattern.compile("^(steady|read|write)Latency");

    /** Latencies that differ by more than this factor are on different sides of a cliff. */
    private static final double CLIFF_RATIO = 2;

    /** The number of slow requests is roughly Poisson, so its square root has a standard deviation of 0.5. This is three. */
    private static final double REACH = 1.5;

    static IntervalRisks of(Scenario scenario, RunResult result) {
        List<String> causes = new ArrayList<>();
        if (result.measures().getOrDefault("elections", 0).doubleValue() > 0 && spansRegions(scenario)) {
            causes.add(LEADER_LATENCY);
            if (hasClosedLoop(scenario.workload())) {
                causes.add(LEADER_THROUGHPUT);
            }
        }
        WindowResult window = result.window();
        return new IntervalRisks(
                causes,
                window == null
                        ? cliffs(result.wholeRunLatency(), result.latencyHistogram())
                        : cliffs(window.requests().latency(), window.requests().latencyHistogram()));
    }

    private static boolean hasClosedLoop(Workload workload) {
        return workload instanceof ClosedLoop
                || (workload instanceof Phases phases
                        && phases.phases().stream().anyMatch(IntervalRisks::hasClosedLoop));
    }

    private static boolean spansRegions(Scenario scenario) {
        return scenario.network().topology() instanceof Topology.Regions
                && IntStream.range(1, scenario.nodes())
                        .anyMatch(node -> !scenario.groupOf(node).equals(scenario.groupOf(0)));
    }

    private static Map<String, Double> cliffs(LatencySummary latency, String histogram) {
        Map<String, Double> cliffs = new LinkedHashMap<>();
        if (histogram.isEmpty() || latency.maxMillis() <= CLIFF_RATIO * latency.minMillis()) {
            return cliffs;
        }
        LatencyHistogram served = LatencyHistogram.parse(histogram);
        for (LatencyStatistic statistic : EnumSet.range(LatencyStatistic.P50, LatencyStatistic.MAX)) {
            double root = Math.sqrt((double) latency.count() - statistic.highestRank(latency.count()));
            double fewer = Math.max(0, root - REACH);
            double more = root + REACH;
            double high = exceededBy(fewer * fewer, latency, served);
            double low = exceededBy(more * more, latency, served);
            double value = statistic.of(latency);
            if (high > CLIFF_RATIO * value || value > CLIFF_RATIO * low) {
                // whole microseconds, so that a stored sweep has the same value
                cliffs.put(statistic.metric(), Math.rint(1e3 * Math.max(high - value, value - low)) / 1e3);
            }
        }
        return cliffs;
    }

    /** Returns the latency that a number of requests exceed. Unserved requests rank slowest. */
    private static double exceededBy(double requests, LatencySummary latency, LatencyHistogram served) {
        long rank = Math.max(1, latency.count() - (long) requests);
        return rank > served.count()
                ? latency.maxMillis()
                : served.percentileMillis(100 * (rank - 0.5) / served.count());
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
        String overall =
                name.contains("Latency") ? PARTIAL_LATENCY.matcher(name).replaceFirst("latency") : name;
        return new Measured(
                value.value(), value.isLowerBound(), cliffMillis.getOrDefault(overall, 0.0), dependsOnLeader(name));
    }

    private boolean dependsOnLeader(String metric) {
        return (causes.contains(LEADER_LATENCY) && metric.contains("Millis"))
                || (causes.contains(LEADER_THROUGHPUT) && metric.contains(RunFigures.OPERATIONS_PER_SECOND));
    }
}
