package dev.lockstep.report.setup;

import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepPlan;
import java.util.List;
import java.util.stream.Collectors;

/** Names a sweep and its cells. */
public final class CellNames {

    private CellNames() {}

    /** Names a sweep by its scenario and the parameters that vary. */
    public static String title(SweepPlan plan) {
        String varied = plan.varying().stream().map(Axis::path).collect(Collectors.joining(", "));
        return plan.title() + (varied.isEmpty() ? "" : " over " + varied);
    }

    /** Formats a cell's values for the given parameters on one line; empty if there are none. */
    public static String text(Cell cell, List<Axis> axes) {
        return axes.stream()
                .map(axis -> axis.path() + "=" + cell.parameters().get(axis.path()))
                .collect(Collectors.joining(", "));
    }
}
