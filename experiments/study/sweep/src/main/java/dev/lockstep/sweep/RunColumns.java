package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Optional;

/** The column types of {@code runs.csv}, for export to typed formats. */
@Internal
public final class RunColumns {

    private static final List<String> INTEGER_COLUMNS = List.of("cell", "seed", "events");

    private RunColumns() {}

    /** Returns the SQL type of a column. A parameter is numeric only if it is a unitless number in every cell. */
    public static String sqlType(SweepPlan plan, String column) {
        Optional<Axis> parameter =
                plan.axes().stream().filter(axis -> axis.path().equals(column)).findFirst();
        if (parameter.isPresent()) {
            return parameter
                    .flatMap(NumericAxis::of)
                    .filter(axis -> axis.unit().isEmpty())
                    .map(axis -> "DOUBLE")
                    .orElse("VARCHAR");
        }
        boolean isText = RunsCsvRow.PROVENANCE.contains(column) || RunsCsvRow.ANNOTATIONS.contains(column);
        return INTEGER_COLUMNS.contains(column) ? "BIGINT" : isText ? "VARCHAR" : "DOUBLE";
    }
}
