package dev.lockstep.data;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Parses YAML into a tree, expanding anchors, aliases and merge keys, and resolving plain scalars with
 * {@link YamlScalars}.
 */
final class YamlTree {

    private static final String MERGE = "<<";

    private final ParserImpl events;
    private final Map<String, Anchored> anchors = new LinkedHashMap<>();
    /** Collects the line of each field by path; null if lines are not needed. */
    private final @Nullable Map<String, Integer> lines;

    private long values;
    private long repeated;
    private long repeatedCharacters;

    /** The value of an anchor and the number of values it contains. The tree is null while it is being parsed. */
    private record Anchored(@Nullable JsonNode tree, long values) {}

    private YamlTree(String text, @Nullable Map<String, Integer> lines) {
        LoaderOptions options = new LoaderOptions();
        // TextLimits enforces these limits, with clearer messages.
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setNestingDepthLimit(Integer.MAX_VALUE);
        this.events = new ParserImpl(new StreamReader(text), options);
        this.lines = lines;
    }

    /**
     * Parses the single document of the input, or returns a missing node if it is empty.
     *
     * @throws InvalidInputException if the input is malformed; the message includes the line
     */
    static JsonNode read(String text) {
        return read(text, null);
    }

    /**
     * Adds the one-based line of each field and list item to {@code lines}, keyed by the path used in error messages.
     */
    static void locate(String text, Map<String, Integer> lines) {
        read(text, lines);
    }

    private static JsonNode read(String text, @Nullable Map<String, Integer> lines) {
        try {
            return new YamlTree(text, lines).document();
        } catch (MarkedYAMLException e) {
            throw new InvalidInputException(YamlProblem.of(e, text), e);
        } catch (YAMLException e) {
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new InvalidInputException("invalid YAML: " + reason, e);
        }
    }

    private JsonNode document() {
        events.getEvent();
        if (events.checkEvent(Event.ID.StreamEnd)) {
            return MissingNode.getInstance();
        }
        events.getEvent();
        JsonNode tree = value("", 0);
        events.getEvent();
        if (!events.checkEvent(Event.ID.StreamEnd)) {
            throw invalid(events.peekEvent(), "only one value is allowed, but a second document begins");
        }
        return tree;
    }

    private JsonNode value(String path, int depth) {
        Event event = events.getEvent();
        requireShallow(event, depth);
        if (lines != null) {
            lines.putIfAbsent(path, event.getStartMark().getLine() + 1);
        }
        if (event instanceof AliasEvent alias) {
            return repeat(alias, depth);
        }
        String anchor = ((NodeEvent) event).getAnchor();
        long before = values++;
        if (anchor != null) {
            anchors.put(anchor, new Anchored(null, 0));
        }
        JsonNode tree = event instanceof ScalarEvent scalar
                ? scalar(scalar)
                : event instanceof SequenceStartEvent list ? list(list, path, depth) : object(event, path, depth);
        if (anchor != null) {
            anchors.put(anchor, new Anchored(tree, values - before));
        }
        return tree;
    }

    private JsonNode repeat(AliasEvent alias, int depth) {
        String name = alias.getAnchor();
        Anchored named = anchors.get(name);
        if (named == null) {
            throw invalid(
                    alias,
                    "alias *" + name + " refers to anchor &" + name + ", but &" + name + " is not defined above it");
        }
        JsonNode tree = named.tree();
        if (tree == null) {
            throw invalid(alias, "alias *" + name + " is inside its own anchor &" + name);
        }
        values += named.values();
        repeated += named.values();
        if (repeated > TextLimits.MAX_ALIAS_VALUES) {
            throw invalid(
                    alias,
                    "aliases such as *" + name + " expand to more than " + TextLimits.MAX_ALIAS_VALUES
                            + " values in total");
        }
        measureCopy(alias, tree, depth);
        return tree.deepCopy();
    }

