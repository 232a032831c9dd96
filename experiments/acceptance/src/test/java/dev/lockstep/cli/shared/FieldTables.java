package dev.lockstep.cli.shared;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Writes the manual's tables of fields, faults and options. */
final class FieldTables {

    private static final String HEADER = "| field | default | description |\n|---|---|---|\n";

    /** The definitions in the schema whose fields the manual explains in one place. */
    private static final Set<String> SHARED =
            Set.of("DurationDistribution", "ValueSize", "NodeSelection", "InjectedFault", "Decision");

    /** A row that this many faults have is printed once. */
    private static final int COMMON = 7;

    private final List<ScenarioField> all;

    FieldTables(JsonNode schema) {
        // the order of a sealed interface's records depends on the compiler
        for (JsonNode definition : schema.path("$defs")) {
            if (definition.path("oneOf") instanceof ArrayNode kinds) {
                List<JsonNode> sorted = kinds.valueStream()
                        .sorted(Comparator.comparing(
                                kind -> kind.at("/required/0").asString("")))
                        .toList();
                kinds.removeAll().addAll(sorted);
            }
        }
        this.all = ScenarioField.all(schema);
    }

    /** Returns the fields of scenarios, or the options and actions of a protocol, that have a row. */
    List<ScenarioField> rowsOf(String protocol) {
        List<ScenarioField> rows = new ArrayList<>();
        List<String> closed = new ArrayList<>();
        for (ScenarioField field : all) {
            if (field.protocol().equals(protocol) && closed.stream().noneMatch(field.name()::startsWith)) {
                rows.add(field);
                if (SHARED.stream().anyMatch(name -> refersTo(field, name))
                        || (field.path().size() > 1 && refersTo(field, "Workload"))) {
                    closed.add(field.name() + ".");
                }
            }
        }
        return rows;
    }

    private static boolean refersTo(ScenarioField field, String definition) {
        return field.forms().stream()
                .anyMatch(form -> form.path("$ref").asString("").equals("#/$defs/" + definition));
    }

    /** Returns a table of the outermost fields. */
    String outermost() {
        return table(
                rowsOf("").stream().filter(field -> field.path().size() == 1).toList(), "");
    }

    /** Returns a section for each selected outermost field that has fields. */
    String sections(Predicate<String> selected) {
        return rowsOf("").stream()
                .filter(field -> field.path().size() == 1 && selected.test(field.name()))
                .map(field -> section("`" + field.name() + "`", "", table(below("", field.name()), field.name() + ".")))
                .collect(joining());
    }

    /** Returns the options of a protocol. */
    String options(String protocol) {
        return table(below(protocol, "options"), "options.");
    }

    /** Returns a section with the administrative actions of a protocol. */
    String actions(String title, String protocol) {
        return section(
                title,
                "Each is the `action` of an entry of `administration`, which also has `at` and an optional `group`.\n\n",
                table(below(protocol, "administration.action"), "administration.action."));
    }

    /** Returns a section for the fields that many faults share, and one for each fault. */
    String faults() {
        Map<ScenarioField, List<String>> rows = new LinkedHashMap<>();
        rowsOf("").stream()
                .filter(field -> field.kind().equals("fault"))
                .forEach(fault -> rows.put(
                        fault,
                        below("", fault.name()).stream()
                                .map(field -> row(field, field.leaf(), ""))
                                .toList()));
        Map<String, Long> counts = rows.values().stream()
                .flatMap(List::stream)
                .collect(groupingBy(row -> row, LinkedHashMap::new, counting()));
        Predicate<String> isCommon = row -> counts.getOrDefault(row, 0L) >= COMMON;
        StringBuilder page = new StringBuilder(
                section("Common fields", "", table(counts.keySet().stream().filter(isCommon))));
        rows.forEach((fault, own) -> page.append(
                        "\n## `" + fault.leaf() + "`\n\n" + fault.description().get(0) + "\n")
                .append(
                        own.stream().allMatch(isCommon)
                                ? ""
                                : "\n" + table(own.stream().filter(isCommon.negate()))));
        return page.toString();
    }

    private List<ScenarioField> below(String protocol, String name) {
        return rowsOf(protocol).stream()
                .filter(field -> field.name().startsWith(name + "."))
                .toList();
    }

    private static String section(String title, String introduction, String table) {
        return table.isEmpty() ? "" : "\n## " + title + "\n\n" + introduction + table;
    }

    /** A field whose rows would repeat those of an earlier one refers to that instead. */
    private String table(List<ScenarioField> fields, String prefix) {
        Map<List<String>, String> earlier = new HashMap<>();
        List<String> skipped = new ArrayList<>();
        List<String> rows = new ArrayList<>();
        for (ScenarioField field : fields) {
            if (skipped.stream().anyMatch(field.name()::startsWith)) {
                continue;
            }
            String name = field.name().substring(prefix.length());
            List<String> inner = fields.stream()
                    .filter(other -> other.name().startsWith(field.name() + "."))
                    .map(other -> row(other, other.name().substring(field.name().length()), ""))
                    .toList();
            String same = inner.size() > 2 ? earlier.putIfAbsent(inner, name) : null;
            rows.add(row(field, name, same == null ? "" : " It has the fields of `" + same + "`."));
            if (same != null) {
                skipped.add(field.name() + ".");
            }
        }
        return table(rows.stream());
    }

    private static String table(Stream<String> rows) {
        String body = rows.collect(joining());
        return body.isEmpty() ? "" : HEADER + body;
    }

    private String row(ScenarioField field, String name, String remark) {
        String fallback = isRequired(field) ? "required" : "";
        return "| `" + name + "` | " + (field.defaultText().isEmpty() ? fallback : field.defaultText()) + " | "
                + String.join("<br>", field.description()).replace("|", "\\|") + remark + " |\n";
    }

    /** Returns whether the record of a field requires it. The kinds of a family exclude each other instead. */
    private boolean isRequired(ScenarioField field) {
        return all.stream()
                .filter(other -> other.protocol().equals(field.protocol())
                        && other.path()
                                .equals(field.path().subList(0, field.path().size() - 1)))
                .filter(parent -> parent.forms().stream()
                        .noneMatch(form -> form.at("/oneOf/0").has("properties")))
                .flatMap(parent -> parent.forms().stream())
                .filter(form -> form.has("properties"))
                .flatMap(form -> form.path("required").valueStream())
                .map(JsonNode::asString)
                .anyMatch(field.leaf()::equals);
    }
}
