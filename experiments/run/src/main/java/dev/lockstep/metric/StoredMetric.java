package dev.lockstep.metric;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a file stores about a {@linkplain MetricSelection#added metric that the user added}. Its name and revision identify it.
 *
 * @param constant the field that defines it; null if Java code passed it
 */
@Internal
public record StoredMetric(
        String name,
        Metric.Unit unit,
        Metric.Direction direction,
        int revision,
        @Nullable String constant) {

    /** Returns the added metrics, sorted by name. */
    public static List<StoredMetric> of(MetricSelection selection) {
        return selection.added().stream()
                .map(metric -> new StoredMetric(
                        metric.name(),
                        metric.unit(),
                        metric.direction(),
                        metric.revision(),
                        selection.constants().get(metric.name())))
                .sorted(Comparator.comparing(StoredMetric::name))
                .toList();
    }

    /** Adds the stored metrics that have a constant to a selection, unless it has their names. */
    public static MetricSelection load(List<StoredMetric> stored, MetricSelection given) {
        MetricSelection selection = given;
        for (StoredMetric metric : stored) {
            if (metric.constant != null && !selection.adds(metric.name)) {
                selection = MetricConstants.with(selection, metric.constant);
            }
        }
        return selection;
    }

    public boolean isIn(List<StoredMetric> others) {
        return others.stream().anyMatch(other -> other.name.equals(name) && other.revision == revision);
    }

    /** Returns a metric that describes the stored values, but cannot compute any. */
    public Metric description() {
        return Optional.ofNullable(constant)
                .flatMap(LatencyPercentile::named)
                .map(LatencyPercentile::metric)
                .orElseGet(this::ofUser);
    }

    private Metric ofUser() {
        Metric metric = Metric.of(name, unit, "Defined by the user.").revised(revision);
        return switch (direction) {
            case HIGHER -> metric.higherIsBetter();
            case LOWER -> metric.lowerIsBetter();
            case NEITHER -> metric.neutral();
            case UNKNOWN -> metric;
        };
    }

    /** Returns the error for a file that cannot be used without the definition of this metric. */
    public InvalidInputException missing(String file) {
        return new InvalidInputException(file + " has the metric " + name + ", which must be measured again: "
                + (constant == null
                        ? "pass it to measure, or its constant to --measure"
                        : "add --measure " + constant));
    }
}
