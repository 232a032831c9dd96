package dev.lockstep.tuning;

import dev.lockstep.sweep.Seeds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates a setting by running it. */
interface Evaluator {

    /**
     * Runs the scenario with a setting applied.
     *
     * @return the results, or null if the evaluation was stopped
     * @throws dev.lockstep.data.InvalidInputException if the setting yields an invalid scenario
     */
    @Nullable
    Evaluation evaluate(Setting setting, Seeds seeds);

    /**
     * Checks a setting without running it.
     *
     * @throws dev.lockstep.data.InvalidInputException if the setting yields an invalid scenario
     */
    void validate(Setting setting);

    /** Evaluates distinct valid settings with one seed. If it is stopped, the later settings have no result. */
    default Map<Setting, Evaluation> evaluateEach(List<Setting> settings, long seed) {
        Map<Setting, Evaluation> results = new LinkedHashMap<>();
        for (Setting setting : settings) {
            Evaluation evaluation = evaluate(setting, Seeds.range(seed, seed));
            if (evaluation == null) {
                break;
            }
            results.put(setting, evaluation);
        }
        return results;
    }
}
