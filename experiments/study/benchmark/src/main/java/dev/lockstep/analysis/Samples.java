package dev.lockstep.analysis;

import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellSample;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.ThresholdMeasure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The values of selected metrics by cell and seed. As for a {@link CellSample mean}, every run of a cell must have one.
 */
final class Samples {

    private record Key(int cell, String metric) {}

    private final List<ThresholdMeasure> measures;
    private final Map<Key, Map<Long, Measured>> observations = new HashMap<>();
    private final int[] runs;

    Samples(SweepPlan plan, List<ThresholdMeasure> measures) {
        this.measures = List.copyOf(measures);
        this.runs = new int[plan.cells().size()];
    }

    void add(SweepRun run) {

        runs[run.cell().index()]++;
        Map<String, Measured> all = CellSample.valuesOf(run);
        for (ThresholdMeasure measure : measures) {
            Measured observation = all.get(measure.figure());
            if (observation != null) {
                bySeed(run.cell(), measure).put(run.result().seed(), observation);
            }
        }
    }

    /** Returns the values of a metric in a cell, in seed order, or none unless every run has one. */
    List<Measured> of(Cell cell, ThresholdMeasure measure) {
        return coverage(cell, measure) < runs(cell)
                ? List.of()
                : List.copyOf(bySeed(cell, measure).values());
    }

    /** Returns the number of runs of a cell that have a metric. */
    int coverage(Cell cell, ThresholdMeasure measure) {
        return bySeed(cell, measure).size();
    }

    /** Returns one list of values per cell, for the seeds that all have run. The lists are empty if a run lacks the metric. */
    List<List<Measured>> paired(List<Cell> cells, ThresholdMeasure measure) {
        List<Long> shared = new ArrayList<>(bySeed(cells.get(0), measure).keySet());
        cells.forEach(cell -> shared.retainAll(
                coverage(cell, measure) < runs(cell)
                        ? Set.of()
                        : bySeed(cell, measure).keySet()));
        return cells.stream()
                .map(cell -> bySeed(cell, measure))
                .map(values -> shared.stream()
                        .map(seed -> Objects.requireNonNull(values.get(seed)))
                        .toList())
                .toList();
    }

    static double[] numbers(List<Measured> sample) {
        return sample.stream().mapToDouble(Measured::value).toArray();
    }

    private Map<Long, Measured> bySeed(Cell cell, ThresholdMeasure measure) {
        return observations.computeIfAbsent(new Key(cell.index(), measure.figure()), unseen -> new LinkedHashMap<>());
    }

    int runs(Cell cell) {
        return runs[cell.index()];
    }
}
