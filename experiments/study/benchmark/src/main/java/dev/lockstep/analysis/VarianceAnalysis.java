package dev.lockstep.analysis;

import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.NumericAxis;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Decomposes the variance of a metric by parameter and seed (analysis of variance). All cells use the same seeds, so
 * the seed is a blocking factor: an effect that it has on all cells alike does not contribute to differences between
 * them.
 *
 * <p>Means of small samples vary through noise alone, so each component is reduced by the expected contribution of
 * noise.
 */
final class VarianceAnalysis {

    private final List<Axis> axes;
    private final List<Map<String, String>> cells;
    private final double[] means;
    private final int seeds;
    /** The residual variance, which neither cell nor seed explains. */
    private final double residualVariance;

    private final double seedVariance;

    /**
     * Creates an analysis.
     *
     * @param axes the parameters that vary
     * @param cells the parameter values of each cell
     * @param values the metric values of each cell, for the same two or more seeds
     */
    VarianceAnalysis(List<Axis> axes, List<Map<String, String>> cells, double[][] values) {
        this.axes = axes;
        this.cells = cells;
        this.seeds = values[0].length;
        this.means = Arrays.stream(values).mapToDouble(StatUtils::mean).toArray();
        double[] bySeed = IntStream.range(0, seeds)
                .mapToDouble(seed -> Arrays.stream(values)
                        .mapToDouble(cell -> cell[seed])
                        .average()
                        .orElseThrow())
                .toArray();
        double all = StatUtils.mean(means);
        double squares = 0;
        for (int cell = 0; cell < means.length; cell++) {
            for (int seed = 0; seed < seeds; seed++) {
                double residual = values[cell][seed] - means[cell] - bySeed[seed] + all;
                squares += residual * residual;
            }
        }
        this.residualVariance = squares / ((means.length - 1.0) * (seeds - 1));
        this.seedVariance = Math.max(0, StatUtils.variance(bySeed) - residualVariance / means.length);
    }

    /** Returns the decomposition, or empty if the metric is constant. */
    Optional<Sensitivity> decompose(String measure) {
        int count = means.length;
        double between = withoutNoise(StatUtils.populationVariance(means), count - 1);
        double all = between + seedVariance + residualVariance;
        if (all == 0) {
            return Optional.empty();
        }
        boolean isGrid = axes.stream().mapToLong(axis -> axis.values().size()).reduce(1, Math::multiplyExact) == count;
        List<Sensitivity.Effect> effects = new ArrayList<>();
        double mainEffects = 0;
        for (Axis axis : axes) {
            double mainEffect = isGrid ? gridMainEffect(axis) : Math.min(all, sampledMainEffect(axis));
            Double total = isGrid ? (Double) (Math.max(mainEffect, totalEffect(axis)) / all) : null;
            mainEffects += mainEffect;
            effects.add(new Sensitivity.Effect(axis.path(), mainEffect / all, total));
        }
        return Optional.of(new Sensitivity(
                measure,
                seeds,
                effects,
                isGrid ? (Double) (Math.max(0, between - mainEffects) / all) : null,
                (seedVariance + residualVariance) / all));
    }

    /** Corrects a variance of cell means by subtracting the expected noise for each degree of freedom. */
    private double withoutNoise(double variance, double degrees) {
        return Math.max(0, variance - degrees * residualVariance / (means.length * (double) seeds));
    }

    /**
     * Returns the main effect in a full grid. The design is balanced, so this is the variance of the means of the
     * parameter's levels.
     */
    private double gridMainEffect(Axis axis) {
        double[] byValue = groups(cell -> cell.get(axis.path())).stream()
                .mapToDouble(StatUtils::mean)
                .toArray();
        return withoutNoise(StatUtils.populationVariance(byValue), byValue.length - 1);
    }

    /** Returns the total effect: the mean variance among cells that differ only in this parameter. */
    private double totalEffect(Axis axis) {
        Collection<double[]> rows = groups(cell -> {
            Map<String, String> others = new LinkedHashMap<>(cell);
            others.remove(axis.path());
            return others;
        });
        double variance = rows.stream()
                .mapToDouble(StatUtils::populationVariance)
                .average()
                .orElse(0);
        return withoutNoise(variance, means.length - rows.size());
    }

    /**
     * Returns the main effect in a sampled design. Neighboring values are binned, and the variance within bins is
     * attributed to all other factors.
     */
    private double sampledMainEffect(Axis axis) {
        Map<String, Integer> group = groupOfValue(axis);
        Collection<double[]> groups = groups(cell -> group.get(cell.get(axis.path())));
        double within = groups.stream()
                .mapToDouble(values -> StatUtils.populationVariance(values) * values.length)
                .sum();
        double count = means.length;
        double between = StatUtils.populationVariance(means) - within / count;
        double degreesOfFreedom = count - groups.size();
        return degreesOfFreedom == 0
                ? 0
                : Math.max(0, between - (groups.size() - 1) * within / degreesOfFreedom / count);
    }

    /**
     * Assigns each value to one of about sqrt(n) bins, for n cells. Categorical values, and numeric values on an axis
     * with few levels, get a bin each.
     */
    private Map<String, Integer> groupOfValue(Axis axis) {
        List<String> values = new ArrayList<>(axis.values());
        int bins = (int) Math.sqrt(means.length);
        Optional<NumericAxis> numbers = NumericAxis.of(axis);
        numbers.ifPresent(numeric -> values.sort(Comparator.comparingDouble(numeric::number)));
        Map<String, Integer> groups = new LinkedHashMap<>();
        for (String value : values) {
            boolean isOwn = numbers.isEmpty() || values.size() <= bins;
            groups.put(value, isOwn ? groups.size() : groups.size() * bins / values.size());
        }
        return groups;
    }

    private Collection<double[]> groups(Function<Map<String, String>, ?> key) {
        Map<Object, List<Double>> groups = new LinkedHashMap<>();
        for (int cell = 0; cell < means.length; cell++) {
            groups.computeIfAbsent(key.apply(cells.get(cell)), any -> new ArrayList<>())
                    .add(means[cell]);
        }
        return groups.values().stream()
                .map(values -> values.stream().mapToDouble(Double::doubleValue).toArray())
                .toList();
    }
}
