package dev.lockstep.catalog;

import dev.lockstep.data.FigureText;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.TrafficByKind;
import java.util.List;

/** Means over the trials of one row. */
record TrialMeans(List<RunResult> results) {

    /** Mean of a metric; NaN if any trial lacks it, since the mean of only the trials that finished would look too good. */
    double mean(String measure) {
        return results.stream()
                .mapToDouble(result ->
                        result.measures().getOrDefault(measure, Double.NaN).doubleValue())
                .average()
                .orElse(Double.NaN);
    }

    /** Mean number of messages per run. */
    double messages() {
        return results.stream()
                .mapToDouble(result -> result.messages().values().stream()
                        .mapToLong(TrafficByKind::messages)
                        .sum())
                .average()
                .orElse(0);
    }

    /** Mean number of bytes per run. */
    double bytes() {
        return results.stream()
                .mapToDouble(result -> result.messages().values().stream()
                        .mapToLong(TrafficByKind::bytes)
                        .sum())
                .average()
                .orElse(0);
    }

    /** Mean CPU time per run, in seconds. */
    double cpuSeconds() {
        return results.stream().mapToDouble(RunResult::cpuSeconds).average().orElse(0);
    }

    /** Two decimals, or a dash for an absent value. */
    static String text(double value) {
        return Double.isNaN(value) ? "–" : FigureText.fixed(value, 2);
    }
}
