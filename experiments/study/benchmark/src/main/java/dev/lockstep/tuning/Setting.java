package dev.lockstep.tuning;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A set of changes that the search applies to a scenario.
 *
 * @param changes the new values by path; empty for the original scenario
 */
public record Setting(Map<String, String> changes) {

    /** The original scenario, with no changes. */
    @Internal
    public static final Setting START = new Setting(Map.of());

    public Setting {
        changes = ImmutableMap.copyOf(changes);
    }

    /** Returns the value of a parameter in this setting. */
    String value(Parameter parameter) {
        return changes.getOrDefault(parameter.path(), parameter.start());
    }

    /** Returns a copy with a new value for a parameter. */
    Setting with(Parameter parameter, String value) {
        Map<String, String> changed = new LinkedHashMap<>(changes);
        if (value.equals(parameter.start())) {
            changed.remove(parameter.path());
        } else {
            changed.put(parameter.path(), value);
        }
        return new Setting(changed);
    }

    /** Returns a one-line description. */
    @Internal
    public String text() {
        return changes.isEmpty() ? "the original scenario" : String.join(" ", assignments());
    }

    /** Applies the changes to a scenario and binds the result. */
    Scenario applyTo(ScenarioTree source) {
        return source.with(assignments()).bind();
    }

    /** Like {@link #applyTo(ScenarioTree)}, with the metrics that the plan measures. */
    Scenario applyTo(ScenarioTree source, TuningPlan plan) {
        Thresholds bounds = Thresholds.parse(plan.bounds(), MetricRegistry.of(plan.scenario()));
        return MetricSelection.of(plan.scenario())
                .withSampledAmong(name -> name.equals(plan.goal().name()) || bounds.constrains(name))
                .applyTo(applyTo(source));
    }

    /** Returns the changes in {@code --set} syntax. */
    public List<String> assignments() {
        List<String> assignments = new ArrayList<>();
        changes.forEach((path, value) -> assignments.add(path + "=" + value));
        return assignments;
    }

    /**
     * Returns the changes as a fragment of a scenario file. The result is empty if there are no changes or one of them
     * addresses a list item, because a file can only replace whole lists.
     */
    public String yaml() {
        boolean isInLists = changes.keySet().stream().anyMatch(path -> path.matches(".*\\.\\d+(\\..*)?"));
        return changes.isEmpty() || isInLists ? "" : ScenarioTree.changes(assignments());
    }
}
