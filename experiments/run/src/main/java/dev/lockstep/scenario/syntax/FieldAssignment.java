package dev.lockstep.scenario.syntax;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextLimits;
import dev.lockstep.data.UserClasses;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An assignment to one field of a scenario tree, such as {@code network.loss=0.01} or {@code faults.0.crash.at=3s}.
 * List items are addressed by their index from 0, also as in {@code faults[0]}, and the index after the last item appends
 * one. The value is YAML, as
 * in {@code workload={closedLoop: {outstanding: 4}}}, and {@code null} unsets the field.
 *
 * @param path the field names and list indexes, from the root
 * @param value the new value of the last field in the path
 * @param text the assignment as written
 */
public record FieldAssignment(List<String> path, JsonNode value, String text) {

    private static final String BANDWIDTH = "bandwidth";
    private static final String RATE = "rate";

    /** Returns a path with each index as error messages print it, such as {@code faults[0]}, turned into {@code faults.0}. */
    public static String dotted(String path) {
        return path.replaceAll("\\[(\\d+)]", ".$1");
    }

    /** Returns the assignment of a Java value. A string is read as YAML. */
    public static FieldAssignment of(String path, @Nullable Object value) {
        if (path.isBlank() || path.contains("=")) {
            throw new InvalidInputException("path=" + path + " must not be blank or contain '='");
        }
        return parse(path + "=" + textOf(value));
    }

    /** Formats a Java value as an assignment has it. Equal numbers format identically, whatever their type. */
    public static String textOf(@Nullable Object value) {
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
        }
        if (value instanceof Record
                || value instanceof Duration
                || value instanceof Enum<?>
                || value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || (value != null && value.getClass().isArray())) {
            JsonNode tree = UserClasses.toTree(value);
            return tree.isValueNode()
                    ? JsonNodes.text(tree)
                    : LockstepMapper.json().write(tree);
        }
        return String.valueOf(value);
    }

    public static FieldAssignment parse(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw invalid(text, "must have the form path=value, such as network.loss=0.01");
        }
        List<String> path = List.of(dotted(text.substring(0, equals).trim()).split("\\.", -1));
        if (path.contains("")) {
            throw invalid(text, "must not have an empty field name in its path");
        }
        if (path.size() > TextLimits.MAX_DEPTH) {
            throw invalid(
                    path.get(0) + "...",
                    "must have at most " + TextLimits.MAX_DEPTH + " names in its path, but has " + path.size());
        }
        String value = text.substring(equals + 1);
        try {
            return new FieldAssignment(
                    path,
                    value.isBlank()
                            ? NullNode.getInstance()
                            : LockstepMapper.yaml().readTree(value),
                    text);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(
                    "--set " + text + ": the value is not valid YAML (" + e.getMessage() + ")", e);
        }
    }

    public void applyTo(ObjectNode root) {
        if (applyToBandwidth(root)) {
            return;
        }
        JsonNode owner = root;
        for (int depth = 0; depth < path.size() - 1; depth++) {
            JsonNode next = child(owner, depth);
            if (next == null || next.isNull()) {
                next = JsonTrees.emptyObject();
                set(owner, depth, next);
            }
            owner = next;
        }
        set(owner, path.size() - 1, value);
    }

    /**
     * A plain rate stands for the field {@code rate}, so assigning it keeps the other fields, and assigning those keeps it.
     *
     * @return whether the assignment is complete
     */
    private boolean applyToBandwidth(ObjectNode root) {
        int depth = path.indexOf(BANDWIDTH);
        boolean isNic = (depth == 1 && path.get(0).equals("network"))
                || (depth == 2 && path.get(0).equals("overrides"));
        if (!isNic || !(root.at("/" + String.join("/", path.subList(0, depth))) instanceof ObjectNode owner)) {
            return false;
        }
        JsonNode before = owner.path(BANDWIDTH);
        if (path.size() == depth + 1 && value.isString() && before instanceof ObjectNode fields) {
            fields.set(RATE, value);
            return true;
        } else if (before.isString()) {
            owner.putObject(BANDWIDTH).set(RATE, before);
        }
        return false;
    }

    private JsonNode child(JsonNode owner, int depth) {
        if (owner instanceof ArrayNode list) {
            return list.get(index(list, depth));
        }
        return owner.get(path.get(depth));
    }

    private void set(JsonNode owner, int depth, JsonNode value) {
        if (owner instanceof ArrayNode list) {
            int index = index(list, depth);
            if (index == list.size()) {
                list.add(value);
            } else {
                list.set(index, value);
            }
        } else if (owner instanceof ObjectNode object) {
            object.set(path.get(depth), value);
        } else {
            throw invalid(
                    text,
                    "descends into " + String.join(".", path.subList(0, depth)) + "=" + owner
                            + ", which has no fields");
        }
    }

    private int index(ArrayNode list, int depth) {
        String step = path.get(depth);
        if (step.matches("\\d{1,9}") && Integer.parseInt(step) <= list.size()) {
            return Integer.parseInt(step);
        }
        throw invalid(
                text,
                "must have an index from 0 to " + list.size() + " instead of " + step + ", because "
                        + String.join(".", path.subList(0, depth)) + " is a list");
    }

    private static InvalidInputException invalid(String text, String rule) {
        return new InvalidInputException("--set " + text + " " + rule);
    }
}
