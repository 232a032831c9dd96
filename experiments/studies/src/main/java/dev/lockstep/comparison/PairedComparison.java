package dev.lockstep.comparison;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the runs of an {@link ArmGrid}, which have the same seeds in all arms, and tells how each arm differs from the first
 * one. A seed with which a check failed in an arm is left out there.
 */
public final class PairedComparison implements SweepSink {

    private final List<String> arms;
    private final String seeds;
    private final PairedRuns runs;
    private final MetricRegistry metrics;

    /** A comparison of the arms of a plan, which are its last axis. */
    public PairedComparison(SweepPlan plan) {
        List<Axis> axes = plan.axes();
        arms = axes.get(axes.size() - 1).values();
        seeds = plan.seeds().text();
        runs = new PairedRuns(axes.subList(0, axes.size() - 1), arms);
        metrics = plan.metrics();
        for (Cell cell : plan.cells()) {
            int arm = cell.index() % arms.size();
            if (arm > 0) {
                runs.expect(inGrid(cell), arm, tree(plan.cells().get(cell.index() - arm)), tree(cell));
            }
        }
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
        if (run.result().held()) {
            runs.add(
                    inGrid(run.cell()),
                    run.cell().index() % arms.size(),
                    run.result().seed(),
                    RunFigures.of(run.result()));
        }
    }

    /** The names of all figures that some run has: those of every protocol first. */
    public Set<String> measures() {
        return runs.measures();
    }

    /**
     * The differences of each arm from the first one, so far.
     *
     * @param measures names or aliases; a metric that runs lack is named in {@link ArmComparison#caveats}
     * @throws dev.lockstep.data.InvalidInputException with the closest names, if one is unknown
     */
    public ArmComparison compare(Collection<String> measures) {
        return runs.compare(metrics.withReported(measures()).resolve(measures), seeds);
    }
}
