package dev.lockstep.analysis;

import dev.lockstep.comparison.ControlComparison;
import dev.lockstep.comparison.Difference;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellColumns;
import dev.lockstep.sweep.Interval;
import dev.lockstep.sweep.QuantileEstimate;
import dev.lockstep.sweep.SweepPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds the results of a {@link SweepAnalysis} to {@code cells.csv} as extra columns. */
public final class AnalysisColumns implements CellColumns {

    private static final List<String> DIFFERENCE_COLUMNS = List.of(
            "difference",
            "differenceLow95",
            "differenceHigh95",
            "differenceP",
            "differenceBound",
            "differenceUnreliable");

    /** Identifies one metric of one cell. */
    private record Place(String cell, String measure) {}

    private final SweepPlan plan;
    private final Questions questions;
    private final Map<Place, CellEstimates> estimates = new HashMap<>();
    private final Map<Place, Difference> differences = new HashMap<>();

    /** Creates the columns from the runs that the analysis has received so far. */
    public AnalysisColumns(SweepPlan plan, SweepAnalysis analysis) {
        this.plan = plan;
        this.questions = analysis.questions();
        analysis.estimates().forEach(one -> estimates.put(key(one.cell(), one.measure()), one));
        analysis.differences()
                .ifPresent(all ->
                        all.differences().forEach(one -> differences.put(new Place(one.arm(), one.measure()), one)));
    }

    @Override
    public List<String> names() {
        List<String> names = new ArrayList<>();
        if (questions.isBootstrap()) {
            names.addAll(List.of("bcaLow95", "bcaHigh95"));
        }
        for (double level : questions.quantiles()) {
            names.addAll(List.of("quantile" + level, "quantile" + level + "Low95", "quantile" + level + "High95"));
        }
        if (!questions.control().isEmpty()) {
            names.addAll(DIFFERENCE_COLUMNS);
        }
        return names;
    }

    @Override
    public List<@Nullable Object> values(Cell cell, String measure) {
        Place key = key(cell, measure);
        List<@Nullable Object> values = new ArrayList<>();
        CellEstimates estimate = estimates.get(key);
        if (questions.isBootstrap()) {
            addInterval(values, estimate == null ? null : estimate.bootstrap());
        }
        for (int quantile = 0; quantile < questions.quantiles().size(); quantile++) {
            QuantileEstimate one =
                    estimate == null ? null : estimate.quantiles().get(quantile);
            values.add(one == null ? null : one.value());
            addInterval(values, one == null ? null : one.interval());
        }
        if (!questions.control().isEmpty()) {
            Difference difference = differences.get(key);
            if (difference == null) {
                values.addAll(Collections.nCopies(DIFFERENCE_COLUMNS.size(), null));
            } else {
                values.add(difference.difference().mean());
                values.add(difference.difference().low());
                values.add(difference.difference().high());
                values.add(difference.probability());
                values.add(difference.difference().bound());
                values.add(difference.difference().unreliable());
            }
        }
        return values;
    }

    private Place key(Cell cell, String measure) {
        return new Place(ControlComparison.name(plan, cell), measure);
    }

    private static void addInterval(List<@Nullable Object> values, @Nullable Interval interval) {
        values.add(interval == null ? null : interval.low());
        values.add(interval == null ? null : interval.high());
    }
}
