package dev.lockstep.tuning;

import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the results and the failed checks of another evaluator. */
final class RecordingEvaluator implements Evaluator {

    /** The evaluation of a setting with some seeds. */
    record Entry(Setting setting, Seeds seeds, Evaluation evaluation) {}

    private final Evaluator evaluator;
    private final Runnable beforeEvaluation;
    private final Map<Setting, Evaluation> results = new LinkedHashMap<>();
    private final List<Entry> entries = new ArrayList<>();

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
            entries.add(new Entry(setting, seeds, evaluation));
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
        each.forEach((setting, evaluation) -> entries.add(new Entry(setting, Seeds.range(seed, seed), evaluation)));
        return each;
    }

    /** Returns every evaluation, in order. */
    List<Entry> entries() {
        return entries;
    }

    /** Returns the setting of each of {@link #failures}. */
    List<Setting> failedSettings() {
        return entries.stream()
                .flatMap(entry -> entry.evaluation.failures().stream().map(failure -> entry.setting))
                .toList();
    }

    /** Returns the result of {@link #evaluate} for each setting, in order: the first with the most seeds. */
    Map<Setting, Evaluation> results() {
        return results;
    }

    /** Returns the capsules of all runs in which a check failed. */
    List<Capsule> failures() {
        return entries.stream()
                .flatMap(entry -> entry.evaluation.failures().stream())
                .toList();
    }
}
