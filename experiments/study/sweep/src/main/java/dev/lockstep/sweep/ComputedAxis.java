package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * An axis whose values are applied by functions instead of being assigned to a field. The functions run before the field
 * assignments of a cell, so that a field can be varied within what they set.
 *
 * @param label the name of the axis
 * @param changes the function for each value, by the value's text
 */
@Internal
public record ComputedAxis(String label, Map<String, UnaryOperator<ScenarioBuilder>> changes) {

    public ComputedAxis {
        changes = ImmutableMap.copyOf(changes);
    }

    /** Returns an axis whose values are not applied at all. */
    static ComputedAxis ofLabel(String label) {
        return new ComputedAxis(label, Map.of());
    }

    Axis axis() {
        return new Axis(label, List.copyOf(changes.keySet()));
    }

    boolean owns(String assignment) {
        return assignment.startsWith(label + "=");
    }

    /**
     * Applies the assignments of a cell that belong to the given axes.
     *
     * @throws InvalidInputException if a function rejects its value
     */
    static ScenarioTree apply(List<ComputedAxis> axes, ScenarioTree base, List<String> assignments) {
        List<UnaryOperator<ScenarioBuilder>> chosen = axes.stream()
                .flatMap(axis -> axis.changes.entrySet().stream()
                        .filter(change -> assignments.contains(axis.label + "=" + change.getKey()))
                        .map(Map.Entry::getValue))
                .toList();
        if (chosen.isEmpty()) {
            return base;
        }
        ScenarioBuilder builder = base.bind().toBuilder();
        try {
            for (UnaryOperator<ScenarioBuilder> change : chosen) {
                builder = change.apply(builder);
            }
            return builder.toTree();
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }
}
