package dev.lockstep.cli.shared;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Streams;
import dev.lockstep.data.JsonNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A field of scenario files, as their JSON Schema describes it.
 *
 * @param protocol the protocol that has this option or action, or an empty string for any other field
 * @param path the names from the outermost field to this one, without list indexes and map keys
 * @param forms the schemas of the forms that its value can take
 */
record ScenarioField(String protocol, List<String> path, List<JsonNode> forms) {

    /** Precedes a default that is no fixed value, at the end of a description. */
    private static final String DERIVED = " Default: ";

    /** Returns all fields of a schema, including the options and actions of each protocol. */
    static List<ScenarioField> all(JsonNode root) {
        List<ScenarioField> all = new ArrayList<>();
        new ScenarioField("", List.of(), List.of(root)).addDescendants(root, all);
        for (JsonNode rule : root.path("allOf")) {
            String protocol = JsonNodes.text(rule.at("/if/properties/protocol/const"));
            new ScenarioField(protocol, List.of("options"), forms(root, rule.at("/then/properties/options")))
                    .addDescendants(root, all);
            JsonNode action = rule.at("/then/properties/administration/items/properties/action");
            new ScenarioField(protocol, List.of("administration", "action"), forms(root, action))
                    .addDescendants(root, all);
        }
        return all;
    }

    private void addDescendants(JsonNode root, List<ScenarioField> all) {
        ListMultimap<String, JsonNode> children = LinkedListMultimap.create();
        // a name that repeats in a path, and refers to a definition, marks a recursive type
        members()
                .filter(member ->
                        !path.contains(member.getKey()) || member.getValue().findValue("$ref") == null)
                .forEach(member -> children.putAll(member.getKey(), forms(root, member.getValue())));
        for (String name : children.keySet()) {
            List<String> longer = Stream.concat(path.stream(), Stream.of(name)).toList();
            ScenarioField child = new ScenarioField(protocol, longer, List.copyOf(children.get(name)));
            all.add(child);
            child.addDescendants(root, all);
        }
    }

    private static List<JsonNode> forms(JsonNode root, JsonNode schema) {
        List<JsonNode> forms = new ArrayList<>(List.of(schema));
        if (schema.has("$ref")) {
            forms.addAll(forms(root, root.at(JsonNodes.text(schema.path("$ref")).substring(1))));
        }
        Streams.concat(
                        Stream.of(schema.path("items"), schema.path("additionalProperties"))
                                .filter(JsonNode::isObject),
                        schema.path("anyOf").valueStream(),
                        schema.path("oneOf").valueStream())
                .forEach(choice -> forms.addAll(forms(root, choice)));
        return forms;
    }

    private Stream<Map.Entry<String, JsonNode>> members() {
        return forms.stream().flatMap(form -> form.path("properties").properties().stream());
    }

    /** Returns the path as {@code --set} takes it, without list indexes. */
    String name() {
        return String.join(".", path);
    }

    String leaf() {
        return path.getLast();
    }

    /** Returns the name of the enclosing field, or an empty string. */
    String parent() {
        return String.join(".", path.subList(0, path.size() - 1));
    }

    /** Returns how deeply it is nested. The outermost options of a protocol count as outermost fields. */
    int depth() {
        return path.size() - (protocol.isEmpty() ? 0 : 1);
    }

    /** Returns its name and each end of it, such as {@code reads.mode} and {@code mode}. */
    Stream<String> spellings() {
        return IntStream.range(0, path.size()).mapToObj(start -> String.join(".", path.subList(start, path.size())));
    }

    String kind() {
        if (!protocol.isEmpty()) {
            return (path.get(0).equals("options") ? "option of " : "action of ") + protocol;
        }
        return parent().equals("faults") ? "fault" : "scenario field";
    }

    /** Returns whether it is a list or a map, so that a path into it needs an index or a key. */
    boolean isCollection() {
        return forms.stream()
                .anyMatch(form -> JsonNodes.text(form.path("type")).equals("array")
                        || form.has("items")
                        || form.path("additionalProperties").isObject());
    }

    /** Returns the words that it accepts, such as the constants of an enum. */
    Stream<String> values() {
        return forms.stream().flatMap(form -> form.path("enum").valueStream()).map(JsonNodes::text);
    }

    /** Returns the names of its own fields. */
    Stream<String> fields() {
        return members().map(Map.Entry::getKey).distinct();
    }

    /** Returns its description, followed by a line for each constant of an enum. A third-party option has none. */
    List<String> description() {
        return JsonNodes.text(keyword("description"))
                .replaceFirst(DERIVED + ".*", "")
                .lines()
                .toList();
    }

    /** Returns its default as YAML, or in words if it is derived. It is empty if the field has none. */
    String defaultText() {
        Matcher derived = Pattern.compile(DERIVED + "(.*)\\.").matcher(JsonNodes.text(keyword("description")));
        if (derived.find()) {
            return derived.group(1);
        }
        JsonNode value = keyword("default");
        return value.isMissingNode()
                ? ""
                : "`" + value.toString().replaceAll("\"([^\"]+)\"", "$1").replaceAll("[:,]", "$0 ") + "`";
    }

    private JsonNode keyword(String name) {
        return forms.stream()
                .filter(form -> form.has(name))
                .findFirst()
                .orElse(forms.get(0))
                .path(name);
    }

    /** Returns its description, type or fields, allowed values and default, as far as the schema has them. */
    List<String> facts() {
        // in the schema, a duration is a string with a pattern that lists the units
        Stream<String> types = forms.stream()
                .map(form -> JsonNodes.text(form.path("pattern")).contains("|ms|")
                        ? "duration"
                        : JsonNodes.text(form.path("type")))
                .filter(type -> !type.isEmpty() && members().findAny().isEmpty())
                .limit(1);
        return Stream.concat(
                        description().stream(),
                        Stream.of(
                                fact("type", types),
                                fact("values", description().size() > 1 ? Stream.empty() : values()),
                                fact("fields", fields()),
                                fact("default", Stream.of(defaultText()))))
                .filter(fact -> !fact.endsWith(": "))
                .toList();
    }

    private static String fact(String label, Stream<String> values) {
        return label + ": " + values.distinct().collect(Collectors.joining(", "));
    }
}
