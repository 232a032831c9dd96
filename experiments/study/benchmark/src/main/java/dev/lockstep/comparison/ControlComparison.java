package dev.lockstep.comparison;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellSample;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares each cell of a sweep with a control cell on selected metrics and the reach. The cells act as the arms of a paired
 * comparison, with the control as the baseline. A cell in which a check failed has no differences.
 */
@Internal
public final class ControlComparison implements SweepSink {

    private final MetricRegistry registry;
    private final List<String> measures;
    private final String seeds;
    private final int control;
    private final PairedRuns runs;

    /** Creates a comparison of the cells of a plan with the given control. */
    public ControlComparison(SweepPlan plan, Cell control, List<String> measures) {
        this.registry = plan.metrics(measures);
        this.measures = registry.resolve(measures);
        this.seeds = plan.seeds().listing();
        this.control = control.index();
        this.runs = new PairedRuns(
                List.of(),
                Stream.concat(Stream.of(control), plan.cells().stream().filter(cell -> cell.index() != control.index()))
                        .map(cell -> name(plan, cell))
                        .toList());
        runs.expect(Map.of());
    }

    /** Returns the label of a cell, which consists of the parameters that vary between cells. */
    public static String name(SweepPlan plan, Cell cell) {
        Map<String, String> parameters = new LinkedHashMap<>(cell.parameters());
        plan.fixed().forEach(axis -> parameters.remove(axis.path()));
        return ArmComparison.text(parameters);
    }

    @Override
    public void completed(SweepRun run) {
        Map<String, Measured> metrics = new LinkedHashMap<>(CellSample.valuesOf(run));
        List<String> compared = registry.withReach(measures, metrics.keySet());
        // Throughput is retained because it shows whether a cell had operations.
        metrics.keySet().removeIf(name -> !compared.contains(name) && !name.equals(RunFigures.OPERATIONS_PER_SECOND));
        int cell = run.cell().index();
        int arm = cell == control ? 0 : cell < control ? cell + 1 : cell;
        runs.add(Map.of(), arm, run.result().seed(), metrics);
    }

    /** Returns the warnings that would remain if no other metrics than these were compared. */
    public List<String> warnings(List<String> shown) {
        List<String> compared = registry.withReach(measures, runs.measures());
        return runs.compare(compared.stream().filter(shown::contains).toList(), seeds)
                .warnings();
    }

    /** Returns the differences between each cell and the control. */
    public ArmComparison compare() {
        return runs.compare(registry.withReach(measures, runs.measures()), seeds);
    }
}
