package dev.lockstep.analysis;

import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.ThresholdMeasure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Some measures of each run of a sweep, by cell and seed. A run in which a check failed was cut short, and has none. */
final class Samples {

    private final List<ThresholdMeasure> measures;
    /** By cell, then by seed: a value for each measure, NaN for none. */
    private final List<Map<Long, double[]>> cells = new ArrayList<>();

    Samples(SweepPlan plan, List<ThresholdMeasure> measures) {
        this.measures = List.copyOf(measures);
        plan.cells().forEach(cell -> cells.add(new LinkedHashMap<>()));
    }

    void add(SweepRun run) {
        if (run.result().held()) {
            cells.get(run.cell().index())
                    .put(
                            run.result().seed(),
                            measures.stream()
                                    .mapToDouble(measure ->
                                            measure.value(run.result()).orElse(Double.NaN))
                                    .toArray());
        }
    }

    /** The values of a measure in a cell, in the order of the seeds. */
    double[] values(Cell cell, ThresholdMeasure measure) {
        int place = measures.indexOf(measure);
        return cells.get(cell.index()).values().stream()
                .mapToDouble(run -> run[place])
                .filter(value -> !Double.isNaN(value))
                .toArray();
    }

    /** The values of a measure in some cells with the seeds that all of them have: an array for each cell. */
    double[][] paired(List<Cell> wanted, ThresholdMeasure measure) {
        int place = measures.indexOf(measure);
        double[][] values = new double[wanted.size()][];
        List<Long> shared = cells.get(wanted.get(0).index()).keySet().stream()
                .filter(seed -> wanted.stream().allMatch(cell -> hasValue(cell, seed, place)))
                .toList();
        Arrays.setAll(
                values,
                cell -> shared.stream()
                        .mapToDouble(seed -> value(wanted.get(cell), seed, place))
                        .toArray());
        return values;
    }

    private boolean hasValue(Cell cell, long seed, int place) {
        return !Double.isNaN(value(cell, seed, place));
    }

    private double value(Cell cell, long seed, int place) {
        double @Nullable [] run = cells.get(cell.index()).get(seed);
        return run == null ? Double.NaN : run[place];
    }

    /** The number of runs of a cell in which no check failed. */
    int runs(Cell cell) {
        return cells.get(cell.index()).size();
    }
}
