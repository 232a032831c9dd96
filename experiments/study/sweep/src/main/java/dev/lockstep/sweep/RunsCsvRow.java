package dev.lockstep.sweep;

import dev.lockstep.measure.latency.Access;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.protocol.HealTimer;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the rows of {@code runs.csv}. */
final class RunsCsvRow {

    /** The columns between the parameters and the metrics. */
    static final List<String> PROVENANCE = List.of(
            "seed",
            "scenario",
            "protocol",
            "lockstepVersion",
            "scenarioHash",
            "fingerprint",
            "stopped",
            "violation",
            "events");

    /** The column that lists undecided checks. Files from older releases lack it. */
    static final String UNDECIDED = "undecided";

    /** The column that lists the metrics whose values are lower bounds. */
    static final String LOWER_BOUNDS = "lowerBounds";

    /** The column with the run's {@link IntervalRisks}. */
    static final String INTERVAL_RISKS = "intervalRisks";

    /** The text columns among the metrics. */
    static final List<String> ANNOTATIONS = List.of(UNDECIDED, LOWER_BOUNDS, INTERVAL_RISKS);

    /** The metrics that are newer than the column {@link #UNDECIDED}, and follow it. */
    private static final List<String> LATER_METRICS = List.of(
            "longestWithoutWriteSeconds",
            "writeSpreadMedianSeconds",
            "writeSpreadP99Seconds",
            "writeSpreadMaxSeconds",
            HealTimer.METRIC.name());

    private RunsCsvRow() {}

    /** Returns the columns that are known before any run: parameters, provenance, outcome and metrics. */
    static List<String> columns(SweepPlan plan) {
        Set<String> columns = new LinkedHashSet<>();
        columns.add("cell");
        plan.axes().forEach(axis -> columns.add(axis.path()));
        columns.addAll(PROVENANCE);
        columns.addAll(RunFigures.COMMON);
        columns.addAll(plan.measureNames());
        // Appended last, so that the other columns keep their positions.
        List<String> appended = columns.stream()
                .filter(name -> WindowMetrics.isOfWholeRun(name)
                        || Access.isLatencyMetric(name)
                        || LATER_METRICS.contains(name))
                .toList();
        appended.forEach(columns::remove);
        columns.addAll(ANNOTATIONS);
        columns.addAll(appended);
        return new ArrayList<>(columns);
    }

    static List<String> otherThanMetrics(SweepPlan plan) {
        return Stream.of(List.of("cell"), plan.axes().stream().map(Axis::path).toList(), PROVENANCE, ANNOTATIONS)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the values of a run by column name. */
    static Map<String, @Nullable Object> of(SweepRun run, String lockstepVersion) {
        Cell cell = run.cell();
        RunResult result = run.result();
        Map<String, Number> metrics = RunFigures.of(result);
        Map<String, @Nullable Object> row = new LinkedHashMap<>(metrics);
        List<String> lowerBounds = LowerBound.namesIn(metrics, List.of());
        // as plain numbers, which have the same digits on every JDK
        lowerBounds.forEach(name -> row.put(name, metrics.getOrDefault(name, 0).doubleValue()));
        row.putAll(cell.parameters());
        row.put("cell", cell.index());
        row.put("seed", result.seed());
        row.put("scenario", result.scenario());
        row.put("protocol", cell.scenario().protocol());
        row.put("lockstepVersion", lockstepVersion);
        row.put("scenarioHash", cell.scenarioHash());
        row.put("fingerprint", result.fingerprint());
        row.put("stopped", result.stopped());
        row.put("violation", result.held() ? null : result.violations().get(0).invariant());
        List<String> undecided = SweepVerdicts.names(result.verdict());
        row.put(UNDECIDED, undecided.isEmpty() ? null : String.join(" ", undecided));
        row.put(LOWER_BOUNDS, String.join(" ", lowerBounds));
        row.put(INTERVAL_RISKS, IntervalRisks.of(cell.scenario(), result).text());
        row.put("events", result.events());
        return row;
    }
}
