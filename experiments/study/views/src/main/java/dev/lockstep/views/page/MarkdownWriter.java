package dev.lockstep.views.page;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Column;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Folded;
import dev.lockstep.page.Headlines;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Multiples;
import dev.lockstep.page.Page;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Table;
import dev.lockstep.page.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a page as GitHub Flavored Markdown. A chart is replaced by its image, or else by its data table. */
final class MarkdownWriter {

    private final StringBuilder text = new StringBuilder();

    private final Function<Block, Optional<String>> images;

    private MarkdownWriter(Function<Block, Optional<String>> images) {
        this.images = images;
    }

    /** Renders the page as Markdown without images. */
    static String write(Page page) {
        return write(page, chart -> Optional.empty());
    }

    /** Renders the page. {@code images} gives the URL of the image of a chart or heat map, if it has one. */
    static String write(Page page, Function<Block, Optional<String>> images) {
        MarkdownWriter writer = new MarkdownWriter(images);
        writer.paragraph("# " + MarkdownText.oneLine(page.title()));
        if (!page.subtitle().isEmpty()) {
            writer.paragraph(MarkdownText.paragraph(page.subtitle()));
        }
        for (Section section : page.sections()) {
            writer.paragraph("## " + MarkdownText.oneLine(section.heading()));
            section.blocks().forEach(writer::add);
        }
        return writer.text.toString().stripTrailing() + "\n";
    }

    private void add(Block block) {
        switch (block) {
            case Prose prose -> paragraph(MarkdownText.paragraph(prose.text()));
            case Banner verdict -> paragraph("> **" + MarkdownText.oneLine(verdict.text()) + "**");
            case Headlines headlines -> add(headlines.table());
            case Folded folded -> folded.paragraphs().forEach(text -> add(new Prose(text)));
            case Facts facts ->
                paragraph(facts.items().stream().map(MarkdownWriter::listItem).collect(Collectors.joining("\n")));
            case Table table -> add(table);
            case Chart chart -> addFigure(chart.title(), chart, () -> addData(chart));
            case HeatMap map -> addFigure(map.title(), map, () -> add(map.table()));
            case Multiples multiples -> {
                if (!multiples.title().isEmpty()) {
                    paragraph("### " + MarkdownText.oneLine(multiples.title()));
                }
                multiples.panels().forEach(this::add);
            }
            case Preformatted preformatted -> add(preformatted);
        }
    }

    private static String listItem(Fact fact) {
        String label = fact.label().isEmpty() ? "" : "**" + MarkdownText.oneLine(fact.label()) + "**: ";
        return "- " + label + MarkdownText.paragraph(fact.text());
    }

    private void addFigure(String title, Block figure, Runnable data) {
        String caption = MarkdownText.oneLine(title);
        paragraph("### " + caption);
        images.apply(figure).ifPresentOrElse(url -> paragraph("![" + caption + "](<" + url + ">)"), data);
    }

    private void addData(Chart chart) {
        Chart shown = Downsampling.of(chart);
        add(ChartTable.of(shown));
        if (shown.points() < chart.points()) {
            paragraph(shown.points() + " of " + chart.points()
                    + " points, including the extremes; the HTML report has more.");
        }
        if (!chart.bands().isEmpty()) {
            add(ChartTable.ofBands(chart));
        }
    }

    private void add(Table table) {
        for (Column column : table.columns()) {
            text.append("| ").append(MarkdownText.cell(column.header())).append(' ');
        }
        text.append("|\n");
        table.columns().forEach(column -> text.append(column.isFigures() ? "| ---: " : "| --- "));
        text.append("|\n");
        for (List<Cell> row : table.rows()) {
            row.forEach(cell -> text.append("| ").append(cell(cell)).append(' '));
            text.append("|\n");
        }
        text.append('\n');
    }

    private static String cell(Cell cell) {
        String shown = MarkdownText.cell(cell.text());
        return cell.tone() == Tone.BAD && !shown.isEmpty() ? "**" + shown + "**" : shown;
    }

    private void add(Preformatted preformatted) {
        String fence = "```";
        while (preformatted.text().contains(fence)) {
            fence += "`";
        }
        text.append(fence).append(preformatted.language()).append('\n');
        text.append(preformatted.text());
        text.append(preformatted.text().endsWith("\n") ? "" : "\n")
                .append(fence)
                .append("\n\n");
    }

    private void paragraph(String markdown) {
        text.append(markdown).append("\n\n");
    }
}
