package dev.lockstep.analysis;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Redaction;
import dev.lockstep.sweep.SweepPlan;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The analyses requested for a sweep, in addition to means.
 *
 * @param isBootstrap whether to compute BCa intervals for the means
 * @param quantiles the quantile levels to estimate over seeds
 * @param control the parameters of the control cell, each as {@code path=value}; empty for no control
 * @param until the target precision, in the syntax of {@link Precision}; null to run all seeds
 * @param isSensitivity whether to decompose the variance by parameter
 * @param pareto the two objectives of a Pareto front; empty for no front
 */
public record Questions(
        boolean isBootstrap,
        List<Double> quantiles,
        List<String> control,
        @Nullable String until,
        boolean isSensitivity,
        List<String> pareto) {

    /** No additional analyses. */
    public static final Questions NONE = new Questions(false, List.of(), List.of(), null, false, List.of());

    private static final int MAX_NAMED = 5;

    /**
     * Validates the quantile levels.
     *
     * @throws InvalidInputException if a level is not strictly between 0 and 1
     */
    public Questions {
        quantiles = quantiles.stream().distinct().toList();
        control = List.copyOf(control);
        pareto = List.copyOf(pareto);
        for (double level : quantiles) {
            if (!(level > 0 && level < 1)) {
                throw new InvalidInputException("--quantile " + level + " must be above 0 and below 1, such as 0.9");
            }
        }
    }

    /**
     * Returns the control cell of a plan, if one was requested.
     *
     * @throws InvalidInputException unless the control matches exactly one of several cells
     */
    public Optional<Cell> controlIn(SweepPlan plan) {
        if (control.isEmpty()) {
            return Optional.empty();
        }
        List<String> labels = Redaction.ofArguments(control);
        String option = "--control " + String.join(" --control ", control);
        List<Cell> found = plan.cells().stream()
                .filter(cell -> cell.assignments().containsAll(control)
                        || cell.assignments().containsAll(labels))
                .toList();
        if (found.size() == 1 && plan.cells().size() > 1) {
            return Optional.of(found.get(0));
        }
        if (plan.cells().size() == 1) {
            throw new InvalidInputException(
                    option + " requires other cells to compare with: --set nodes=3,5 gives two");
        }
        if (found.isEmpty()) {
            throw new InvalidInputException(option + " must be a cell of the sweep: " + examples(plan.cells(), " or "));
        }
        throw new InvalidInputException(String.format(
                Locale.ROOT,
                "%s must match one cell, but matches %,d: %s",
                option,
                found.size(),
                examples(found, ", ")));
    }

    private static String examples(List<Cell> cells, String separator) {
        return cells.stream()
                        .limit(MAX_NAMED)
                        .map(cell -> String.join(" ", cell.assignments()))
                        .collect(Collectors.joining(separator))
                + (cells.size() > MAX_NAMED ? separator + "..." : "");
    }
}
