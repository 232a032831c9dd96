package dev.lockstep.shrink;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.DefaultDuration;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.store.Capsule;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Formats a scenario as minimal YAML, omitting default values. */
@Internal
public final class ScenarioText {

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");

    /** Characters that JSON allows in a string, but YAML rejects or treats as line breaks. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufeff\\ufffe\\uffff\\p{Cs}]");

    private ScenarioText() {}

    /** Returns the YAML to save for a capsule, which records the runtime revision in which it failed. */
    static String saved(Capsule capsule, Consumer<JsonNode> rewritePaths) {
        return whole(
                capsule.resolvedScenario().edit().savedIn(capsule.revision()).toScenario(), rewritePaths);
    }

    /** Returns the YAML including the name. Falls back to the full YAML if the minimal form does not round-trip. */
    static String whole(Scenario scenario, Consumer<JsonNode> rewritePaths) {
        JsonNode fields = tree(scenario);
        rewritePaths.accept(fields);
        String name = "name: " + flow(StringNode.valueOf(scenario.name())) + "\n";
        return describes(name + of(scenario), scenario)
                ? name + of(scenario, fields)
                : LockstepMapper.yaml().write(fields).strip();
    }

    /** Replaces ids with the names that the parser accepts for them, such as {@code worker-1}. */
    private static Fault named(Fault fault, Scenario scenario) {
        List<String> names = scenario.cluster().kinds().nodeNames();
        return fault.aimed(target ->
                target.isRole() || target.id() >= names.size() ? target : NodeTarget.role(names.get(target.id())));
    }

    private static boolean describes(String yaml, Scenario scenario) {
        try {
            return Scenario.fromYaml(yaml).equals(scenario);
        } catch (InvalidInputException lacksRequiredField) {
            return false;
        }
    }

    /** Returns the minimal YAML, without the name. */
    public static String of(Scenario scenario) {
        return of(scenario, tree(scenario));
    }

    private static String of(Scenario scenario, JsonNode fields) {
        Scenario base = new ScenarioEditor(scenario.protocol())
                .name(scenario.name())
                .workload(defaults(scenario.workload()))
                .duration(DefaultDuration.of(scenario))
                .toScenario();
        JsonNode shown = difference(fields, tree(base));
        List<String> lines = new ArrayList<>();
        lines.add("protocol: " + scenario.protocol());
        for (Map.Entry<String, JsonNode> field : shown.properties()) {
            if (field.getKey().equals("faults")) {
                lines.add("faults:");
                scenario.faults().faults().forEach(fault -> lines.add("  - " + flow(shortest(named(fault, scenario)))));
            } else if (field.getKey().equals("workload")
                    && scenario.workload() instanceof Script script
                    && !script.operations().isEmpty()) {
                lines.add("workload:");
                lines.add("  script:");
                field.getValue().path("script").forEach(operation -> lines.add("    - " + flow(operation)));
            } else {
                lines.add(field.getKey() + ": " + flow(field.getValue()));
            }
        }
        return String.join("\n", lines);
    }

    private static Workload defaults(Workload workload) {
        return workload instanceof ClosedLoop ? ClosedLoop.defaults() : OpenLoop.defaults();
    }

    private static JsonNode tree(Scenario scenario) {
        return LockstepMapper.json().toTree(scenario);
    }

    /** Converts a fault to JSON, omitting default values. */
    private static JsonNode shortest(Fault fault) {
        JsonNode tree = LockstepMapper.json().toTree(fault);
        tree.forEach(parameters -> ((ObjectNode) parameters).remove(RecordSimplifier.defaults((Record) fault)));
        if (fault instanceof Trigger trigger) {
            ArrayNode inject = ((ObjectNode) tree.path("trigger")).putArray("inject");
            trigger.inject().forEach(injected -> inject.add(shortest(injected)));
        }
        return tree;
    }

    /** Returns the fields, at any depth, that differ from the base. */
    private static JsonNode difference(JsonNode value, JsonNode base) {
        if (!value.isObject() || !base.isObject()) {
            return value;
        }
        ObjectNode different = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            JsonNode before = base.path(field.getKey());
            if (!field.getValue().equals(before)) {
                // the parameters of a distribution have no defaults, and these are the only default ones with several
                boolean isIndivisible = field.getKey().matches("logNormal|shiftedLogNormal");
                different.set(field.getKey(), isIndivisible ? field.getValue() : difference(field.getValue(), before));
            }
        }
        return different;
    }

    /** Formats a value on one line, in YAML flow style. */
    private static String flow(JsonNode value) {
        List<String> parts = new ArrayList<>();
        if (value.isObject()) {
            value.properties().forEach(field -> parts.add(key(field.getKey()) + ": " + flow(field.getValue())));
            return "{" + String.join(", ", parts) + "}";
        } else if (value.isArray()) {
            value.forEach(item -> parts.add(flow(item)));
            return "[" + String.join(", ", parts) + "]";
        }
        return value.isString() && isPlain(value.stringValue(null)) ? value.stringValue(null) : json(value);
    }

    private static String key(String name) {
        return NEEDS_NO_QUOTES.matcher(name).matches() ? name : json(StringNode.valueOf(name));
    }

    /** Returns whether a string is read back as a string without quotes, unlike {@code 7000} or {@code true}. */
    private static boolean isPlain(String text) {
        return NEEDS_NO_QUOTES.matcher(text).matches()
                && LockstepMapper.yaml().readTree("text: " + text).path("text").isString();
    }

    private static String json(JsonNode value) {
        return UNPRINTABLE
                .matcher(value.toString())
                .replaceAll(found -> String.format(
                        Locale.ROOT, "\\\\u%04x", (int) found.group().charAt(0)));
    }
}
