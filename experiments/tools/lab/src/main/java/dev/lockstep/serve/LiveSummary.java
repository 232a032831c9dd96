package dev.lockstep.serve;

import dev.lockstep.page.Cell;
import dev.lockstep.page.Headlines;
import dev.lockstep.page.Table;
import dev.lockstep.page.Tone;
import dev.lockstep.report.RunHeadlines;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import dev.lockstep.threshold.ThresholdAlert;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the page of a job shows until there is a report. Nothing in it is marked as good, because the run may still fail. */
final class LiveSummary {

    private static final String LATEST = "in the latest interval";

    private LiveSummary() {}

    /** Returns the latest metrics, of which a run without clients has only its events. */
    static Headlines metrics(List<LiveMetrics.Interval> intervals, long events, boolean hasLoad) {
        List<Headlines.Item> items = new ArrayList<>();
        if (hasLoad && !intervals.isEmpty()) {
            LiveMetrics.Interval latest = intervals.getLast();
            long unsuccessful = intervals.stream()
                    .mapToLong(LiveMetrics.Interval::unsuccessful)
                    .sum();
            items.add(new Headlines.Item(
                    "throughput", RunHeadlines.number(latest.operationsPerSecond()) + " op/s", LATEST));
            items.add(new Headlines.Item("p50 latency", millis(latest.p50Millis()), LATEST));
            items.add(new Headlines.Item("p99 latency", millis(latest.p99Millis()), LATEST));
            items.add(new Headlines.Item("failed or abandoned", ReportNumbers.integer(unsuccessful), "so far"));
        }
        items.add(new Headlines.Item("events", ReportNumbers.integer(events), "so far"));
        return new Headlines(items);
    }

    private static String millis(@Nullable Double value) {
        return value == null ? ReportNumbers.NONE : RunHeadlines.number(value) + " ms";
    }

    /** Returns a row for each threshold; {@code windowed} are those that are evaluated during the run. */
    static Table thresholds(List<String> all, Set<String> windowed, List<ThresholdAlert> alerts) {
        TextTable table = new TextTable().text("threshold", "so far");
        for (String threshold : all) {
            String changes = alerts.stream()
                    .filter(alert -> alert.threshold().equals(threshold))
                    .map(alert -> alert.text().substring(threshold.length()).strip())
                    .collect(Collectors.joining("\n"));
            String unchanged =
                    windowed.contains(threshold) ? "not crossed" : "evaluated when the run ends or is stopped";
            table.row(Cell.of(threshold), changes.isEmpty() ? Cell.of(unchanged) : new Cell(changes, Tone.BAD));
        }
        return table.toTable();
    }
}
