package dev.lockstep.page;

import dev.lockstep.node.Internal;
import java.util.Collection;
import java.util.List;

/**
 * An axis of a chart.
 *
 * @param name the quantity, such as {@code latency}
 * @param unit the unit, such as {@code ms}; empty for none
 * @param scale the mapping from values to positions
 * @param categories the category names in order; on a numeric scale, the tick values, or none for automatic ticks
 * @param range the ends of a numeric axis
 */
public record ChartAxis(String name, String unit, Scale scale, List<String> categories, AxisRange range) {

    /**
     * Creates an axis.
     *
     * @throws IllegalArgumentException if a numeric scale has non-numeric ticks
     */
    public ChartAxis {
        categories = List.copyOf(categories);
        if (scale != Scale.CATEGORIES
                && !categories.stream().allMatch(tick -> tick.matches("-?\\d+(\\.\\d+)?(E-?\\d+)?"))) {
            throw new IllegalArgumentException("categories=" + categories + " must be numbers on a scale=" + scale);
        }
    }

    /** Creates an axis that covers its data. */
    public ChartAxis(String name, String unit, Scale scale, List<String> categories) {
        this(name, unit, scale, categories, AxisRange.OF_DATA);
    }

    /** Returns a copy with other ends. */
    @Internal
    public ChartAxis within(AxisRange ends) {
        return new ChartAxis(name, unit, scale, categories, ends);
    }

    /** Returns a linear axis. */
    public static ChartAxis linear(String name, String unit) {
        return new ChartAxis(name, unit, Scale.LINEAR, List.of());
    }

    /** Returns a logarithmic axis. */
    public static ChartAxis logarithmic(String name, String unit) {
        return new ChartAxis(name, unit, Scale.LOGARITHMIC, List.of());
    }

    /** Returns a percentile axis, which expands the tail. */
    public static ChartAxis percentiles(String name) {
        return new ChartAxis(name, "%", Scale.PERCENTILE, List.of());
    }

    /** Returns a categorical axis. */
    public static ChartAxis categories(String name, List<String> categories) {
        return new ChartAxis(name, "", Scale.CATEGORIES, categories);
    }

    /**
     * Returns a copy of this numeric axis with ticks only at the given values, such as those of a sweep. Overlapping
     * labels are omitted. A linear y axis only takes its ends from them.
     *
     * @throws IllegalArgumentException if the axis has categories, or a value is not finite
     */
    @Internal
    public ChartAxis withTicks(Collection<? extends Number> values) {
        if (hasCategories()) {
            throw new IllegalArgumentException("axis=" + name + " must be numeric to have ticks at values");
        }
        List<String> ticks = values.stream()
                .map(Number::doubleValue)
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        return new ChartAxis(name, unit, scale, ticks, range);
    }

    /** Returns whether this axis is categorical. */
    public boolean hasCategories() {
        return scale == Scale.CATEGORIES;
    }

    /** Returns the name with its unit, such as {@code latency (ms)}. */
    public String title() {
        return unit.isEmpty() ? name : name + " (" + unit + ")";
    }
}
