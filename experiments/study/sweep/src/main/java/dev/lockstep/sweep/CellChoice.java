package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The user's specification of how the cells of a sweep are selected.
 *
 * @param design the design that selects the combinations
 * @param parameters the varied and fixed parameters, each as {@code path=...}; empty if the plan's axes describe them
 *     fully
 * @param constraints the conditions that every cell satisfies
 * @param experiment the name of the experiment that executes the runs; null unless its parameters are varied
 * @param until the target precision at which a cell stops receiving seeds; null if every cell runs all seeds
 */
@Internal
public record CellChoice(
        Design design,
        List<String> parameters,
        List<String> constraints,
        @Nullable String experiment,
        @Nullable String until) {

    /** The full factorial grid over the axes. */
    static final CellChoice GRID = new CellChoice(Design.GRID, List.of(), List.of(), null, null);

    public CellChoice {
        parameters = List.copyOf(parameters);
        constraints = List.copyOf(constraints);
    }

    /** Returns whether the axes alone describe the sweep. */
    boolean isPlain() {
        return isWholeGrid() && experiment == null && until == null;
    }

    /** Returns whether the cells cover every combination of axis values. */
    public boolean isWholeGrid() {
        return design.kind() == Design.Kind.GRID && constraints.isEmpty();
    }
}
