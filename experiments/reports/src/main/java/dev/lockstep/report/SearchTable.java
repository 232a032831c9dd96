package dev.lockstep.report;

import dev.lockstep.sweep.CsvFile;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the CSV table of a search column by column, with a row for each item. An absent value leaves its field empty. */
final class SearchTable<T> {

    private final List<T> items;
    private final List<String> headers = new ArrayList<>();
    private final List<Function<T, @Nullable Object>> fields = new ArrayList<>();

    SearchTable(List<T> items) {
        this.items = items;
    }

    SearchTable<T> column(String header, Function<T, @Nullable Object> field) {
        headers.add(header);
        fields.add(field);
        return this;
    }

    /** Adds the mean of a metric, followed by its sample size, interval and marks under the names of {@code cells.csv}. */
    SearchTable<T> estimate(String name, Function<T, Optional<Estimate>> of) {
        return column(name, item -> of.apply(item).map(Estimate::mean).orElse(null))
                .column(name + ".n", item -> of.apply(item).map(Estimate::runs).orElse(0L))
                .column(
                        name + ".low95",
                        item -> of.apply(item).map(Estimate::low).orElse(null))
                .column(
                        name + ".high95",
                        item -> of.apply(item).map(Estimate::high).orElse(null))
                .column(
                        name + ".bound",
                        item -> of.apply(item).map(Estimate::bound).orElse(null))
                .column(
                        name + ".unreliable",
                        item -> of.apply(item).map(Estimate::unreliable).orElse(null));
    }

    /** Returns the header and the rows. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(CsvFile.line(headers)));
        for (T item : items) {
            List<@Nullable Object> row = new ArrayList<>();
            fields.forEach(field -> row.add(field.apply(item)));
            lines.add(CsvFile.line(row));
        }
        return lines;
    }
}
