package dev.lockstep.scenario.settings;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Lets a path lead into a name that stands for several fields, such as {@code YCSB_A} or {@code SMALL_WORLD}. */
public final class NamedValues {
    private final String protocol;
    private final UnaryOperator<ObjectNode> writeOut;

    /**
     * Creates a resolver for the names of a protocol's scenarios.
     *
     * @param writeOut binds the fields of a scenario, and returns them all written out
     */
    public NamedValues(String protocol, UnaryOperator<ObjectNode> writeOut) {
        this.protocol = protocol;
        this.writeOut = writeOut;
    }

    /** Replaces a name on the path of an assignment by its fields. Anything else is left for the assignment to reject. */
    public void spellOut(ObjectNode fields, FieldAssignment assignment) {
        for (int depth = 1; depth < assignment.path().size(); depth++) {
            List<String> path = assignment.path().subList(0, depth);
            JsonNode name = JsonTrees.at(fields, path);
            if (name.isString() && name.stringValue(null).matches("[A-Za-z][\\w.$-]*")) {
                // other fields may be valid only after further assignments
                alone(name, path)
                        .or(() -> valueIn(fields.deepCopy().retain(path.get(0)), path))
                        .or(() -> valueIn(fields.deepCopy(), path))
                        .ifPresent(value -> new FieldAssignment(path, value, assignment.text()).applyTo(fields));
            }
        }
    }

    private Optional<JsonNode> alone(JsonNode name, List<String> path) {
        // a name means the same in an override
        List<String> plain = path.get(0).equals("overrides") && path.size() > 2 ? path.subList(2, path.size()) : path;
        ObjectNode fields = JsonTrees.emptyObject();
        new FieldAssignment(plain, name, "").applyTo(fields);
        return valueIn(fields, plain);
    }

    private Optional<JsonNode> valueIn(ObjectNode fields, List<String> path) {
        try {
            return Optional.of(JsonTrees.at(writeOut.apply(fields.put(FieldPaths.PROTOCOL, protocol)), path))
                    .filter(JsonNode::isObject);
        } catch (InvalidInputException reportedLater) {
            return Optional.empty();
        }
    }
}
