package dev.lockstep.metric;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Warns of a table that has totals of both the measurement window and the whole run, because their ratio is biased. */
@Internal
public final class MixedPeriods {
    /** The other common counts and sizes are levels, or have periods of their own. */
    private static final List<String> COMMON_TOTALS =
            List.of("diskBytes", "operationsSucceeded", "operationsFailed", "operationsAbandoned");

    private MixedPeriods() {}

    /** Returns a line for a table that is not split by time, or none if its totals cover one period. */
    public static List<String> legend(List<Metric> columns) {
        String ofWindow = names(columns, metric -> isTotal(metric) && !WindowMetrics.coversRun(metric));
        String ofRun = names(columns, metric -> isTotal(metric) && WindowMetrics.coversRun(metric));
        return ofWindow.isEmpty() || ofRun.isEmpty()
                ? List.of()
                : List.of("Totals cover different periods: the measurement window (" + ofWindow
                        + ") and the whole run (" + ofRun + "). For a ratio, use a query with between(from, until),"
                        + " or give the signal a name with the prefix wholeRun.");
    }

    /** Like {@link #legend(List)}, for the names of the columns. */
    public static List<String> legend(MetricRegistry registry, Collection<String> names) {
        return legend(
                names.stream().flatMap(name -> registry.find(name).stream()).toList());
    }

    /** Like {@link #legend(List)}, for a real run, whose counts of operations and resources omit the warm-up. */
    public static List<String> legendOfReal(MetricRegistry registry, Collection<String> names) {
        return legend(names.stream()
                .map(registry::require)
                .filter(metric -> Recipe.of(metric) != null)
                .toList());
    }

    private static boolean isTotal(Metric metric) {
        Recipe recipe = Recipe.of(metric);
        if (recipe != null) {
            return recipe.isTotal();
        } else if (MetricRegistry.common().find(metric.name()).isPresent()) {
            return COMMON_TOTALS.contains(metric.name());
        }
        return (metric.unit() == Metric.Unit.COUNT || metric.unit() == Metric.Unit.BYTES)
                && metric.aggregation() == Metric.Aggregation.SUM;
    }

    private static String names(List<Metric> columns, Predicate<Metric> condition) {
        return columns.stream().filter(condition).map(Metric::name).collect(Collectors.joining(", "));
    }
}
