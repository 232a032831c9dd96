package dev.lockstep.page;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A parallel coordinates plot, with one line per item. The last axis determines the colour of each line.
 *
 * @param title the caption
 * @param axes the axes, from left to right
 * @param lines the values of each line; on a categorical axis, the index of the category
 * @param minColorSpan the smallest range of values that the colour scale covers, so that it does not magnify noise
 */
@Internal
public record ParallelPlot(String title, List<ChartAxis> axes, List<List<Double>> lines, double minColorSpan)
        implements Block {

    private static final int DIGITS = 4;

    /**
     * Creates a plot.
     *
     * @throws IllegalArgumentException unless each line has exactly one value per axis
     */
    public ParallelPlot {
        axes = List.copyOf(axes);
        lines = lines.stream().map(List::copyOf).toList();
        for (List<Double> line : lines) {
            if (line.size() != axes.size()) {
                throw new IllegalArgumentException("line=" + line + " must have a value for each axis");
            }
        }
    }

    /** Creates a plot of values whose noise is unknown. */
    public ParallelPlot(String title, List<ChartAxis> axes, List<List<Double>> lines) {
        this(title, axes, lines, 0);
    }

    /** Returns the lines as the rows of a table. */
    Table table() {
        List<List<String>> rows = new ArrayList<>();
        for (List<Double> line : lines) {
            rows.add(IntStream.range(0, axes.size())
                    .mapToObj(axis -> text(axes.get(axis), line.get(axis)))
                    .toList());
        }
        return Table.of(
                axes.stream()
                        .map(axis -> new Column(axis.title(), !axis.hasCategories()))
                        .toList(),
                rows);
    }

    private static String text(ChartAxis axis, double value) {
        return axis.hasCategories() ? axis.categories().get((int) value) : NumberFormats.significant(value, DIGITS);
    }
}
