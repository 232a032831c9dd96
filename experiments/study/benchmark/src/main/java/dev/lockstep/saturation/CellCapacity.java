package dev.lockstep.saturation;

import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of the saturation search in one cell.
 *
 * @param saturation null if a check failed
 */
@Internal
public record CellCapacity(Cell cell, @Nullable Saturation saturation) {

    /** Returns the capacity, or null if a check failed or some seed has no saturation point. */
    public @Nullable Estimate rate() {
        return saturation == null ? null : saturation.rate();
    }

    /** Returns whether no check failed, and some load meets the bounds with every seed. */
    public boolean sustainsLoad() {
        return saturation != null && saturation.seedsWithoutLoad() == 0;
    }

    /** Returns the load of the curve that is nearest to the median seed's passing rate; empty if there is no curve. */
    public Optional<LoadPoint> atCapacity() {
        if (saturation == null || saturation.curve().isEmpty()) {
            return Optional.empty();
        }
        double[] passing = saturation.seeds().stream()
                .mapToDouble(seed -> Objects.requireNonNull(seed.keptRate()))
                .sorted()
                .toArray();
        double median = passing[passing.length / 2];
        return curve().stream().min(Comparator.comparingDouble(point -> Math.abs(point.rate() - median)));
    }

    /** Returns the results around the capacity; empty if there is none. */
    public List<LoadPoint> curve() {
        return saturation == null ? List.of() : saturation.curve();
    }
}
