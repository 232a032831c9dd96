package dev.lockstep.scenario.settings;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the {@code --set} assignments whose path begins with {@code experiment.} to an experiment's own parameters.
 */
public final class ExperimentParameters {

    private static final String ROOT = "experiment";

    private ExperimentParameters() {}

    /** Returns whether an assignment targets a parameter of the experiment instead of a field of its scenario. */
    public static boolean isAssignment(String text) {
        return text.strip().startsWith(ROOT + ".");
    }

    /**
     * Returns the parameters of an experiment with the assignments applied, or null if it has no parameters.
     *
     * @param assignments each of the form {@code experiment.path=value}, applied in order
     * @throws InvalidInputException if a path is unknown or a value is invalid
     */
    public static @Nullable Record changed(CatalogEntry entry, List<String> assignments) {
        Record defaults = entry.parameters();
        if (defaults == null) {
            if (!assignments.isEmpty()) {
                throw new InvalidInputException("--set " + assignments.get(0) + " must name a field of the scenario: "
                        + entry.name() + " has no parameters of its own");
            }
            return null;
        }
        ObjectNode root = JsonTrees.emptyObject();
        root.set(ROOT, LockstepMapper.json().toTree(defaults));
        for (String assignment : assignments) {
            FieldAssignment.parse(assignment).applyTo(root);
        }
        return JsonTrees.bindUnder(ROOT, defaults, root.path(ROOT));
    }
}
