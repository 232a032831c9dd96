package dev.lockstep.comparison;

import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * A field in which two scenarios differ.
 *
 * @param path the path of the field, such as {@code workload.openLoop.rate}
 * @param first the abbreviated value in the first scenario
 * @param other the abbreviated value in the other scenario
 */
@Internal
public record FieldDifference(String path, String first, String other) {

    private static final int LONGEST_VALUE = 40;
    private static final String NOT_SET = "not set";

    /** Returns the fields in which two scenarios differ, ignoring the description. */
    public static List<FieldDifference> between(JsonNode first, JsonNode other) {
        List<FieldDifference> differences = new ArrayList<>();
        collect("", first, other, differences);
        return differences;
    }

    /** Returns the differences in clients, workload and duration. */
    static List<FieldDifference> inWorkload(JsonNode first, JsonNode other) {
        List<FieldDifference> differences = new ArrayList<>();
        boolean bothHaveClients =
                first.path("clients").asInt(1) > 0 && other.path("clients").asInt(1) > 0;
        for (String field :
                bothHaveClients ? List.of("clients", "workload", "duration") : List.of("clients", "duration")) {
            collect(field, first.path(field), other.path(field), differences);
        }
        return differences;
    }

    private static void collect(String path, JsonNode first, JsonNode other, List<FieldDifference> differences) {
        if (first.equals(other) || path.equals("description")) {
            return;
        }
        if (first.isObject() && other.isObject()) {
            Set<String> names = new LinkedHashSet<>();
            first.propertyNames().forEach(names::add);
            other.propertyNames().forEach(names::add);
            for (String name : names) {
                collect(path.isEmpty() ? name : path + "." + name, first.path(name), other.path(name), differences);
            }
        } else if (first.isArray() && other.isArray()) {
            for (int i = 0; i < Math.max(first.size(), other.size()); i++) {
                collect(path + "[" + i + "]", first.path(i), other.path(i), differences);
            }
        } else if (!stated(path, first).equals(stated(path, other))) {
            differences.add(new FieldDifference(path, text(stated(path, first)), text(stated(path, other))));
        }
    }

    /** An absent congestion control is an algorithm, unlike an absent limit or fault. */
    private static JsonNode stated(String path, JsonNode value) {
        return path.endsWith("network.congestionControl") && (value.isMissingNode() || value.isNull())
                ? StringNode.valueOf(
                        NetworkConfig.defaults().congestion().control().name())
                : value;
    }

    private static String text(JsonNode value) {
        if (value.isMissingNode()) {
            return NOT_SET;
        }
        String text = value.isString() ? value.stringValue(null) : value.toString();
        return text.length() > LONGEST_VALUE ? text.substring(0, LONGEST_VALUE) + "..." : text;
    }
}
