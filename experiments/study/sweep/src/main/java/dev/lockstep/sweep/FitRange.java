package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.FittedCosts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A metric of one cell under each of the equally good fits. There is no range unless all of them have a value and the value
 * size was measured, because it would be too narrow.
 *
 * @param values by the label of the fit, the best one first
 */
@Internal
public record FitRange(Cell cell, String metric, Map<String, Value> values) {

    public FitRange {
        values = ImmutableMap.copyOf(values);
    }

    /** The estimate over the seeds under one fit, or the reason why there is none. */
    public record Value(
            @Nullable Estimate estimate, @Nullable String whyAbsent) {

        public static final Value FAILED = absent("a check failed");

        public static Value absent(String reason) {
            return new Value(null, reason);
        }
    }

    public @Nullable Estimate best() {
        return values.values().iterator().next().estimate();
    }

    /** Returns why there is no range; empty if there is one. */
    public Optional<String> whyAbsent() {
        return missingValue().or(() -> FittedCosts.of(cell.scenario()).flatMap(fit -> fit.sizeCaveat(cell.scenario())));
    }

    private Optional<String> missingValue() {
        return values.entrySet().stream()
                .filter(fit -> fit.getValue().estimate() == null)
                .map(fit -> fit.getValue().whyAbsent() + " with the fit '" + fit.getKey() + "'")
                .findFirst();
    }

    /**
     * Returns the estimates by label.
     *
     * @throws NoSuchElementException if a fit has none
     */
    public Map<String, Estimate> estimates() {
        missingValue().ifPresent(reason -> {
            throw new NoSuchElementException(metric + " has no range in " + cell.text() + ": " + reason);
        });
        Map<String, Estimate> estimates = new LinkedHashMap<>();
        values.forEach((label, value) -> estimates.put(label, Objects.requireNonNull(value.estimate())));
        return estimates;
    }

    /** Returns the lowest mean. */
    public double low() {
        return estimates().values().stream().mapToDouble(Estimate::mean).min().orElseThrow();
    }

    /** Returns the highest mean. */
    public double high() {
        return estimates().values().stream().mapToDouble(Estimate::mean).max().orElseThrow();
    }

    /** Returns whether the range may extend above {@link #high}, because some mean is only a lower bound. */
    public boolean isOpenEnded() {
        return estimates().values().stream().anyMatch(Estimate::isLowerBound);
    }
}
