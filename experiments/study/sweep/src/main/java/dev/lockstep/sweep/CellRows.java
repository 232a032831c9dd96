package dev.lockstep.sweep;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats {@code cells.csv} in long format, with one row per cell and metric. */
final class CellRows {

    private CellRows() {}

    static List<String> of(SweepResult result, CellColumns more) {
        List<Axis> axes = result.plan().axes();
        List<@Nullable Object> headers = new ArrayList<>(List.of("cell"));
        axes.forEach(axis -> headers.add(axis.path()));
        headers.addAll(List.of("runs", "violations", "measure", "n", "mean", "standardDeviation", "low95", "high95"));
        headers.add("undecided");
        headers.addAll(more.names());
        // Appended last, so that the other columns keep their positions.
        headers.addAll(List.of("bound", "unreliable"));
        List<String> lines = new ArrayList<>();
        lines.add(CsvFile.line(headers));
        for (CellResult cell : result.cells()) {
            cell.coverage().keySet().forEach(name -> lines.add(line(cell, name, more.values(cell.cell(), name))));
            if (cell.coverage().isEmpty()) {
                lines.add(line(cell, null, Collections.nCopies(more.names().size(), null)));
            }
        }
        return lines;
    }

    /** Returns the row of a metric, or a placeholder row for a cell that has no runs or only failed runs. */
    private static String line(CellResult result, @Nullable String measure, List<? extends @Nullable Object> more) {
        Estimate estimate = result.measures().get(measure);
        List<@Nullable Object> values = new ArrayList<>();
        values.add(result.cell().index());
        values.addAll(result.cell().parameters().values());
        values.addAll(Arrays.asList(result.runs(), result.violations(), measure));
        values.addAll(
                estimate == null
                        ? Arrays.asList(result.coverage().getOrDefault(measure, 0L), null, null, null, null)
                        : Arrays.asList(
                                estimate.runs(),
                                estimate.mean(),
                                estimate.standardDeviation(),
                                estimate.low(),
                                estimate.high()));
        values.add(result.undecided());
        values.addAll(more);
        values.add(estimate == null ? null : estimate.bound());
        values.add(estimate == null ? null : estimate.unreliable());
        return CsvFile.line(values);
    }
}
