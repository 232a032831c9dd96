package dev.lockstep.report;

import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Design;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.sweep.SweepPlan;
import java.util.List;
import java.util.stream.Collectors;

/** What tells the cells of a sweep apart in tables: a column for each parameter that differs from cell to cell. */
final class CellNames {

    private CellNames() {}

    /** Whether cells are combinations of a few values of each parameter, so that many share each of them. */
    static boolean isGrid(SweepPlan plan) {
        return plan.choice().design().kind() == Design.Kind.GRID;
    }

    /** Adds the columns to a table. */
    static TextTable columns(SweepPlan plan, TextTable table) {
        plan.varying().forEach(axis -> {
            if (NumericAxis.of(axis).isPresent()) {
                table.figures(axis.path());
            } else {
                table.text(axis.path());
            }
        });
        return table;
    }

    /** What a cell has of some parameters, in a line; empty if there are none. */
    static String text(Cell cell, List<Axis> axes) {
        return axes.stream()
                .map(axis -> axis.path() + "=" + cell.parameters().get(axis.path()))
                .collect(Collectors.joining(", "));
    }

    /** What a cell has in them. */
    static List<String> values(SweepPlan plan, Cell cell) {
        return plan.varying().stream()
                .map(axis -> cell.parameters().getOrDefault(axis.path(), ""))
                .toList();
    }
}
