package dev.lockstep.cli.study;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.ScenarioMean;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.threshold.ThresholdMeasure;
import dev.lockstep.tuning.Parameter;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.TuningPlan;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The best setting that a history knows of a scenario: of runs that differ from it in the fields only that are to be tuned.
 *
 * @param setting what to change in the scenario
 * @param runs number of runs that had it
 * @param mean what they gave
 */
record KnownSetting(Setting setting, long runs, double mean) {

    /** Looks for it; null if the scenario as it is, or nothing, is the best that is known. */
    static @Nullable KnownSetting find(HistoryStore store, TuningPlan plan, ScenarioTree source) {
        ThresholdMeasure measure = plan.goal().measure();
        if (measure == null) {
            return null; // rates at saturation are no figures of runs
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

    /** The tuned fields in which a scenario differs from that of the plan; null if it differs in others, too. */
    private static @Nullable Map<String, String> changes(
            JsonNode stored, JsonNode wanted, TuningPlan plan, ScenarioTree source) {
        try {
            Scenario known = ScenarioTree.of(stored).bind();
            JsonNode fields = ScenarioTree.of(known).toJson();
            Map<String, String> changes = new LinkedHashMap<>();
            for (Parameter parameter : plan.parameters()) {
                String path = "/" + parameter.path().replace('.', '/');
                JsonNode value = fields.at(path);
                if (!value.equals(wanted.at(path))) {
                    changes.put(parameter.path(), value.isValueNode() ? value.asText() : value.toString());
                }
            }
            Scenario changed = source.with(new Setting(changes).assignments()).bind();
            JsonNode identity =
                    ScenarioIdentity.acrossVersions(ScenarioTree.of(changed).toJson());
            return identity.equals(ScenarioIdentity.acrossVersions(fields)) ? changes : null;
        } catch (InvalidInputException e) {
            return null; // of another version, whose values are refused today
        }
    }

    /** What is said of it before the search. */
    String text(TuningPlan plan) {
        return "known        " + String.join(" ", setting.assignments()) + ": "
                + plan.goal().text(mean) + " in " + runs + (runs == 1 ? " run" : " runs")
                + " from the run database; trying it first";
    }
}
