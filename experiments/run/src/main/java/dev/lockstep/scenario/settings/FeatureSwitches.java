package dev.lockstep.scenario.settings;

import dev.lockstep.data.Features;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces {@code true} or {@code false} for the options of a whole feature by its {@linkplain dev.lockstep.node.Switch switches}. Assigning the
 * boolean then keeps the feature's other fields, and assigning those keeps the boolean.
 */
@Internal
public final class FeatureSwitches {
    private final String protocol;

    public FeatureSwitches(String protocol) {
        this.protocol = protocol;
    }

    /** Returns the assignments that one stands for. */
    public List<FieldAssignment> expand(FieldAssignment assignment) {
        List<String> switches = assignment.value().isBoolean() ? switchesAt(assignment.path()) : List.of();
        return switches.isEmpty()
                ? List.of(assignment)
                : switches.stream()
                        .map(name -> Stream.concat(assignment.path().stream(), Stream.of(name))
                                .toList())
                        .map(path -> new FieldAssignment(path, assignment.value(), assignment.text()))
                        .toList();
    }

    /** Replaces a boolean on the path of an assignment by its switches. */
    public void spellOut(ObjectNode fields, FieldAssignment assignment) {
        for (int depth = 1; depth < assignment.path().size(); depth++) {
            List<String> path = assignment.path().subList(0, depth);
            JsonNode value = JsonTrees.at(fields, path);
            List<String> switches = value.isBoolean() ? switchesAt(path) : List.of();
            if (!switches.isEmpty()) {
                ObjectNode feature = JsonTrees.emptyObject();
                switches.forEach(name -> feature.set(name, value));
                new FieldAssignment(path, feature, assignment.text()).applyTo(fields);
            }
        }
    }

    private List<String> switchesAt(List<String> path) {
        int options = path.get(0).equals("overrides") ? 2 : 0;
        if (path.size() <= options + 1 || !path.get(options).equals(FieldPaths.OPTIONS)) {
            return List.of();
        }
        try {
            return Features.switchesAt(
                    Protocols.named(protocol).defaultOptions().getClass(), path.subList(options + 1, path.size()));
        } catch (IllegalArgumentException reportedLater) {
            return List.of();
        }
    }
}
