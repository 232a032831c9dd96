package dev.lockstep.cli.study;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.ScenarioMean;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.ShortFields;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.threshold.ThresholdMeasure;
import dev.lockstep.tuning.Parameter;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.TuningPlan;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The best configuration of a scenario in the run database, among runs that differ from it only in the fields being
 * tuned.
 *
 * @param setting the overrides that produce the configuration
 * @param runs the number of stored runs with this configuration
 * @param mean the mean of the goal metric over those runs
 */
record KnownSetting(Setting setting, long runs, double mean) {

    /** Returns the best stored configuration, or null if there is none or it equals the current one. */
    static @Nullable KnownSetting find(HistoryStore store, TuningPlan plan, ScenarioTree source) {
        ThresholdMeasure measure = plan.goal().measure();
        if (measure == null) {
            return null; // saturation rates are not stored as run metrics
        }
        if (store.metrics().find(measure.figure()).isEmpty()) {
            return null; // no run of this protocol is stored
        }
        JsonNode wanted = ScenarioTree.of(plan.scenario()).toJson();
        KnownSetting best = null;
        for (ScenarioMean known : store.means(plan.scenario().name(), measure.figure())) {
            Map<String, String> changes = changes(known.scenario(), wanted, plan, source);
            boolean isBetter =
                    best == null || (plan.goal().isMaximized() ? known.mean() > best.mean : known.mean() < best.mean);
            if (changes != null && isBetter) {
                best = new KnownSetting(new Setting(changes), known.runs(), known.mean());
            }
        }
        return best == null || best.setting.changes().isEmpty() ? null : best;
    }

    /**
     * Returns the tuned fields in which a stored scenario differs from the plan's, or null if other fields differ too.
     */
    private static @Nullable Map<String, String> changes(
            JsonNode stored, JsonNode wanted, TuningPlan plan, ScenarioTree source) {
        try {
            Scenario known = ScenarioTree.of(stored).bind();
            JsonNode fields = ScenarioTree.of(known).toJson();
            Map<String, String> changes = new LinkedHashMap<>();
            for (Parameter parameter : plan.parameters()) {
                String path = "/" + FieldAssignment.dotted(parameter.path()).replace('.', '/');
                JsonNode value = ShortFields.readable(fields).at(path);
                if (!value.equals(ShortFields.readable(wanted).at(path))) {
                    changes.put(parameter.path(), value.isValueNode() ? JsonNodes.text(value) : value.toString());
                }
            }
            Scenario changed = source.with(new Setting(changes).assignments()).bind();
            JsonNode identity =
                    ScenarioIdentity.acrossVersions(ScenarioTree.of(changed).toJson());
            return identity.equals(ScenarioIdentity.acrossVersions(fields)) ? changes : null;
        } catch (InvalidInputException e) {
            return null; // stored by another version, with values that this one rejects
        }
    }

    /** Returns the line that announces this configuration before the search. */
    String text(TuningPlan plan) {
        return "known        " + String.join(" ", setting.assignments()) + ": "
                + plan.goal().text(mean) + " in " + runs + (runs == 1 ? " run" : " runs")
                + " from the run database; trying it first";
    }
}
