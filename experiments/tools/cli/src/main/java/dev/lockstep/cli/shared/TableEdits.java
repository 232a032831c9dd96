package dev.lockstep.cli.shared;

import com.google.common.base.Splitter;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Reshaping;
import dev.lockstep.sweep.Cell;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that select and name the rows of saved tables and figures. They change no run and no summary. */
final class TableEdits {
    static final String LABEL = "--label";
    static final String WHERE = "--where";

    @Option(
            names = LABEL,
            paramLabel = "OLD=NEW",
            description = "Show a parameter, metric or value under another name in --plot, .csv and .tex. Repeatable.")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = WHERE,
            paramLabel = "NAME=V,V",
            description =
                    "Keep only the rows with one of these values of a parameter in --plot, .csv and .tex. Repeatable.")
    private List<String> filters = new ArrayList<>();

    /** Returns the first of these options as it was typed, if any. */
    Optional<String> first() {
        return Stream.concat(
                        labels.stream().map(text -> LABEL + " " + text),
                        filters.stream().map(text -> WHERE + " " + text))
                .findFirst();
    }

    /**
     * Rejects the names that the tables will not have.
     *
     * @param columns gives the table without values for any names of metrics
     */
    void require(Function<List<String>, Frame> columns, List<Cell> cells) {
        Frame empty = columns.apply(List.of());
        List<Frame.Row> rows = cells.stream()
                .map(cell -> new Frame.Row(
                        empty.labels().stream()
                                .map(label -> cell.parameters().getOrDefault(label, ""))
                                .toList(),
                        List.of(),
                        ""))
                .toList();
        Frame table = empty.rows().isEmpty() ? empty.with(empty.labels(), empty.metrics(), rows) : empty;
        filters.forEach(text -> naming(WHERE, text, () -> filtered(table, text)));
        for (String text : labels) {
            naming(LABEL, text, () -> {
                String old = oldName(table, text);
                return Reshaping.hasName(table, old) || !isMetric(old, columns)
                        ? Reshaping.rename(table, old, text.substring(old.length() + 1))
                        : table;
            });
        }
    }

    private static boolean isMetric(String name, Function<List<String>, Frame> columns) {
        try {
            return Reshaping.hasName(columns.apply(List.of(name)), name);
        } catch (InvalidInputException noMetric) {
            return false;
        }
    }

    /** Returns a table with the chosen rows and names. A metric that this table lacks may be in another. */
    Frame applyTo(Frame table) {
        Frame edited = table;
        for (String text : filters) {
            Frame before = edited;
            edited = naming(WHERE, text, () -> filtered(before, text));
        }
        for (String text : labels) {
            String old = oldName(edited, text);
            edited = Reshaping.hasName(edited, old)
                    ? Reshaping.rename(edited, old, text.substring(old.length() + 1))
                    : edited;
        }
        return edited;
    }

    /** Either name may contain an equals sign, as the arm {@code protocol=pbft} does, so the old one is the longest that the table has. */
    private static String oldName(Frame table, String text) {
        if (text.indexOf('=') < 1) {
            throw new InvalidInputException("must have the form OLD=NEW");
        }
        int end = text.lastIndexOf('=');
        while (end > text.indexOf('=') && !Reshaping.hasName(table, text.substring(0, end))) {
            end = text.lastIndexOf('=', end - 1);
        }
        return text.substring(0, end);
    }

    private static Frame filtered(Frame table, String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new InvalidInputException("must have the form NAME=VALUE or NAME=VALUE,VALUE");
        }
        String label = text.substring(0, equals);
        Set<String> kept = new HashSet<>();
        Splitter.on(',')
                .trimResults()
                .split(text.substring(equals + 1))
                .forEach(value ->
                        kept.addAll(table.showing(label).where(label, value).valuesOf(label)));
        return Reshaping.filter(table, labels -> kept.contains(labels.apply(label)));
    }

    private static Frame naming(String option, String text, Supplier<Frame> step) {
        try {
            return step.get();
        } catch (InvalidInputException e) {
            throw new InvalidInputException(option + " " + text + ": " + e.getMessage(), e);
        }
    }
}
