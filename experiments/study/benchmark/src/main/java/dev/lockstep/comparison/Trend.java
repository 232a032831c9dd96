package dev.lockstep.comparison;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.sweep.Estimate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How the difference between an arm and the baseline changes along a numeric axis.
 *
 * @param measure the name of the metric
 * @param arm the name of the arm
 * @param axis the parameter that varies
 * @param cell the other parameters, which are held constant
 * @param values the axis values in ascending order
 * @param differences the mean difference from the baseline at each value
 * @param change the change in the difference from the smallest value to the largest, paired by seed
 * @param probability the p-value of that change in a two-sided paired t-test, adjusted as in {@link Difference}
 */
public record Trend(
        String measure,
        String arm,
        String axis,
        Map<String, String> cell,
        List<String> values,
        List<Double> differences,
        Estimate change,
        double probability) {

    public Trend {
        cell = ImmutableMap.copyOf(cell);
        values = List.copyOf(values);
        differences = List.copyOf(differences);
    }

    Trend renamed(String name) {
        return new Trend(name, arm, axis, cell, values, differences, change, probability);
    }

    /**
     * Computes a trend from one sample per axis value. Returns empty if a sample has fewer than two pairs, or the first
     * and last samples share fewer than two seeds, or a sample has a lower bound or an unreliable interval.
     */
    static Optional<Trend> of(
            String measure,
            String arm,
            String axis,
            Map<String, String> cell,
            List<String> values,
            List<PairedSample> samples) {
        PairedSample change = samples.get(0).changeTo(samples.getLast());
        if (change.pairs() < 2 || samples.stream().anyMatch(sample -> sample.pairs() < 2 || !sample.isUnmarked())) {
            return Optional.empty();
        }
        Difference ends = change.difference(measure, arm, cell);
        return Optional.of(new Trend(
                measure,
                arm,
                axis,
                cell,
                values,
                samples.stream().map(PairedSample::mean).toList(),
                ends.difference(),
                ends.probability()));
    }

    /** Returns whether the change is significant at the 5% level. */
    public boolean isSignificant() {
        return probability < Difference.SIGNIFICANCE_LEVEL;
    }

    /**
     * Returns 1 if the magnitude of the difference strictly increases along the axis, -1 if it strictly decreases, and
     * 0 if it is not monotonic or the difference changes sign.
     */
    public int direction() {
        boolean grows = true;
        boolean shrinks = true;
        for (int i = 1; i < differences.size(); i++) {
            double before = differences.get(i - 1);
            double now = differences.get(i);
            boolean isSameSide = before * now > 0;
            grows &= isSameSide && Math.abs(now) > Math.abs(before);
            shrinks &= isSameSide && Math.abs(now) < Math.abs(before);
        }
        return grows ? 1 : shrinks ? -1 : 0;
    }

    Trend withPValue(double corrected) {
        return new Trend(measure, arm, axis, cell, values, differences, change, corrected);
    }
}
