package dev.lockstep.views;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Folded;
import dev.lockstep.page.Page;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Table;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.results.Summary;
import dev.lockstep.views.chart.TableCharts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Shows an {@link Outcome} as a page, for HTML and Markdown: the summary with its charts, and then a section for each other table. */
@Internal
public final class OutcomePage {

    /** The characters of a table that fit a browser window of 1,280 pixels. */
    private static final int WIDTH = 130;

    private OutcomePage() {}

    /** Returns the page, without its provenance; {@code command} reproduces it. */
    public static Page of(Outcome outcome, String command) {
        List<Block> top = new ArrayList<>(blocks(outcome.summary()));
        Map<String, List<Block>> ofTables = new LinkedHashMap<>();
        for (NamedTable figure : outcome.figures()) {
            List<Block> charts = TableCharts.of(figure);
            if (figure.heading().isEmpty()) {
                top.addAll(charts);
            } else if (!charts.isEmpty()) {
                ofTables.put(figure.heading(), new ArrayList<>(charts));
            }
        }
        for (NamedTable table : outcome.tables()) {
            List<Block> blocks = new ArrayList<>();
            (table.isInSummary() || table.heading().isEmpty() ? top : blocks).addAll(TableCharts.of(table));
            Frame rows = table.details();
            if (!rows.rows().isEmpty()) {
                blocks.add(FrameText.table(rows).toTable());
                FrameText.legend(rows).forEach(line -> blocks.add(new Prose(line)));
            }
            if (!blocks.isEmpty()) {
                ofTables.computeIfAbsent(table.heading(), first -> new ArrayList<>())
                        .addAll(blocks);
            }
        }
        String setUp = String.join("\n", outcome.summary().parts().setUp());
        Page page = outcome.details()
                .page(
                        outcome.title(),
                        setUp,
                        top,
                        new RunLogReport(outcome.log()).section().stream().toList(),
                        command);
        List<Section> sections = new ArrayList<>(page.sections());
        sections.addAll(
                1,
                ofTables.entrySet().stream()
                        .map(one -> new Section(one.getKey(), one.getValue()))
                        .toList());
        return new Page(page.title(), page.subtitle(), sections);
    }

    /** Returns the summary for the top of a page, whose title has the set-up. The notes are folded under one line. */
    public static List<Block> blocks(Summary summary) {
        Summary.Parts parts = summary.parts();
        List<Block> blocks = new ArrayList<>(summary.verdicts());
        Stream.of(parts.violations(), parts.undecided())
                .flatMap(List::stream)
                .map(Prose::new)
                .forEach(blocks::add);
        blocks.addAll(parts.findingBlocks());
        if (!parts.commands().isEmpty()) {
            blocks.add(new Preformatted("", String.join("\n", parts.commands())));
        }
        for (Summary.Answer part : parts.answer()) {
            if (!part.isTextOnly()) {
                blocks.addAll(
                        part.block() instanceof Table table
                                ? NarrowTable.tables(table, part.keyColumns(), WIDTH)
                                : List.of(part.block()));
            }
        }
        if (!summary.notes().isEmpty()) {
            blocks.add(new Folded(ReportNumbers.counted(summary.notes().size(), "note"), summary.notes()));
        }
        return blocks;
    }
}
