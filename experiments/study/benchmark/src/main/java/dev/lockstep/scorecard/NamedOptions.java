package dev.lockstep.scorecard;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The options of any protocol as text. Few of their meanings are declared, so comparisons recognize them by name. */
@Internal
public final class NamedOptions {

    private final Map<String, String> byPath = new LinkedHashMap<>();

    private final Set<String> automatic = new LinkedHashSet<>();

    /** Reads the options of a scenario. A timeout that is {@code auto} has the value that its runs use. */
    public NamedOptions(Scenario scenario) {
        add("", ScenarioTree.of(scenario).toJson().path("options"));
        ProtocolTimeouts.durations(scenario.derivedOptions()).forEach((path, derived) -> {
            if (byPath.replace(path, UnsetFields.AUTO, DurationText.format(derived))) {
                automatic.add(path);
            }
        });
    }

    boolean isAutomatic(String path) {
        return automatic.contains(path);
    }

    /** Like {@link #matching}, without the options that are {@code auto}. */
    Map<String, String> stated(Pattern name) {
        Map<String, String> found = matching(name);
        found.keySet().removeAll(automatic);
        return found;
    }

    /** Returns the values of the options in whose path the pattern is found, by path. */
    public Map<String, String> matching(Pattern name) {
        Map<String, String> found = new LinkedHashMap<>(byPath);
        found.keySet().removeIf(name.asPredicate().negate());
        return found;
    }

    private void add(String prefix, JsonNode object) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            JsonNode value = field.getValue();
            if (value.isObject()) {
                add(prefix + field.getKey() + ".", value);
            } else if (value.isValueNode() && !value.isNull()) {
                byPath.put(prefix + field.getKey(), JsonNodes.text(value));
            }
        }
    }
}
