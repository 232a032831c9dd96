package dev.lockstep.results;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.page.Preformatted;
import dev.lockstep.scenario.Scenario;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Renders a scenario for a page. It is shown in full unless it has a very long trace or fault plan. */
public final class ScenarioBlock {

    /** A scenario of up to this many characters is not truncated. */
    private static final int MAX_LENGTH = 50_000;

    private static final int MAX_ITEMS = 20;
    private static final int MAX_STRING_LENGTH = 1_000;

    private ScenarioBlock() {}

    /** Returns the scenario as YAML, with any truncation marked. */
    public static Preformatted of(Scenario scenario) {
        String yaml = scenario.toYaml();
        return new Preformatted(
                "yaml",
                yaml.length() <= MAX_LENGTH
                        ? yaml
                        : "# long strings and lists are truncated; 'lockstep run --out DIR' writes them in full to run.json\n"
                                + LockstepMapper.yaml()
                                        .write(shortened(LockstepMapper.json().toTree(scenario))));
    }

    private static JsonNode shortened(JsonNode node) {
        if (node.isString()) {
            return StringNode.valueOf(shortened(node.stringValue(null)));
        } else if (node.isArray()) {
            ArrayNode items = JsonNodeFactory.instance.arrayNode();
            for (int i = 0; i < Math.min(MAX_ITEMS, node.size()); i++) {
                items.add(shortened(node.get(i)));
            }
            if (node.size() > MAX_ITEMS) {
                items.add("... and " + ReportNumbers.integer(node.size() - MAX_ITEMS) + " more");
            }
            return items;
        } else if (node.isObject()) {
            ObjectNode fields = JsonNodeFactory.instance.objectNode();
            node.properties().forEach(field -> fields.set(field.getKey(), shortened(field.getValue())));
            return fields;
        }
        return node;
    }

    private static String shortened(String text) {
        if (text.length() <= MAX_STRING_LENGTH) {
            return text;
        }
        int lastLine = text.lastIndexOf('\n', MAX_STRING_LENGTH);
        String begin = text.substring(0, lastLine < 0 ? MAX_STRING_LENGTH : lastLine);
        String rest = text.substring(begin.length()).strip();
        return begin + "\n... and " + ReportNumbers.counted(rest.lines().count(), "more line") + "\n";
    }
}
