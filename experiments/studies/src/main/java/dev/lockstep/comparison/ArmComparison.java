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
 * How arms differ from the first one, in each cell of a grid.
 *
 * @param axes the parameters of the grid; none if there is one cell
 * @param arms the names of the arms
 * @param seeds the seeds of each arm in each cell
 * @param differences in the order of the figures, then of the arms, then of the cells
 * @param trends how differences change along the axes of numbers
 * @param caveats what could not be compared, or not on equal terms
 */
public record ArmComparison(
        List<Axis> axes,
        List<String> arms,
        String seeds,
        List<Difference> differences,
        List<Trend> trends,
        List<Caveat> caveats) {

    /** A difference of less than one in a hundred is none that anybody would act on. */
    public static final double SMALLEST = 0.01;

    /** Copies the lists. */
    public ArmComparison {
        axes = List.copyOf(axes);
        arms = List.copyOf(arms);
        differences = List.copyOf(differences);
        trends = List.copyOf(trends);
        caveats = List.copyOf(caveats);
    }

    /** A comparison without caveats. */
    public ArmComparison(
            List<Axis> axes, List<String> arms, String seeds, List<Difference> differences, List<Trend> trends) {
        this(axes, arms, seeds, differences, trends, List.of());
    }

    /** The texts of the caveats, each once. */
    public List<String> warnings() {
        return caveats.stream().map(Caveat::text).distinct().toList();
    }

    /** The differences that can yield findings: not those between an arm with operations and one without. */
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

    /** This comparison with each metric called what {@code naming} returns for its name, for display. */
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

    /** The arm that the others are compared with. */
    public String first() {
        return arms.get(0);
    }

    /** Number of comparisons for which probabilities are corrected. */
    public int looks() {
        return differences.size() + trends.size();
    }

    /** A sentence for each thing that is significant, and not smaller than {@link #SMALLEST}. */
    public List<String> findings() {
        return findings(SMALLEST);
    }

    /**
     * A sentence for each thing that is significant and large enough to care for: with the same random numbers in all arms a
     * difference of a thousandth may be sure.
     *
     * @param smallest size from which on a difference is a finding, as a part of the figure of the first arm
     */
    public List<String> findings(double smallest) {
        Predicate<Difference> isLarge =
                difference -> difference.relative() == null || Math.abs(difference.relative()) >= smallest;
        List<Difference> weighed = comparable().stream()
                .map(difference -> isLarge.test(difference) ? difference : difference.withProbability(1))
                .toList();
        List<Trend> large = trends.stream()
                .filter(trend -> isComparable(trend.arm(), trend.cell()))
                .filter(trend -> of(trend.measure(), trend.arm()).stream().anyMatch(isLarge))
                .toList();
        return new Findings(new ArmComparison(axes, arms, seeds, weighed, large)).sentences();
    }

    /** The differences of one figure in one arm, by cell. */
    List<Difference> of(String measure, String arm) {
        return differences.stream()
                .filter(difference ->
                        difference.measure().equals(measure) && difference.arm().equals(arm))
                .toList();
    }

    /** The trends of one figure in one arm along an axis. */
    List<Trend> of(String measure, String arm, String axis) {
        return trends.stream()
                .filter(trend -> trend.measure().equals(measure)
                        && trend.arm().equals(arm)
                        && trend.axis().equals(axis))
                .toList();
    }

    /** Parameters of a cell in a sentence, such as {@code nodes=4, WAN}; a variant goes by its name. */
    public static String text(Map<String, String> cell) {
        StringBuilder text = new StringBuilder();
        cell.forEach((path, value) -> text.append(text.isEmpty() ? "" : ", ")
                .append(path.equals(ArmGrid.VARIANT) ? value : path + "=" + value));
        return text.toString();
    }
}
