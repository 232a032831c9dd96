package dev.lockstep.comparison;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellSample;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * A paired comparison of scenarios (arms) that run with the same seeds. It collects the runs of a sweep with arms and
 * estimates how each arm differs from the first, the baseline. A cell in which a check failed has no differences.
 */
public final class PairedComparison implements SweepSink {

    private final List<String> arms;
    private final String seeds;
    private final PairedRuns runs;
    private final MetricRegistry metrics;

    /** Creates a comparison for a plan whose last axis lists the arms. */
    public PairedComparison(SweepPlan plan) {
        List<Axis> axes = plan.axes();
        arms = axes.getLast().values();
        seeds = plan.seeds().listing();
        runs = new PairedRuns(axes.subList(0, axes.size() - 1), arms);
        metrics = plan.metrics();
        Map<Map<String, String>, Cell> references = new HashMap<>();
        for (Cell cell : plan.cells()) {
            // a constraint may have excluded the reference
            Cell reference = references.get(inGrid(cell));
            if (armOf(cell) == 0) {
                references.put(inGrid(cell), cell);
            } else if (reference != null) {
                runs.expect(inGrid(cell), armOf(cell), tree(reference), tree(cell));
            }
        }
    }

    private int armOf(Cell cell) {
        return arms.indexOf(cell.parameters().get(ArmGrid.ARM));
    }

    private static JsonNode tree(Cell cell) {
        return LockstepMapper.json().toTree(cell.scenario());
    }

    private static Map<String, String> inGrid(Cell cell) {
        Map<String, String> parameters = new LinkedHashMap<>(cell.parameters());
        parameters.remove(ArmGrid.ARM);
        return parameters;
    }

    @Override
    public void completed(SweepRun run) {
        runs.add(inGrid(run.cell()), armOf(run.cell()), run.result().seed(), CellSample.valuesOf(run));
    }

    /** Returns the names of the metrics reported by any run, with the protocol-independent metrics first. */
    public Set<String> measures() {
        return runs.measures();
    }

    /**
     * Compares each arm with the baseline, using the runs collected so far.
     *
     * @param measures metric names or aliases; a metric that is missing from runs is noted in
     *     {@link ArmComparison#caveats}
     * @throws dev.lockstep.data.InvalidInputException if a name is unknown; the message suggests similar names
     */
    public ArmComparison compare(Collection<String> measures) {
        return runs.compare(metrics.withReported(measures()).resolve(measures), seeds);
    }
}
