package dev.lockstep.scenario.syntax;

import dev.lockstep.data.ClassPathEntries;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RelativeFiles;
import dev.lockstep.data.Suggestions;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Completes a scenario with kinds of node: reads the files that they include, derives the number of nodes, and replaces
 * the names in overrides by ids. Runs, capsules and the shrinker see only the result.
 */
@Internal
public final class KindExpansion {
    static final String KINDS = "kinds";
    static final String INCLUDE = "include";

    private static final String OPTIONS = "options";
    private static final String NODES = "nodes";

    private KindExpansion() {}

    /** Returns whether a field of a scenario determines its number of nodes, by changing its kinds or repeating them. */
    public static boolean changesSize(JsonNode fields, List<String> path) {
        return fields.path(OPTIONS).has(KINDS)
                && (path.equals(List.of("groups"))
                        || (path.size() > 1 && path.get(1).equals(KINDS)));
    }

    /**
     * Returns the fields of a scenario with each {@code include} replaced by the fields of its file.
     *
     * @param file the scenario's file, next to which other files are searched
     */
    public static ObjectNode embed(ObjectNode fields, @Nullable Path file) {
        if (!(protocolOf(fields) instanceof ExternalSystem<?> system)) {
            return fields;
        }
        ObjectNode embedded = fields.deepCopy();
        for (Map.Entry<String, JsonNode> entry :
                embedded.path(OPTIONS).path(KINDS).properties()) {
            if (entry.getValue() instanceof ObjectNode kind && kind.has(INCLUDE)) {
                String field = String.join(".", OPTIONS, KINDS, entry.getKey(), INCLUDE);
                addMissing(kind, read(field, kind.remove(INCLUDE), system.services(), file));
            }
        }
        return embedded;
    }

    /** Returns the {@link #embed embedded} fields, with the sizes that the kinds imply and without their names. */
    public static ObjectNode expand(ObjectNode fields, @Nullable Path file) {
        Protocol<?> protocol = protocolOf(fields);
        if (!(protocol instanceof ExternalSystem<?>)) {
            return fields;
        }
        ObjectNode expanded = embed(fields, file);
        JsonNode options = expanded.path(OPTIONS);
        NodeKinds kinds = NodeKinds.of(JsonTrees.bindUnder(OPTIONS, (Record) protocol.defaultOptions(), options));
        if (kinds.isEmpty()) {
            return fields;
        }
        int groups = expanded.path("groups").asInt(1);
        if (groups < 1 || groups > NodeKinds.MAX_NODES / kinds.nodes()) {
            throw new IllegalArgumentException("groups="
                    + JsonNodes.text(expanded.path("groups")) + " must be between 1 and "
                    + NodeKinds.MAX_NODES / kinds.nodes()
                    + ", because the kinds have " + kinds.nodes() + " nodes in each");
        }
        expanded.putIfAbsent(NODES, expanded.numberNode((long) groups * kinds.nodes()));
        if (JsonNodes.text(options.at("/client/className")).isEmpty()) {
            expanded.putIfAbsent("clients", expanded.numberNode(0));
        }
        JsonNode overrides = expanded.path("overrides");
        for (int i = 0; i < overrides.size(); i++) {
            if (overrides.get(i) instanceof ObjectNode override && override.hasNonNull(NODES)) {
                JsonNode written = override.get(NODES);
                ArrayNode ids = override.putArray(NODES);
                for (JsonNode node : written.isArray() ? written : List.of(written)) {
                    add(ids, "overrides[" + i + "].nodes", node, kinds, groups);
                }
            }
        }
        return expanded;
    }

    /** Returns the protocol of a scenario that has kinds, and otherwise null. */
    private static @Nullable Protocol<?> protocolOf(ObjectNode fields) {
        JsonNode name = fields.path("protocol");
        return name.isString() && fields.path(OPTIONS).has(KINDS) ? Protocols.named(JsonNodes.text(name)) : null;
    }

    private static void add(ArrayNode ids, String field, JsonNode node, NodeKinds kinds, int groups) {
        if (!node.isString() || JsonNodes.text(node).matches("-?\\d+")) {
            ids.add(node);
            return;
        }
        List<Integer> named = kinds.select(JsonNodes.text(node), groups);
        if (named.isEmpty() && OverrideSets.isSet(node)) {
            ids.add(node);
        } else if (named.isEmpty()) {
            List<String> names = Stream.concat(kinds.names().stream(), kinds.nodeNames().stream())
                    .toList();
            throw new IllegalArgumentException(field + "=" + JsonNodes.text(node) + " must be an id, or one of "
                    + String.join(", ", names) + Suggestions.didYouMean(JsonNodes.text(node), names));
        }
        named.forEach(ids::add);
    }

    private static ObjectNode read(String field, JsonNode value, Map<String, String> shipped, @Nullable Path file) {
        String name = JsonNodes.text(value);
        List<String> names = List.copyOf(shipped.keySet());
        if (!value.isString() || !(shipped.containsKey(name) || name.contains(".") || name.contains("/"))) {
            throw new IllegalArgumentException(
                    field + "=" + (value.isString() ? name : value) + " must be a YAML file, or one of "
                            + String.join(", ", names) + Suggestions.didYouMean(name, names));
        }
        String path = shipped.containsKey(name) ? null : RelativeFiles.locate(field, name, file);
        String text = path == null ? String.valueOf(shipped.get(name)) : RelativeFiles.read(field, path, null);
        JsonNode description;
        try {
            description = LockstepMapper.yaml().readTree(text);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(field + "=" + name + ": " + e.getMessage(), e);
        }
        if (!description.isObject() || Stream.of(INCLUDE, "protocol", KINDS).anyMatch(description::has)) {
            throw new IllegalArgumentException(field + "=" + name
                    + " must contain the fields of one kind, such as jars and mainClass, and no further include");
        }
        return (ObjectNode) (path == null ? description : ClassPathEntries.locate(description, Path.of(path)));
    }

    /** Adds the included fields and entries that the scenario does not have, and removes those that it sets to null. */
    private static void addMissing(ObjectNode own, ObjectNode included) {
        for (Map.Entry<String, JsonNode> field : included.properties()) {
            JsonNode present = own.putIfAbsent(field.getKey(), field.getValue());
            if (present instanceof ObjectNode map && field.getValue() instanceof ObjectNode entries) {
                addMissing(map, entries);
            } else if (present != null && present.isNull()) {
                own.remove(field.getKey());
            }
        }
    }
}
