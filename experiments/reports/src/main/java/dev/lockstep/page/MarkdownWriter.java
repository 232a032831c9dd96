package dev.lockstep.page;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes a page as GitHub Flavored Markdown. Charts are replaced by their data tables. */
final class MarkdownWriter {

    /** A chart with more points is downsampled to keep its table readable. */
    private static final int MAX_POINTS = 80;

    /** The minimum number of points per series after downsampling, however many series there are. */
    private static final int MIN_POINTS_PER_SERIES = 20;

    private final StringBuilder text = new StringBuilder();

    private MarkdownWriter() {}

    /** Renders the page as Markdown. */
    static String write(Page page) {
        MarkdownWriter writer = new MarkdownWriter();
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
        if (block instanceof Prose prose) {
            paragraph(MarkdownText.paragraph(prose.text()));
        } else if (block instanceof Verdict verdict) {
            paragraph("> **" + MarkdownText.oneLine(verdict.text()) + "**");
        } else if (block instanceof Headlines headlines) {
            add(headlines.table());
        } else if (block instanceof Folded folded) {
            folded.paragraphs().forEach(text -> add(new Prose(text)));
        } else if (block instanceof Facts facts) {
            paragraph(facts.items().stream().map(MarkdownWriter::listItem).collect(Collectors.joining("\n")));
        } else if (block instanceof Table table) {
            add(table);
        } else if (block instanceof Chart chart) {
            add(chart);
        } else if (block instanceof HeatMap map) {
            paragraph("### " + MarkdownText.oneLine(map.title()));
            add(map.table());
        } else if (block instanceof Multiples multiples) {
            if (!multiples.title().isEmpty()) {
                paragraph("### " + MarkdownText.oneLine(multiples.title()));
            }
            multiples.panels().forEach(this::add);
        } else if (block instanceof Preformatted preformatted) {
            add(preformatted);
        }
    }

    private static String listItem(Fact fact) {
        String label = fact.label().isEmpty() ? "" : "**" + MarkdownText.oneLine(fact.label()) + "**: ";
        return "- " + label + MarkdownText.paragraph(fact.text());
    }

    private void add(Chart chart) {
        paragraph("### " + MarkdownText.oneLine(chart.title()));
        Chart shown = downsampled(chart);
        add(ChartTable.of(shown));
        if (points(shown) < points(chart)) {
            paragraph(points(shown) + " of " + points(chart) + " points; the HTML report has all of them.");
        }
        if (!chart.bands().isEmpty()) {
            add(ChartTable.ofBands(chart));
        }
    }

    /** Downsamples long series to evenly spaced points, including the first and the last. */
    private static Chart downsampled(Chart chart) {
        int maxPoints = Math.max(
                MIN_POINTS_PER_SERIES, MAX_POINTS / Math.max(1, chart.plotted().size()));
        List<Series> series = chart.series().stream()
                .map(one -> one.form().isMark()
                        ? one
                        : new Series(one.name(), one.form(), downsampled(one.points(), maxPoints), one.tone()))
                .toList();
        return new Chart(chart.title(), chart.x(), chart.y(), series, chart.bands());
    }

    private static List<Point> downsampled(List<Point> points, int maxPoints) {
        if (points.size() <= maxPoints) {
            return points;
        }
        double distance = (points.size() - 1.0) / (maxPoints - 1);
        return IntStream.range(0, maxPoints)
                .mapToObj(point -> points.get((int) Math.rint(point * distance)))
                .toList();
    }

    private static int points(Chart chart) {
        return chart.plotted().stream().mapToInt(one -> one.points().size()).sum();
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
