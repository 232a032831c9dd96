package dev.lockstep.scenario.settings;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets an assignment to a scenario name an item that its accessors show, but that the user has not written: {@code faults.1} for one
 * fault on two nodes, an item of a default list, or a part of the default topology. Stored sweeps address them so.
 */
public final class ExpandedPaths {

    /** The length of a path such as {@code faults.0.crash}. */
    private static final int ENTRY_DEPTH = 3;

    private static final List<String> TOPOLOGY = List.of("network", "topology");

    private ExpandedPaths() {}

    /**
     * Replaces each list or topology in which an assignment names such an item by its bound value.
     *
     * @param bind binds the fields, and returns them all written out
     */
    public static void writeOut(ObjectNode fields, List<FieldAssignment> assignments, Supplier<JsonNode> bind) {
        Supplier<JsonNode> bound = Suppliers.memoize(() -> ifValid(bind));
        for (FieldAssignment assignment : assignments) {
            List<String> path = assignment.path();
            if (Collections.indexOfSubList(path, TOPOLOGY) == 0
                    && JsonTrees.at(fields, TOPOLOGY).isMissingNode()
                    && JsonTrees.at(bound.get(), path).isValueNode()) {
                copy(bound.get(), TOPOLOGY, assignment, fields);
            }
            int item = Iterables.indexOf(path, step -> step.matches("\\d+"));
            if (item < 1) {
                continue;
            }
            List<String> list = path.subList(0, item);
            boolean isOmitted = JsonTrees.at(fields, list).isMissingNode();
            boolean hasOwner =
                    JsonTrees.at(fields, path.subList(0, path.size() - 1)).isContainer();
            if (isOmitted
                    ? JsonTrees.at(bound.get(), list).isArray()
                    : !hasOwner && isOnlyIn(bound.get(), fields, path)) {
                copy(bound.get(), list, assignment, fields);
            }
        }
    }

    private static void copy(JsonNode bound, List<String> part, FieldAssignment cause, ObjectNode fields) {
        new FieldAssignment(part, JsonTrees.at(bound, part).deepCopy(), cause.text()).applyTo(fields);
    }

    /** A tree may be invalid until later assignments apply. */
    private static JsonNode ifValid(Supplier<JsonNode> bind) {
        try {
            return bind.get();
        } catch (IllegalArgumentException _) {
            return JsonTrees.emptyObject();
        }
    }

    /** An object that the user has merely omitted, such as a fault's trigger, is created by the assignment. */
    private static boolean isOnlyIn(JsonNode bound, JsonNode written, List<String> path) {
        boolean hasEntry = path.size() > ENTRY_DEPTH
                && JsonTrees.at(written, path.subList(0, ENTRY_DEPTH)).isObject();
        boolean isBelowValue = IntStream.range(1, path.size())
                .mapToObj(depth -> JsonTrees.at(written, path.subList(0, depth)))
                .anyMatch(part -> part.isValueNode() && !part.isNull());
        return (!hasEntry || isBelowValue) && !JsonTrees.at(bound, path).isMissingNode();
    }
}
