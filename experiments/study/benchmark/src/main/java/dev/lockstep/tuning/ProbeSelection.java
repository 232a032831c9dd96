package dev.lockstep.tuning;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the settings that a search has run, and selects the next one by its expected improvement times its probability
 * of being feasible. Until a setting meets the bounds, the aim is a smaller violation.
 */
final class ProbeSelection {

    private static final NormalDistribution NORMAL = new NormalDistribution(null, 0, 1);

    private final SearchSpace space;
    private final Goal goal;
    /** The settings with a value of the goal. */
    private final Map<Setting, Evaluation> measured = new LinkedHashMap<>();
    /** 1 for each feasible setting, and -1 for those that are invalid, failed, lack a value or violate a bound. */
    private final Map<Setting, Observation> feasibility = new LinkedHashMap<>();

    ProbeSelection(SearchSpace space, Goal goal) {
        this.space = space;
        this.goal = goal;
    }

    /** Adds or replaces the result of a setting; null for an invalid one. */
    void observe(Setting setting, @Nullable Evaluation result) {
        boolean isUsable = result != null && result.isMeasured() && !lowersService(result);
        boolean isFeasible = result != null && isUsable && result.meetsBounds();
        feasibility.put(
                setting,
                new Observation(
                        space.coordinates(setting),
                        isFeasible ? 1 : -1,
                        result == null ? 1 : Math.max(1, result.seeds())));
        if (result != null && isUsable) {
            measured.put(setting, result);
        } else {
            measured.remove(setting);
        }
    }

    private boolean lowersService(Evaluation result) {
        Evaluation start = measured.get(Setting.START);
        if (start == null) {
            return false;
        }
        // a probe has its own seed, so it cannot be paired
        return result.seeds() == start.seeds()
                ? ServiceLevel.loss(start.service(), result.service()).isPresent()
                : result.service().stream().anyMatch(run -> run.isBelowAll(start.service()));
    }

    boolean hasObserved(Setting setting) {
        return feasibility.containsKey(setting);
    }

    /** Returns the best setting so far. */
    Setting leader() {
        Setting leader = Setting.START;
        for (Setting setting : measured.keySet()) {
            leader = exceeds(setting, leader, 0) ? setting : leader;
        }
        return leader;
    }

    /** Returns whether a setting is better than another by more than a relative gain. */
    boolean exceeds(Setting setting, Setting other, double gain) {
        Evaluation first = measured.get(setting);
        Evaluation second = measured.get(other);
        if (first == null || second == null) {
            return first != null;
        } else if (first.meetsBounds() != second.meetsBounds()) {
            return first.meetsBounds();
        } else if (!first.meetsBounds()) {
            return first.meanExcess() < (1 - gain) * second.meanExcess();
        } else if (goal.isCensored(first) != goal.isCensored(second)) {
            return goal.isCensored(second);
        }
        double base = second.value().mean();
        return goal.better(first.value().mean() - base) > gain * Math.abs(base);
    }

    /** Returns the most promising of at least one candidate. */
    Setting select(Collection<Setting> candidates) {
        ToDoubleFunction<double[]> improvement = expectedImprovement();
        ToDoubleFunction<double[]> feasible = probabilityOfFeasibility();
        Setting best = candidates.iterator().next();
        double highest = 0;
        for (Setting candidate : candidates) {
            double[] coordinates = space.coordinates(candidate);
            double promise = improvement.applyAsDouble(coordinates) * feasible.applyAsDouble(coordinates);
            if (promise > highest) {
                highest = promise;
                best = candidate;
            }
        }
        return best;
    }

    private ToDoubleFunction<double[]> expectedImprovement() {
        Evaluation leader = measured.get(leader());
        if (leader == null) {
            return coordinates -> 1;
        }
        boolean isRepairing = !leader.meetsBounds();
        ToDoubleFunction<Evaluation> aim =
                isRepairing ? Evaluation::meanExcess : result -> result.value().mean();
        List<Observation> observations = new ArrayList<>();
        measured.forEach((setting, result) -> observations.add(
                Objects.requireNonNull(feasibility.get(setting)).withValue(aim.applyAsDouble(result))));
        observations.removeIf(one -> !one.isFinite());
        if (observations.isEmpty()) {
            return coordinates -> 1;
        }
        Surrogate model = Surrogate.fit(space, observations);
        double target = model.scaled(aim.applyAsDouble(leader));
        return coordinates -> {
            double difference = model.process().predict(coordinates) - target;
            double deviation = model.process().uncertainty(coordinates);
            double z = (isRepairing ? -difference : goal.better(difference)) / deviation;
            return deviation * (z * NORMAL.cumulativeProbability(z) + NORMAL.density(z));
        };
    }

    private ToDoubleFunction<double[]> probabilityOfFeasibility() {
        List<Observation> observations =
                feasibility.values().stream().filter(Observation::isFinite).toList();
        if (observations.stream().map(one -> one.value).distinct().count() < 2) {
            return coordinates -> 1;
        }
        GaussianProcess model = GaussianProcess.fit(space, observations);
        return coordinates -> NORMAL.cumulativeProbability(model.predict(coordinates) / model.uncertainty(coordinates));
    }
}
