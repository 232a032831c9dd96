package dev.lockstep.comparison;

import dev.lockstep.node.Internal;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Axis;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The differences between each arm and the first arm (the baseline) in each cell of a grid.
 *
 * @param axes the grid parameters; empty if there is a single cell
 * @param arms the names of the arms, starting with the baseline
 * @param seeds the seeds that each arm ran in each cell
 * @param differences the differences, ordered by metric, then arm, then cell
 * @param trends how the differences change along numeric axes
 * @param caveats the comparisons that were impossible or not like for like
 */
public record ArmComparison(
        List<Axis> axes,
        List<String> arms,
        String seeds,
        List<Difference> differences,
        List<Trend> trends,
        List<Caveat> caveats) {

    /** The default minimum relative difference for a finding. Differences below 1% rarely matter in practice. */
    public static final double SMALLEST = 0.01;

    public ArmComparison {
        axes = List.copyOf(axes);
        arms = List.copyOf(arms);
        differences = List.copyOf(differences);
        trends = List.copyOf(trends);
        caveats = List.copyOf(caveats);
    }

    /** Creates a comparison without caveats. */
    public ArmComparison(
            List<Axis> axes, List<String> arms, String seeds, List<Difference> differences, List<Trend> trends) {
        this(axes, arms, seeds, differences, trends, List.of());
    }

    /** Returns the distinct messages of the caveats. */
    public List<String> warnings() {
        return caveats.stream().map(Caveat::text).distinct().toList();
    }

    /**
     * Returns the differences that can yield findings. This excludes differences between an arm with client operations
     * and an arm without.
     */
    public List<Difference> comparable() {
        return differences.stream()
                .filter(difference -> isComparable(difference.arm(), difference.cell()))
                .toList();
    }

    private boolean isComparable(String arm, Map<String, String> cell) {
        return caveats.stream().noneMatch(caveat -> caveat.excludes(arm, cell));
    }

    ArmComparison with(List<Caveat> more) {
        return new ArmComparison(
                axes,
                arms,
                seeds,
                differences,
                trends,
                Stream.concat(caveats.stream(), more.stream()).toList());
    }

    /** Returns a copy for display, with each metric name mapped through {@code naming}. */
    @Internal
    public ArmComparison renamed(UnaryOperator<String> naming) {
        return new ArmComparison(
                axes,
                arms,
                seeds,
                differences.stream()
                        .map(one -> one.renamed(naming.apply(one.measure())))
                        .toList(),
                trends.stream()
                        .map(one -> one.renamed(naming.apply(one.measure())))
                        .toList(),
                caveats);
    }

    /** Returns the name of the baseline arm. */
    public String first() {
        return arms.get(0);
    }

    /** Returns the number of hypothesis tests for which the p-values are adjusted. */
    public int looks() {
        return differences.size() + trends.size();
    }

    /**
     * Returns a sentence for each statistically significant result with a relative size of at least {@link #SMALLEST}.
     */
    public List<String> findings() {
        return findings(SMALLEST);
    }

    /**
     * Returns a sentence for each result that is both statistically and practically significant. With common random
     * numbers, even a difference of 0.1% can be statistically significant.
     *
     * @param smallest the minimum difference to report, as a fraction of the baseline value
     */
    public List<String> findings(double smallest) {
        Predicate<Difference> isLarge =
                difference -> difference.relative() == null || Math.abs(difference.relative()) >= smallest;
        List<Difference> weighed = comparable().stream()
                .map(difference -> isLarge.test(difference) ? difference : difference.withPValue(1))
                .toList();
        List<Trend> large = trends.stream()
                .filter(trend -> isComparable(trend.arm(), trend.cell()))
                .filter(trend -> of(trend.measure(), trend.arm()).stream().anyMatch(isLarge))
                .toList();
        return new Findings(new ArmComparison(axes, arms, seeds, weighed, large)).sentences();
    }

    /** Returns the differences of one metric and arm, in cell order. */
    List<Difference> of(String measure, String arm) {
        return differences.stream()
                .filter(difference ->
                        difference.measure().equals(measure) && difference.arm().equals(arm))
                .toList();
    }

    /** Returns the trends of one metric and arm along an axis. */
    List<Trend> of(String measure, String arm, String axis) {
        return trends.stream()
                .filter(trend -> trend.measure().equals(measure)
                        && trend.arm().equals(arm)
                        && trend.axis().equals(axis))
                .toList();
    }

    /** Formats the parameters of a cell, such as {@code nodes=4, WAN}. A variant is shown by its name alone. */
    public static String text(Map<String, String> cell) {
        StringBuilder text = new StringBuilder();
        cell.forEach((path, value) -> text.append(text.isEmpty() ? "" : ", ")
                .append(path.equals(ArmGrid.VARIANT) ? value : path + "=" + value));
        return text.toString();
    }
}
