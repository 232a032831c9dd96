package dev.lockstep.views.page;

import static dev.lockstep.views.page.HtmlText.escaped;

import com.google.common.hash.Hashing;
import dev.lockstep.page.Band;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Column;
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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a page as one self-contained HTML file. Styles, scripts and data are inline, and its content security policy
 * forbids other scripts and all connections. Each chart is followed by its data table, for screen readers and for
 * browsers without scripts.
 */
final class HtmlWriter {

    private static final String RESOURCES = "dev/lockstep/views/page/";
    private static final List<String> SCRIPTS = Stream.concat(
                    ChartLibrary.SHARED_SCRIPTS.stream(), Stream.of("page.js"))
            .toList();

    /** Preformatted text with more lines gets a scroll box. */
    private static final int TALL_LINES = 20;

    /** A table with more rows, such as the data of a curve, gets a scroll box. */
    private static final int TALL_ROWS = 80;

    /** A page with at least this many sections gets a table of contents. */
    private static final int CONTENTS_FROM = 4;

    /** A longer word may be broken anywhere, so that it does not push a table off the screen. */
    private static final Pattern LONG_WORD = Pattern.compile("\\S{21}");

    private final Page page;
    private final StringBuilder html = new StringBuilder();
    private final List<Object> charts = new ArrayList<>();

    private HtmlWriter(Page page) {
        this.page = page;
    }

    /** Renders the page as HTML. */
    static String write(Page page) {
        HtmlWriter writer = new HtmlWriter(page);
        writer.addBody();
        return writer.withHead(new ArrayList<>());
    }

    /** Renders the page below some markup and its script, which are not escaped. */
    static String write(Page page, String navigation, String script) {
        HtmlWriter writer = new HtmlWriter(page);
        writer.html.append(navigation).append("<script>").append(script).append("</script>\n");
        writer.addBody();
        return writer.withHead(new ArrayList<>(List.of(hash(script))));
    }

    private String withHead(List<String> scriptHashes) {
        String policy =
                "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";
        String scripts = "";
        String footer = "";
        if (!charts.isEmpty()) {
            ChartLibrary library = ChartLibrary.load();
            String drawing = drawing();
            scriptHashes.addAll(List.of(hash(library.script()), hash(drawing)));
            scripts = "<script type=\"application/json\" id=\"charts\">" + HtmlText.json(charts) + "</script>\n"
                    + "<script>" + library.script() + "</script>\n<script>" + drawing + "</script>\n";
            footer = "<footer>Charts are drawn by Apache ECharts " + escaped(library.version())
                    + ", under the Apache License 2.0.</footer>\n";
        }
        if (!scriptHashes.isEmpty()) {
            policy += "; script-src " + String.join(" ", scriptHashes);
        }
        return "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                + "<meta http-equiv=\"Content-Security-Policy\" content=\"" + policy + "\">\n"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                + "<title>" + escaped(page.title()) + "</title>\n"
                + "<style>\n" + ChartLibrary.resource(RESOURCES + "page.css") + "</style>\n</head>\n<body>\n"
                + html + footer + scripts + "</body>\n</html>\n";
    }

    /** Concatenates the chart scripts inside a function, so that they define no globals. */
    private static String drawing() {
        return SCRIPTS.stream()
                .map(name -> ChartLibrary.resource(RESOURCES + name))
                .collect(Collectors.joining("\n", "(function () {\n\"use strict\";\n\n", "})();\n"));
    }

    private static String hash(String script) {
        byte[] digest =
                Hashing.sha256().hashString(script, StandardCharsets.UTF_8).asBytes();
        return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    }

    private void addBody() {
        html.append("<header>\n<h1>").append(escaped(page.title())).append("</h1>\n");
        if (!page.subtitle().isEmpty()) {
            html.append("<p>").append(escaped(page.subtitle())).append("</p>\n");
        }
        html.append("</header>\n");
        if (page.sections().size() >= CONTENTS_FROM) {
            addContents();
        }
        html.append("<main>\n");
        int number = 1;
        for (Section section : page.sections()) {
            html.append("<section id=\"part-").append(number++).append("\">\n<h2>");
            html.append(escaped(section.heading())).append("</h2>\n");
            section.blocks().forEach(this::add);
            html.append("</section>\n");
        }
        html.append("</main>\n");
    }

    private void addContents() {
        html.append("<nav aria-label=\"Contents\">\n<ul>\n");
        int number = 1;
        for (Section section : page.sections()) {
            html.append("<li><a href=\"#part-").append(number++).append("\">");
            html.append(escaped(section.heading())).append("</a></li>\n");
        }
        html.append("</ul>\n</nav>\n");
    }

    private void add(Block block) {
        switch (block) {
            case Prose prose -> html.append("<p>").append(escaped(prose.text())).append("</p>\n");
            case Banner verdict -> {
                html.append("<p class=\"verdict ").append(tone(verdict.tone())).append("\">");
                html.append(escaped(verdict.text())).append("</p>\n");
            }
            case Headlines headlines -> add(headlines);
            case Folded folded -> {
                html.append("<details>\n<summary>")
                        .append(escaped(folded.label()))
                        .append("</summary>\n");
                folded.paragraphs().forEach(text -> add(new Prose(text)));
                html.append("</details>\n");
            }
            case Facts facts -> add(facts);
            case Table table -> add(table);
            case Chart chart -> add(chart, chart.bands());
            case HeatMap map -> add(map.title(), new MapData(map), map.table());
            case Multiples multiples -> add(multiples);
            case Preformatted preformatted -> {
                boolean isTall = preformatted.text().lines().count() > TALL_LINES;
                // browsers drop a line feed directly after the tag
                String classes = (escaped(preformatted.language()) + (isTall ? " tall" : "")).strip();
                html.append("<pre class=\"").append(classes).append("\" tabindex=\"0\">\n");
                html.append(escaped(preformatted.text())).append("</pre>\n");
            }
        }
    }

