package dev.lockstep.comparison;

import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Collects some figures of the runs of a sweep, and tells how each cell differs from one of them, the control: the cells are
 * the arms of a comparison, and the control is the first. A seed with which a check failed in a cell is left out there.
 */
@Internal
public final class ControlComparison implements SweepSink {

    private final List<String> measures;
    private final String seeds;
    private final int control;
    private final PairedRuns runs;

    /** A comparison of the cells of a plan with one of them. */
    public ControlComparison(SweepPlan plan, Cell control, List<String> measures) {
        this.measures = plan.metrics(measures).resolve(measures);
        this.seeds = plan.seeds().text();
        this.control = control.index();
        this.runs = new PairedRuns(
                List.of(),
                Stream.concat(Stream.of(control), plan.cells().stream().filter(cell -> cell.index() != control.index()))
                        .map(cell -> name(plan, cell))
                        .toList());
        runs.expect(Map.of());
    }

    /** What a cell is called: its parameters, without those that all cells share. */
    public static String name(SweepPlan plan, Cell cell) {
        Map<String, String> parameters = new LinkedHashMap<>(cell.parameters());
        plan.fixed().forEach(axis -> parameters.remove(axis.path()));
        return ArmComparison.text(parameters);
    }

    @Override
    public void completed(SweepRun run) {
        if (run.result().held()) {
            Map<String, Number> figures = RunFigures.of(run.result());
            // throughput shows whether a cell had operations
            figures.keySet()
                    .removeIf(name -> !measures.contains(name) && !name.equals(RunFigures.OPERATIONS_PER_SECOND));
            int cell = run.cell().index();
            int arm = cell == control ? 0 : cell < control ? cell + 1 : cell;
            runs.add(Map.of(), arm, run.result().seed(), figures);
        }
    }

    /** The differences of each cell from the control. */
    public ArmComparison compare() {
        return runs.compare(measures, seeds);
    }
}
