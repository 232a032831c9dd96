package dev.lockstep.tuning;

import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the results and the failed checks of another evaluator. */
final class RecordingEvaluator implements Evaluator {

    private final Evaluator evaluator;
    private final Runnable beforeEvaluation;
    private final Map<Setting, Evaluation> results = new LinkedHashMap<>();
    private final List<Capsule> failures = new ArrayList<>();
    private final List<Setting> failedSettings = new ArrayList<>();

    RecordingEvaluator(Evaluator evaluator, Runnable beforeEvaluation) {
        this.evaluator = evaluator;
        this.beforeEvaluation = beforeEvaluation;
    }

    @Override
    public @Nullable Evaluation evaluate(Setting setting, Seeds seeds) {
        beforeEvaluation.run();
        Evaluation evaluation = evaluator.evaluate(setting, seeds);
        if (evaluation != null) {
            results.merge(setting, evaluation, (first, later) -> later.seeds() > first.seeds() ? later : first);
            addFailures(setting, evaluation);
        }
        return evaluation;
    }

    @Override
    public void validate(Setting setting) {
        evaluator.validate(setting);
    }

    @Override
    public Map<Setting, Evaluation> evaluateEach(List<Setting> settings, long seed) {
        Map<Setting, Evaluation> each = evaluator.evaluateEach(settings, seed);
        each.forEach(this::addFailures);
        return each;
    }

    private void addFailures(Setting setting, Evaluation evaluation) {
        failures.addAll(evaluation.failures());
        failedSettings.addAll(Collections.nCopies(evaluation.failures().size(), setting));
    }

    /** Returns the setting of each of {@link #failures}. */
    List<Setting> failedSettings() {
        return List.copyOf(failedSettings);
    }

    /** Returns the result of {@link #evaluate} for each setting, in order: the first with the most seeds. */
    Map<Setting, Evaluation> results() {
        return results;
    }

    /** Returns the capsules of all runs in which a check failed. */
    List<Capsule> failures() {
        return failures;
    }
}
