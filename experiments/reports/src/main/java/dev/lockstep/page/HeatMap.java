package dev.lockstep.page;

import dev.lockstep.data.FigureText;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A measure over two axes of names, as colours. Whatever cannot draw shows it as a table.
 *
 * @param title what it shows
 * @param x the names from left to right
 * @param y the names from top to bottom
 * @param measure what the colours stand for
 * @param values a row for each name of y with a value for each name of x; null where there is none
 */
@Internal
public record HeatMap(String title, ChartAxis x, ChartAxis y, String measure, List<List<@Nullable Double>> values)
        implements Block {

    private static final int DIGITS = 4;

    /**
     * Checks the size.
     *
     * @throws IllegalArgumentException if there is not a value for each pair of names
     */
    public HeatMap {
        int width = x.categories().size();
        if (values.size() != y.categories().size() || values.stream().anyMatch(row -> row.size() != width)) {
            throw new IllegalArgumentException("title=" + title + " must have a value for each pair of names");
        }
    }

    /** The values as a table. */
    Table table() {
        List<Column> columns = new ArrayList<>(List.of(Column.text(y.name() + " \\ " + x.name())));
        x.categories().forEach(name -> columns.add(Column.figures(name)));
        List<List<String>> rows = new ArrayList<>();
        for (int row = 0; row < values.size(); row++) {
            List<String> texts = new ArrayList<>(List.of(y.categories().get(row)));
            for (Double value : values.get(row)) {
                texts.add(value == null ? "" : FigureText.significant(value, DIGITS));
            }
            rows.add(texts);
        }
        return Table.of(columns, rows);
    }
}
