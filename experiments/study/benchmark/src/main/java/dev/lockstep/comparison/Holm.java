package dev.lockstep.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The Holm-Bonferroni adjustment for multiple comparisons, which keeps the family-wise error rate at or below the
 * significance level. The smallest of m p-values is multiplied by m, the next by m - 1, and so on, and the results are
 * made monotonic. See Holm, "A simple sequentially rejective multiple test procedure", 1979.
 */
final class Holm {

    private Holm() {}

    /** Adjusts the p-values of a comparison, treating its differences and trends as one family. */
    static ArmComparison adjusted(ArmComparison comparison) {
        List<Double> all = new ArrayList<>();
        comparison.differences().forEach(difference -> all.add(difference.probability()));
        comparison.trends().forEach(trend -> all.add(trend.probability()));
        List<Double> adjusted = adjusted(all);
        List<Difference> differences = new ArrayList<>();
        for (Difference difference : comparison.differences()) {
            differences.add(difference.withPValue(adjusted.get(differences.size())));
        }
        List<Trend> trends = new ArrayList<>();
        for (Trend trend : comparison.trends()) {
            trends.add(trend.withPValue(adjusted.get(differences.size() + trends.size())));
        }
        return new ArmComparison(comparison.axes(), comparison.arms(), comparison.seeds(), differences, trends);
    }

    /** Returns the adjusted p-values in the order of the input. */
    static List<Double> adjusted(List<Double> pValues) {
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < pValues.size(); i++) {
            order.add(i);
        }
        order.sort(Comparator.comparingDouble(pValues::get));
        List<Double> adjusted = new ArrayList<>(pValues);
        double largest = 0;
        for (int rank = 0; rank < order.size(); rank++) {
            int index = order.get(rank);
            largest = Math.max(largest, Math.min(1, pValues.get(index) * (order.size() - rank)));
            adjusted.set(index, largest);
        }
        return adjusted;
    }
}