    /** Applies the limits on depth and length to the expanded document, which a chain of aliases can make far larger. */
    private void measureCopy(AliasEvent alias, JsonNode tree, int depth) {
        requireShallow(alias, depth);
        repeatedCharacters += tree.isString() ? tree.stringValue(null).length() : 0;
        if (repeatedCharacters > TextLimits.MAX_CHARACTERS) {
            throw invalid(
                    alias,
                    "aliases such as *" + alias.getAnchor() + " expand to more than " + TextLimits.MAX_CHARACTERS
                            + " characters in total");
        }
        tree.forEach(child -> measureCopy(alias, child, depth + 1));
    }

    private static void requireShallow(Event event, int depth) {
        if (depth > TextLimits.MAX_DEPTH) {
            throw invalid(event, "values are nested more than " + TextLimits.MAX_DEPTH + " deep, which is the limit");
        }
    }

    private static JsonNode scalar(ScalarEvent scalar) {
        String tag = scalar.getTag();
        if (tag == null || tag.equals("!")) {
            return scalar.isPlain() && tag == null
                    ? YamlScalars.plain(scalar.getValue())
                    : StringNode.valueOf(scalar.getValue());
        }
        return switch (tag) {
            case "tag:yaml.org,2002:str" -> StringNode.valueOf(scalar.getValue());
            case "tag:yaml.org,2002:int",
                    "tag:yaml.org,2002:float",
                    "tag:yaml.org,2002:bool",
                    "tag:yaml.org,2002:null" -> YamlScalars.plain(scalar.getValue());
            default -> throw unknownTag(scalar, tag);
        };
    }

    private JsonNode list(SequenceStartEvent start, String path, int depth) {
        requireTag(start, start.getTag(), "tag:yaml.org,2002:seq");
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            list.add(value(lines == null ? path : path + "[" + list.size() + "]", depth + 1));
        }
        events.getEvent();
        return list;
    }

    private JsonNode object(Event start, String path, int depth) {
        requireTag(start, ((MappingStartEvent) start).getTag(), "tag:yaml.org,2002:map");
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        ObjectNode merged = JsonNodeFactory.instance.objectNode();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            Event key = events.getEvent();
            if (!(key instanceof ScalarEvent name)) {
                throw invalid(key, "a field name must be a string");
            }
            if (name.isPlain() && name.getValue().equals(MERGE)) {
                merge(name, value(path, depth + 1), merged);
                continue;
            }
            if (object.has(name.getValue())) {
                throw invalid(key, "Duplicate field '" + name.getValue() + "': it must appear only once");
            }
            String below = path;
            if (lines != null) {
                below = child(path, name.getValue());
                lines.putIfAbsent(below, key.getStartMark().getLine() + 1);
            }
            object.set(name.getValue(), value(below, depth + 1));
        }
        events.getEvent();
        merged.properties().forEach(field -> {
            if (!object.has(field.getKey())) {
                object.set(field.getKey(), field.getValue());
            }
        });
        return object;
    }

    /** Merges the fields of an object, or of a list of objects. Earlier fields take precedence. */
    private static void merge(ScalarEvent key, JsonNode from, ObjectNode merged) {
        for (JsonNode item : from.isArray() ? from.values() : List.of(from)) {
            if (!(item instanceof ObjectNode source)) {
                throw invalid(key, "<< must be followed by an object, such as *name, or by a list of them");
            }
            source.properties().forEach(field -> merged.putIfAbsent(field.getKey(), field.getValue()));
        }
    }

    private static String child(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private static void requireTag(Event event, @Nullable String tag, String allowed) {
        if (tag != null && !tag.equals("!") && !tag.equals(allowed)) {
            throw unknownTag(event, tag);
        }
    }

    private static InvalidInputException unknownTag(Event event, String tag) {
        return invalid(event, "the tag " + tag.replace("tag:yaml.org,2002:", "!!") + " is not supported: remove it");
    }

    private static InvalidInputException invalid(Event event, String problem) {
        return new InvalidInputException("line " + (event.getStartMark().getLine() + 1) + ", column "
                + (event.getStartMark().getColumn() + 1) + ": " + problem);
    }
}
