package dev.lockstep.history.report;

import dev.lockstep.history.RunRow;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.measure.Availability;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.recording.RunLine;
import dev.lockstep.report.RunHeadlines;
import dev.lockstep.results.ReportNumbers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The metrics of a stored run, for comparing it with another. */
public final class StoredMetrics {

    private static final List<String> MARKS =
            List.of(RunLine.METRICS_REVISION, RunLine.UNCHECKED, RunLine.UNDECIDED_CHECKS);

    private StoredMetrics() {}

    /** Returns the title of each metric, which suits its {@link #values}. */
    public static Map<String, String> labels(StoredRunResult stored) {
        MetricRegistry metrics = MetricRegistry.ofStored(stored.scenario());
        Map<String, String> labels = new LinkedHashMap<>();
        for (String name : stored.run().figures().keySet()) {
            MetricLabel label = MetricLabel.of(metrics, name);
            labels.put(name, name.equals(Availability.FRACTION) ? label.text() : label.title());
        }
        return labels;
    }

    /** Returns the names of the metrics to lead with, as a summary does. */
    public static List<String> headlines(StoredRunResult stored) {
        return RunHeadlines.names(
                MetricRegistry.ofStored(stored.scenario()), values(stored).keySet());
    }

    /** Returns each value as text, rounded and marked like a summary's. The database's own marks are omitted. */
    public static Map<String, String> values(StoredRunResult stored) {
        Map<String, Double> all = stored.run().figures();
        Map<String, String> values = new LinkedHashMap<>();
        all.forEach((name, value) -> {
            if (name.equals(Availability.FRACTION)) {
                values.put(name, RunHeadlines.percent(value));
            } else if (!name.startsWith(RunLine.LOWER_BOUND) && !MARKS.contains(name)) {
                values.put(
                        name,
                        (all.containsKey(RunLine.LOWER_BOUND + name) ? ReportNumbers.ABOVE : "")
                                + RunHeadlines.number(value));
            }
        });
        return values;
    }

    /** Returns a stored value with its mark. */
    static @Nullable Number marked(@Nullable Double value, boolean isLowerBound) {
        return value == null ? null : LowerBound.when(isLowerBound, value);
    }

    /** Returns a metric of a run with its mark. */
    static @Nullable Number of(RunRow run, String name) {
        return marked(run.figures().get(name), run.figures().containsKey(RunLine.LOWER_BOUND + name));
    }
}
