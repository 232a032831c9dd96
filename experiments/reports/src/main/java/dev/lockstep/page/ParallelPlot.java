package dev.lockstep.page;

import dev.lockstep.data.FigureText;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Axes beside each other, and a line across them for each thing that has a value on all. The last axis gives the lines their
 * colours.
 *
 * @param title what it shows
 * @param axes the axes, from left to right
 * @param lines the values of each line; on an axis with categories the number of the category
 */
@Internal
public record ParallelPlot(String title, List<ChartAxis> axes, List<List<Double>> lines) implements Block {

    private static final int DIGITS = 4;

    /**
     * Copies the lists.
     *
     * @throws IllegalArgumentException if a line has more or fewer values than there are axes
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

    /** The lines as rows of a table. */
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
        return axis.hasCategories() ? axis.categories().get((int) value) : FigureText.significant(value, DIGITS);
    }
}
