package dev.lockstep.tuning;

import dev.lockstep.random.Mix;
import dev.lockstep.tuning.ParameterEffects.Accuracy;
import dev.lockstep.tuning.ParameterEffects.Effect;
import dev.lockstep.tuning.ParameterEffects.Interaction;
import dev.lockstep.tuning.ParameterEffects.Outcome;
import dev.lockstep.tuning.ParameterEffects.Prediction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * Fits a {@link Surrogate} to the runs of a search and its {@link SpaceFillingSample}, and ranks the parameters if it
 * predicts well. Only sampled settings test the model: those of the search have close neighbours, which makes them
 * easy to predict.
 */
final class EffectAnalysis {

    private static final int FOLDS = 5;
    /** The cost of a model is cubic in its settings, so those of a long search are thinned to this number. */
    private static final int MAX_SEARCHED = 100;

    private static final double MIN_RESOLUTION = 0.02;
    private static final double NEGLIGIBLE_RANGE = 0.01;

    private final SearchSpace space;
    private final ParameterEffects.Sample summary;
    private final List<Observation> sampled;
    private final List<Observation> searched;
    private final boolean isNearlyConstant;

    EffectAnalysis(SearchSpace space, SpaceFillingSample sample, Map<Setting, Evaluation> search) {
        this.space = space;
        this.summary = sample.summary();
        this.sampled = observations(space, sample.results());
        List<Observation> others = observations(space, search).stream()
                .filter(one -> sampled.stream().noneMatch(one::hasSettingOf))
                .toList();
        int count = Math.min(MAX_SEARCHED, others.size());
        this.searched = IntStream.range(0, count)
                .mapToObj(i -> others.get(i * others.size() / count))
                .toList();
        // seeds differ in their results, so only runs with the same seeds are compared
        this.isNearlyConstant = Stream.concat(sample.batches().stream(), Stream.of(search))
                .allMatch(group -> areNearlyEqual(observations(space, group)));
    }

    private static List<Observation> observations(SearchSpace space, Map<Setting, Evaluation> results) {
        List<Observation> observations = new ArrayList<>();
        results.forEach((setting, result) -> {
            if (result.isMeasured()) {
                observations.add(new Observation(
                        space.coordinates(setting), result.value().mean(), result.seeds()));
            }
        });
        return observations.stream().filter(Observation::isFinite).toList();
    }

    ParameterEffects run() {
        Outcome obstacle = obstacle();
        if (obstacle != null) {
            return unranked(obstacle);
        }
        Surrogate model = fit(sampled);
        Accuracy accuracy = accuracy(model, crossValidate());
        if (!(accuracy.rSquared() >= ParameterEffects.MIN_R_SQUARED)) {
            return isNearlyConstant
                    ? unranked(Outcome.NEARLY_CONSTANT)
                    : new ParameterEffects(Outcome.POOR_FIT, summary, accuracy, List.of(), List.of());
        }
        VarianceDecomposition variance = new VarianceDecomposition(space, model.process());
        return new ParameterEffects(
                Outcome.RANKED,
                summary,
                accuracy,
                effects(variance, accuracy.resolution()),
                interactions(variance, accuracy.resolution()));
    }

    /** Returns a result without a model. */
    ParameterEffects unranked(Outcome outcome) {
        return new ParameterEffects(outcome, summary, null, List.of(), List.of());
    }

    /** Returns the reason why no model can be tested, if there is one. */
    private @Nullable Outcome obstacle() {
        if (space.dimensions() < 2) {
            return Outcome.ONE_PARAMETER;
        } else if (space.size() < summary.required()) {
            return Outcome.TOO_FEW_SETTINGS;
        } else if (!summary.isCutOff() && summary.missing() > 2 * summary.measured()) {
            return Outcome.MOSTLY_MISSING;
        } else if (sampled.size() < summary.required()) {
            return Outcome.TOO_FEW_RUNS;
        }
        return sampled.stream().allMatch(one -> one.value == sampled.get(0).value) ? Outcome.CONSTANT : null;
    }

    private static boolean areNearlyEqual(List<Observation> group) {
        DoubleSummaryStatistics values =
                group.stream().mapToDouble(one -> one.value).summaryStatistics();
        return group.isEmpty() || values.getMax() - values.getMin() <= NEGLIGIBLE_RANGE * Math.abs(values.getAverage());
    }

    private Surrogate fit(List<Observation> sample) {
        return Surrogate.fit(
                space, Stream.concat(sample.stream(), searched.stream()).toList());
    }

    /** Predicts each sampled setting with a model whose scale and hyperparameters were chosen without it. */
    private List<Prediction> crossValidate() {
        // Every fifth point of a Sobol sequence would form a pattern, so the folds are random.
        List<Observation> shuffled = IntStream.range(0, sampled.size())
                .boxed()
                .sorted(Comparator.comparingLong(index -> Mix.mix64(index + 1L)))
                .map(sampled::get)
                .toList();
        List<Prediction> predictions = new ArrayList<>();
        for (int fold = 0; fold < FOLDS; fold++) {
            List<Observation> heldOut =
                    shuffled.subList(fold * shuffled.size() / FOLDS, (fold + 1) * shuffled.size() / FOLDS);
            Surrogate model = fit(sampled.stream()
                    .filter(one -> heldOut.stream().noneMatch(one::hasSettingOf))
                    .toList());
            heldOut.forEach(one -> predictions.add(new Prediction(one.value, model.predict(one.coordinates))));
        }
        return predictions;
    }

    private Accuracy accuracy(Surrogate model, List<Prediction> predictions) {
        double squares = 0;
        double errors = 0;
        for (Prediction prediction : predictions) {
            double error = model.scaled(prediction.predicted()) - model.scaled(prediction.measured());
            squares += error * error;
            errors += Math.abs(prediction.predicted() - prediction.measured());
        }
        double variance = StatUtils.populationVariance(
                sampled.stream().mapToDouble(one -> model.scaled(one.value)).toArray());
        double unexplained = squares / predictions.size() / variance;
        // A model can attribute a part of its error to any parameter.
        double resolution = Math.max(MIN_RESOLUTION, unexplained / 2);
        return new Accuracy(
                sampled.size() + searched.size(),
                model.isLogarithmic(),
                1 - unexplained,
                errors / predictions.size(),
                resolution,
                predictions);
    }

    private List<Effect> effects(VarianceDecomposition variance, double resolution) {
        return IntStream.range(0, space.dimensions())
                .mapToObj(
                        i -> new Effect(path(i), variance.alone(i), variance.total(i), variance.total(i) >= resolution))
                .sorted(Comparator.comparingDouble(Effect::total).reversed())
                .toList();
    }

    private List<Interaction> interactions(VarianceDecomposition variance, double resolution) {
        List<Interaction> interactions = new ArrayList<>();
        for (int first = 0; first < space.dimensions(); first++) {
            for (int second = first + 1; second < space.dimensions(); second++) {
                if (variance.pair(first, second) >= resolution) {
                    interactions.add(new Interaction(path(first), path(second), variance.pair(first, second)));
                }
            }
        }
        interactions.sort(Comparator.comparingDouble(Interaction::fraction).reversed());
        return interactions;
    }

    private String path(int dimension) {
        return space.parameter(dimension).path();
    }
}
