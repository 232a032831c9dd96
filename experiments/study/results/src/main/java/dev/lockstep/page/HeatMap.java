package dev.lockstep.page;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A heat map of one metric over two categorical axes. Formats without graphics show it as a table.
 *
 * @param title the caption
 * @param x the categories from left to right
 * @param y the categories from top to bottom
 * @param measure the metric that the colours encode
 * @param values one row per y category, with one value per x category; null where there is no value
 * @param lowerBounds the column and row of each value that is only a lower bound
 * @param unreliable the column and row of each value whose confidence interval is unreliable
 * @param minColorSpan the smallest range of values that the colour scale covers, so that it does not magnify noise
 */
@Internal
public record HeatMap(
        String title,
        ChartAxis x,
        ChartAxis y,
        String measure,
        List<List<@Nullable Double>> values,
        List<List<Integer>> lowerBounds,
        List<List<Integer>> unreliable,
        double minColorSpan)
        implements Block {

    private static final int DIGITS = 4;

    /**
     * Creates a heat map.
     *
     * @throws IllegalArgumentException if the dimensions of {@code values} do not match the axes
     */
    public HeatMap {
        int width = x.categories().size();
        if (values.size() != y.categories().size() || values.stream().anyMatch(row -> row.size() != width)) {
            throw new IllegalArgumentException("title=" + title + " must have a value for each pair of names");
        }
    }

    /** Creates a heat map of values whose noise is unknown. */
    public HeatMap(String title, ChartAxis x, ChartAxis y, String measure, List<List<@Nullable Double>> values) {
        this(title, x, y, measure, values, List.of(), List.of(), 0);
    }

    /** Returns the values as a table. */
    public Table table() {
        List<Column> columns = new ArrayList<>(List.of(Column.text(y.name() + " \\ " + x.name())));
        x.categories().forEach(name -> columns.add(Column.figures(name)));
        List<List<String>> rows = new ArrayList<>();
        for (int row = 0; row < values.size(); row++) {
            List<String> texts = new ArrayList<>(List.of(y.categories().get(row)));
            for (Double value : values.get(row)) {
                List<Integer> cell = List.of(texts.size() - 1, row);
                String bound = lowerBounds.contains(cell) ? "above " : "";
                String mark = unreliable.contains(cell) ? "*" : "";
                texts.add(value == null ? "" : bound + NumberFormats.significant(value, DIGITS) + mark);
            }
            rows.add(texts);
        }
        return Table.of(columns, rows);
    }
}
