package dev.lockstep.views.chart;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Names the lines and points of a figure, and writes the text below it. */
public final class PlotNotes {
    /** A query has a problem for each failed run. The verdicts name every cell, so a few of these suffice. */
    private static final int MAX_PROBLEMS = 5;

    /** The labels that divide a run. Verdicts and caveats belong to whole runs. */
    private static final List<String> WITHIN_RUN = List.of(Frame.REQUEST, Frame.FROM, Frame.UNTIL, "node", "kind");

    private static final int MAX_SEEDS = 5;

    private PlotNotes() {}

    /** Returns the problems, verdicts, caveats and notes of a table, with a figure's own. */
    static FigureNotes of(Frame table, List<String> bounds, List<String> ownNotes) {
        List<String> problems = new ArrayList<>(ofRows(table, Frame.Row::verdict, "everywhere"));
        table.problems().stream().limit(MAX_PROBLEMS).forEach(problems::add);
        if (table.problems().size() > MAX_PROBLEMS) {
            problems.add("The table has "
                    + NumberFormats.counted(table.problems().size() - MAX_PROBLEMS, "more problem") + ".");
        }
        List<String> notes = new ArrayList<>(caveats(table));
        notes.addAll(ownNotes);
        notes.addAll(table.rows().isEmpty() ? List.of("The table has no rows.") : List.of());
        notes.addAll(table.notes());
        return new FigureNotes(problems, bounds, notes);
    }

    /** Returns a line for each caveat. A row has that of its cell, which may come from a single run. */
    public static List<String> caveats(Frame table) {
        return ofRows(table, Frame.Row::caveat, "in some or all runs");
    }

    /** Returns a line for each verdict or caveat, with the cells that have it: {@code FAILED: raft, nodes=5 (seed 2); pbft, nodes=4}. */
    private static List<String> ofRows(Frame table, Function<Frame.Row, String> mark, String ofAll) {
        if (table.rows().stream().map(mark).allMatch(String::isEmpty)) {
            return List.of();
        }
        String ofFirst = mark.apply(table.rows().get(0));
        if (table.rows().stream().map(mark).allMatch(ofFirst::equals)) {
            return List.of(ofFirst + ": " + ofAll);
        }
        List<String> dropped = Frame.plus(WITHIN_RUN, Frame.SEED);
        FrameNames names = new FrameNames(table);
        Map<String, List<String>> cellsByMark = new LinkedHashMap<>();
        table.groupsWithout(dropped).forEach((key, rows) -> {
            Map<String, Set<String>> seedsByMark = new LinkedHashMap<>();
            Set<String> all = new HashSet<>();
            for (Frame.Row row : rows) {
                String seed = table.isByRun() ? row.labels().get(table.labelOf(Frame.SEED)) : "";
                all.add(seed);
                seedsByMark
                        .computeIfAbsent(mark.apply(row), first -> new LinkedHashSet<>())
                        .add(seed);
            }
            seedsByMark.remove("");
            String cell = names.rows(table.without(dropped, table.labels()), key);
            seedsByMark.forEach((text, seeds) -> cellsByMark
                    .computeIfAbsent(text, first -> new ArrayList<>())
                    .add(runs(cell, seeds, all.size())));
        });
        List<String> lines = new ArrayList<>();
        cellsByMark.forEach((text, cells) -> lines.add(text + ": " + String.join("; ", cells)));
        return lines;
    }

    private static String runs(String cell, Set<String> seeds, int all) {
        if (seeds.size() == all) {
            return cell.isEmpty() ? "the rows without a label" : cell;
        }
        String which = seeds.size() > MAX_SEEDS
                ? NumberFormats.countedOf(seeds.size(), all, "seed")
                : (seeds.size() == 1 ? "seed " : "seeds ") + String.join(", ", seeds);
        return cell.isEmpty() ? which : cell + " (" + which + ")";
    }
}
