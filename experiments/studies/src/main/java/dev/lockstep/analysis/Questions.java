package dev.lockstep.analysis;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepPlan;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What somebody wants to know of the runs of a sweep beyond means.
 *
 * @param isBootstrap whether means have BCa intervals, too
 * @param quantiles which quantiles over the seeds
 * @param control the parameters of the cell that all others are compared with, each {@code path=value}; empty for none
 * @param until how exact a mean is to be, as {@link Precision} reads it; null to run all seeds
 * @param isSensitivity whether to tell which parameter explains how much
 * @param pareto the two objectives of a front; empty for none
 */
public record Questions(
        boolean isBootstrap,
        List<Double> quantiles,
        List<String> control,
        @Nullable String until,
        boolean isSensitivity,
        List<String> pareto) {

    /** Nobody wants to know more. */
    public static final Questions NONE = new Questions(false, List.of(), List.of(), null, false, List.of());

    private static final int MOST_NAMED = 5;

    /**
     * Checks the quantiles.
     *
     * @throws InvalidInputException if one is not between 0 and 1
     */
    public Questions {
        quantiles = quantiles.stream().distinct().toList();
        control = List.copyOf(control);
        pareto = List.copyOf(pareto);
        for (double share : quantiles) {
            if (!(share > 0 && share < 1)) {
                throw new InvalidInputException("--quantile " + share + " must be above 0 and below 1, such as 0.9");
            }
        }
    }

    /**
     * The control cell of a plan, if one was asked for.
     *
     * @throws InvalidInputException if there is none that has its parameters, or several have them
     */
    public Optional<Cell> controlIn(SweepPlan plan) {
        if (control.isEmpty()) {
            return Optional.empty();
        }
        String asker = "--control " + String.join(" --control ", control);
        List<Cell> found = plan.cells().stream()
                .filter(cell -> cell.assignments().containsAll(control))
                .toList();
        if (found.size() == 1 && plan.cells().size() > 1) {
            return Optional.of(found.get(0));
        }
        if (plan.cells().size() == 1) {
            throw new InvalidInputException(asker + " requires other cells to compare with: --set nodes=3,5 gives two");
        }
        if (found.isEmpty()) {
            throw new InvalidInputException(asker + " must be a cell of the sweep: " + examples(plan.cells(), " or "));
        }
        throw new InvalidInputException(String.format(
                Locale.ROOT,
                "%s must match one cell, but matches %,d: %s",
                asker,
                found.size(),
                examples(found, ", ")));
    }

    private static String examples(List<Cell> cells, String separator) {
        return cells.stream()
                        .limit(MOST_NAMED)
                        .map(cell -> String.join(" ", cell.assignments()))
                        .collect(Collectors.joining(separator))
                + (cells.size() > MOST_NAMED ? separator + "..." : "");
    }
}
