package dev.lockstep.tuning;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.DesignPoints;
import dev.lockstep.sweep.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Runs settings that are spread evenly over the search space, once each. A search concentrates on its best
 * settings, so its runs cannot test a model elsewhere.
 */
final class SpaceFillingSample {

    static final int MAX_SIZE = 400;

    private static final int MIN_DEFAULT_SIZE = 30;
    private static final int DEFAULT_PER_PARAMETER = 10;
    private static final int REQUIRED_PER_PARAMETER = 4;
    /** The number of settings that run in parallel, with the same seed. It must not depend on the workers. */
    private static final int BATCH = 8;
    /** Limits the points per setting, because a small space yields duplicates. */
    private static final int MAX_POINTS_PER_SETTING = 20;

    private final SearchSpace space;
    private final Map<Setting, Evaluation> results = new LinkedHashMap<>();
    private final List<Map<Setting, Evaluation>> batches = new ArrayList<>();
    private int invalid;
    private boolean isCutOff;

    SpaceFillingSample(SearchSpace space) {
        this.space = space;
    }

    static int defaultSize(int parameters) {
        return Math.clamp(DEFAULT_PER_PARAMETER * parameters, MIN_DEFAULT_SIZE, MAX_SIZE);
    }

    /** Returns the fewest measured settings that can test a model. */
    static int required(int parameters) {
        return Math.max(SearchSpace.MIN_SETTINGS, REQUIRED_PER_PARAMETER * parameters);
    }

    /**
     * Runs up to {@code size} valid settings, or none if they could not rank the parameters. The batches take turns
     * with the seeds, so that the peculiarities of one seed count as noise.
     *
     * @param searched the results of the search, which are reused
     */
    void run(int size, Seeds seeds, Evaluator evaluator, Map<Setting, Evaluation> searched, BooleanSupplier isOver) {
        if (!space.suitsModel() || Math.min(size, space.size()) < required(space.dimensions())) {
            return;
        }
        List<Setting> settings = choose(size, evaluator);
        for (int from = 0; from < settings.size(); from += BATCH) {
            List<Setting> batch = settings.subList(from, Math.min(settings.size(), from + BATCH));
            List<Setting> unknown =
                    batch.stream().filter(one -> !searched.containsKey(one)).toList();
            long seed = seeds.at(from / BATCH % seeds.count());
            Map<Setting, Evaluation> evaluated =
                    isOver.getAsBoolean() ? Map.of() : evaluator.evaluateEach(unknown, seed);
            batches.add(evaluated);
            for (Setting setting : batch) {
                Evaluation result = searched.getOrDefault(setting, evaluated.get(setting));
                if (result == null) {
                    isCutOff = true;
                    return;
                }
                results.put(setting, result);
            }
        }
    }

    private List<Setting> choose(int size, Evaluator evaluator) {
        IntFunction<double[]> points = DesignPoints.sobol(1, space.dimensions());
        Set<Setting> seen = new HashSet<>();
        List<Setting> valid = new ArrayList<>();
        for (int i = 0; i < MAX_POINTS_PER_SETTING * size && valid.size() < size && invalid <= 2 * size; i++) {
            Setting setting = space.at(points.apply(i));
            try {
                if (seen.add(setting)) {
                    evaluator.validate(setting);
                    valid.add(setting);
                }
            } catch (InvalidInputException e) {
                invalid++;
            }
        }
        return valid;
    }

    /** Returns the results in the order of the sample. */
    Map<Setting, Evaluation> results() {
        return results;
    }

    /** Returns the results that were not reused from the search, in groups that ran with the same seed. */
    List<Map<Setting, Evaluation>> batches() {
        return batches;
    }

    ParameterEffects.Sample summary() {
        List<Evaluation> measured =
                results.values().stream().filter(Evaluation::isMeasured).toList();
        int infeasible =
                (int) measured.stream().filter(one -> !one.meetsBounds()).count();
        int failed = (int) results.values().stream()
                .filter(one -> !one.failures().isEmpty())
                .count();
        int withoutValue = results.size() - measured.size() - failed;
        return new ParameterEffects.Sample(
                required(space.dimensions()), measured.size(), infeasible, invalid, failed, withoutValue, isCutOff);
    }
}