    private void add(Headlines headlines) {
        html.append("<dl class=\"headlines\">\n");
        for (Headlines.Item item : headlines.items()) {
            addTerm(item.label(), item.value(), item.note());
        }
        html.append("</dl>\n");
    }

    private void add(Facts facts) {
        html.append("<dl class=\"labelled\">\n");
        facts.items().forEach(fact -> addTerm(fact.label(), fact.text()));
        html.append("</dl>\n");
    }

    private void addTerm(String term, String... descriptions) {
        html.append("<div><dt>").append(escaped(term)).append("</dt>");
        for (String description : descriptions) {
            html.append("<dd>").append(escaped(description)).append("</dd>");
        }
        html.append("</div>\n");
    }

    private void add(Multiples multiples) {
        html.append("<figure class=\"multiples\">\n");
        if (!multiples.title().isEmpty()) {
            html.append("<figcaption>").append(escaped(multiples.title())).append("</figcaption>\n");
        }
        html.append("<div class=\"panels\">\n");
        List<Band> shared = multiples.sharedBands();
        for (Block panel : multiples.panels()) {
            if (panel instanceof Chart chart && !shared.isEmpty()) {
                add(chart, List.of());
            } else {
                add(panel);
            }
        }
        html.append("</div>\n");
        addLegend(shared);
        html.append("</figure>\n");
    }

    private void add(String title, Object data, Table table) {
        begin(title, data);
        html.append("<details>\n<summary>Data</summary>\n");
        add(table);
        html.append("</details>\n</figure>\n");
    }

    /** Opens a figure element and adds its plot area. */
    private void begin(String title, Object data) {
        html.append("<figure>\n<figcaption>").append(escaped(title)).append("</figcaption>\n");
        html.append("<div class=\"plot\" data-chart=\"").append(charts.size()).append("\"></div>\n");
        charts.add(data);
    }

    private void addLegend(List<Band> bands) {
        if (Band.labelled(bands).size() < bands.size()) {
            add(new Prose("The periods with faults are shaded."));
        }
        if (!Band.labelled(bands).isEmpty()) {
            html.append("<ol class=\"bands\">\n");
            Band.labelled(bands)
                    .forEach(band ->
                            html.append("<li>").append(escaped(band.label())).append("</li>\n"));
            html.append("</ol>\n");
        }
    }

    private void add(Chart chart, List<Band> legend) {
        Chart plot = Downsampling.forPlot(chart);
        boolean isReduced = plot.points() < chart.points();
        begin(chart.title(), ChartData.of(plot));
        addLegend(legend);
        if (isReduced) {
            add(new Prose("The chart shows " + plot.points() + " of " + chart.points()
                    + " points, and its table fewer. Both include the extremes."));
        }
        html.append("<details>\n<summary>Data</summary>\n");
        add(ChartTable.of(isReduced ? Downsampling.of(chart) : chart));
        if (!chart.bands().isEmpty()) {
            add(ChartTable.ofBands(chart));
        }
        html.append("</details>\n</figure>\n");
    }

    private void add(Table table) {
        boolean isTall = table.rows().size() > TALL_ROWS;
        html.append("<div class=\"scroll")
                .append(isTall ? " tall" : "")
                .append("\" tabindex=\"0\">\n<table>\n<thead>\n<tr>");
        for (Column column : table.columns()) {
            html.append("<th scope=\"col\"").append(classes(column.header(), Tone.PLAIN, column));
            String header = escaped(column.header());
            // a long path breaks best after a dot
            html.append(LONG_WORD.matcher(header).find() ? header.replaceAll("\\.(?=\\p{L})", ".<wbr>") : header);
            html.append("</th>");
        }
        html.append("</tr>\n</thead>\n<tbody>\n");
        for (List<Cell> row : table.rows()) {
            html.append("<tr>");
            for (int column = 0; column < row.size(); column++) {
                add(row.get(column), table.columns().get(column), column == 0);
            }
            html.append("</tr>\n");
        }
        html.append("</tbody>\n</table>\n</div>\n");
    }

    private void add(Cell cell, Column column, boolean isHeader) {
        String tag = isHeader ? "th" : "td";
        html.append('<').append(tag).append(isHeader ? " scope=\"row\"" : "");
        html.append(classes(cell.text(), cell.tone(), column));
        html.append(escaped(cell.text())).append("</").append(tag).append('>');
    }

    /** Returns the end of a cell's opening tag. */
    private static String classes(String text, Tone tone, Column column) {
        String classes = (tone(tone)
                        + (column.isFigures() ? " figure" : "")
                        + (LONG_WORD.matcher(text).find() ? " long" : ""))
                .strip();
        return classes.isEmpty() ? ">" : " class=\"" + classes + "\">";
    }

    private static String tone(Tone tone) {
        return tone == Tone.PLAIN ? "" : tone.name().toLowerCase(Locale.ROOT);
    }
}
