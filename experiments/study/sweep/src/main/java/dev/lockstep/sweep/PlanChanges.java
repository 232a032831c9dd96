package dev.lockstep.sweep;

import dev.lockstep.data.JsonNodes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Describes how a sweep plan differs from the plan stored in a directory. */
final class PlanChanges {

    /** The maximum number of differences to list. */
    private static final int MAX_LISTED = 5;

    private final List<String> changes = new ArrayList<>();

    private PlanChanges() {}

    /** Returns a phrase for each differing field, such as {@code seeds changed from 1..10 to 1..20}. */
    static List<String> between(JsonNode before, JsonNode now) {
        PlanChanges changes = new PlanChanges();
        changes.compare("", before, now);
        List<String> all = changes.changes;
        if (all.size() > MAX_LISTED) {
            String rest = "and " + (all.size() - MAX_LISTED) + " more";
            all.subList(MAX_LISTED, all.size()).clear();
            all.add(rest);
        }
        return all;
    }

    private void compare(String path, JsonNode before, JsonNode now) {
        if (before.equals(now)) {
            return;
        }
        if (path.equals("axes") && before.isArray() && now.isArray()) {
            compare("the parameter ", valuesByPath(before), valuesByPath(now));
        } else if (before.isObject() && now.isObject()) {
            Set<String> names = new LinkedHashSet<>();
            before.propertyNames().forEach(names::add);
            now.propertyNames().forEach(names::add);
            String start = path.isEmpty() || path.endsWith(" ") ? path : path + ".";
            names.forEach(name -> compare(start + name, before.path(name), now.path(name)));
        } else {
            changes.add(path + " changed from " + text(before) + " to " + text(now));
        }
    }

    private static JsonNode valuesByPath(JsonNode axes) {
        ObjectNode byPath = JsonNodeFactory.instance.objectNode();
        axes.forEach(axis -> byPath.set(JsonNodes.text(axis.path("path")), axis.path("values")));
        return byPath;
    }

    private static String text(JsonNode node) {
        return node.isMissingNode() ? "unset" : node.isString() ? node.stringValue(null) : node.toString();
    }
}
