package dev.lockstep.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.common.io.Resources;
import com.google.common.math.Stats;
import dev.lockstep.experiment.Figure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.chart.DataCharts;
import dev.lockstep.views.page.Figures;
import dev.lockstep.views.page.PageFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Holds the figures from Rhino to their tables, by reading the values back from the drawing, and to a browser: to its "Save SVG", and to
 * where it puts their texts.
 */
@Tag("slow")
class FigureOracleTest {
    private static final String INTERVALS = "Whiskers and bands are 95 % confidence intervals over the seeds.";

    private static final int WIDTH_IN_BROWSER = 640;

    /** A browser measures a text in its font, and Rhino by a table of widths. */
    private static final double TOLERANCE = 2;

    private static final Pattern NUMBER_IN_TAG = Pattern.compile("(?<![#\\d])-?\\d+(\\.\\d+)?(e-?\\d+)?(?=[^<>]*>)");

    private static final String SAVE = """
            URL.createObjectURL = blob => { window.saved = blob; return ''; };
            HTMLAnchorElement.prototype.click = () => {};
            document.querySelector('.save button').click();
            saved.text()""";

    /** Lists the texts that leave the figure or overlap another. Lines may touch. */
    private static final String MISPLACED = """
            (() => {
              const all = document.documentElement.getBoundingClientRect();
              const texts = [...document.querySelectorAll('text')].filter(text => text.textContent.trim());
              const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2
                  && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2;
              return texts.filter(text => {
                const box = text.getBoundingClientRect();
                return box.left < all.left || box.right > all.right || box.top < all.top || box.bottom > all.bottom
                    || texts.some(other => other !== text && overlap(box, other.getBoundingClientRect()));
              }).map(text => text.textContent);
            })()""";

    private static final Metric LATENCY = Metric.millis("latencyP50Millis", "");

    /** Mixed units, out of order, and at the same index the rank of each. */
    private static final List<String> SIZES = List.of("1KiB", "256B", "4KiB", "512B");

    private static final List<Integer> RANKS = List.of(2, 0, 3, 1);

    private static final Pattern TICK_OF_Y =
            Pattern.compile("text-anchor=\"end\"[^>]*translate\\(\\S+ (\\S+)\\)[^>]*>([\\d.]+)<");

    @TempDir
    private Path folder;

    @Tag("browser")
    @Test
    void everyFormAndScaleIsDrawnAlike() throws Exception {
        List<Chart> charts = new ArrayList<>(Figures.everyFormAndScale());
        assertThat(charts.stream().flatMap(chart -> chart.series().stream()).map(Series::form))
                .contains(Form.values());
        assertThat(charts).extracting(chart -> chart.x().scale()).contains(Scale.values());
        charts.add(Figures.lines(9, Form.STEP, 12, line -> "n" + line));
        Chart lines = Figures.lines(2, Form.LINE, 9, line -> "n" + line);
        charts.add(Chart.of(
                "Ranges",
                lines.x().within(new AxisRange(2, 6)),
                lines.y().within(new AxisRange(12, 24)),
                lines.series()));
        String useFont = useFontOfPdfs();
        try (Browser browser = Browser.start(folder.resolve("profile"))) {
            for (Chart chart : charts) {
                Path page = folder.resolve("page.html");
                PageFile.write(new Page("Oracle", "", List.of(Section.of("Chart", chart))), page);
                browser.open(page, 1280, false);
                browser.evaluate(useFont);
                String expected = browser.evaluate(SAVE).asString("");

                assertAlike(chart.title(), Figures.svg(chart, List.of(), List.of(), WIDTH_IN_BROWSER), expected);
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    @Tag("browser")
    @Test
    void longTextsAreNeitherCutNorOverlap() throws Exception {
        List<Chart> charts = new ArrayList<>(Figures.wordy());
        charts.add(Figures.lines(14, Form.LINE, 3, line -> line == 5 ? Figures.LONG : "raft, nodes=" + line));
        List<String> texts = List.of(Figures.LONG + Figures.LONG, Figures.LONG);
        try (Browser browser = Browser.start(folder.resolve("profile"))) {
            for (Chart chart : charts) {
                Path file = Files.writeString(folder.resolve("figure.svg"), Figures.svg(chart, texts, texts, 400));
                browser.open(file, 1280, false);

                assertThat(browser.evaluate(MISPLACED).toString()).isEqualTo("[]");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void everyKindDrawsTheValuesOfItsTableAtAnySizeAndRange(int seed) throws IOException {
        Random random = new Random(seed);
        double[][] samples = new double[SIZES.size()][];
        Arrays.setAll(samples, size -> random.doubles(7, 20, 90).toArray());
        Frame table = table(samples, "", false);
        double[] means = Stream.of(samples).mapToDouble(Stats::meanOf).toArray();
        int width = 400 + random.nextInt(400);
        int height = 300 + random.nextInt(200);
        double low = seed % 2 == 0 ? 10 : 0;
        UnaryOperator<Figure> style = figure -> figure.title("A title")
                .size(width, height)
                .yRange(low, 100 + 20 * seed)
                .legend(Figure.Legend.values()[seed - 1]);

        String line = svg(style.apply(new Figure(DataCharts.over(table, "size", List.of(LATENCY)))));
        String bars = svg(style.apply(new Figure(DataCharts.bars(table, "size", List.of(LATENCY)))));
        String boxes = svg(style.apply(new Figure(DataCharts.boxes(table, "size", List.of(LATENCY)))));
        String map = svg(new Figure(DataCharts.heatMap(table, "size", "protocol", LATENCY))
                .title("A title")
                .size(width, height));

        assertThat(List.of(line, bars, boxes, map))
                .allSatisfy(svg -> assertThat(svg)
                        .startsWith("<svg width=\"" + width + "\" height=\"" + height + "\"")
                        .contains(">A title<")
                        .doesNotContain("NaN", "hide"));
        assertThat(List.of(bars, boxes, map))
                .allSatisfy(svg -> assertThat(svg).containsSubsequence(">256B<", ">512B<", ">1KiB<", ">4KiB<"));
        assertThat(bars.contains(">raft<")).isEqualTo(seed != 4);
        double[] vertices =
                drawn(line, "d=\"(M[^\"]*)\"[^>]*stroke-width=\"1.8\"").get(0);
        assertShown(line, IntStream.range(0, 4).mapToDouble(i -> vertices[2 * i + 1]), DoubleStream.of(means));
        assertShown(
                bars,
                drawn(bars, "d=\"(M[^\"l]*l\\S+ 0l0 -[^\"]*)\" fill=\"#0072B2").stream()
                        .mapToDouble(bar -> bar[1] + bar[5]),
                DoubleStream.of(means));
        Stream.of(samples).forEach(Arrays::sort);
        // of seven values, each outer quartile lies midway between two
        assertShown(
                boxes,
                drawn(boxes, "<polygon points=\"([^\"]*)").stream()
                        .flatMapToDouble(box -> DoubleStream.of(box[1], box[5])),
                Stream.of(samples)
                        .flatMapToDouble(
                                sample -> DoubleStream.of((sample[1] + sample[2]) / 2, (sample[4] + sample[5]) / 2)));
        assertShown(
                boxes,
                drawn(boxes, "<polyline points=\"([^\"]*)").stream().mapToDouble(stroke -> stroke[3]),
                Stream.of(samples)
                        .flatMapToDouble(sample -> DoubleStream.of(sample[6], sample[6], sample[0], sample[3])));
        List<double[]> cells = drawn(map, "(translate[^)]*\\))\" fill=\"#(?:ffffff|12181f)\"");
        assertThat(cells).extracting(cell -> cell[0]).hasSize(4).isSorted();
        assertThat(drawn(map, "fill=\"#(?:ffffff|12181f)\">([\\d.]+)<").stream()
                        .mapToDouble(cell -> cell[0])
                        .toArray())
                .containsExactly(means, within(0.051));
    }

    @Test
    void everyKindShowsFailuresAndBoundsButNoOtherNotes() throws IOException {
        double[][] samples = {{1, 2}, {3, 4}, {5, 6}, {7, 8}};
        Frame table = table(samples, "invalid timings", true);
        List<Metric> metrics = List.of(LATENCY);

        for (Figure figure : List.of(
                new Figure(DataCharts.over(table, "size", metrics)),
                new Figure(DataCharts.bars(table, "size", metrics)),
                new Figure(DataCharts.boxes(table, "size", metrics)),
                new Figure(DataCharts.cumulative(table, metrics)),
                new Figure(DataCharts.heatMap(table, "size", "protocol", LATENCY)))) {
            String svg = svg(figure);

            assertThat(svg).containsPattern("<desc>[^<]*overload");
            assertThat(svg.replaceAll("<desc>[^<]*|\\s*<[^>]*>", " ").replaceAll("\\s+", " "))
                    .contains("invalid timings", "lower bound")
                    .doesNotContain("overload");
        }
    }

    @Test
    void onlyAFigureWithIntervalsExplainsThem() throws IOException {
        Frame twoSeeds = table(new double[][] {{1, 3}, {3, 5}, {5, 7}, {7, 9}}, "", false);
        Frame oneSeed = table(new double[][] {{1}, {3}, {5}, {7}}, "", false);

        assertThat(svg(new Figure(DataCharts.bars(twoSeeds, "size", List.of(LATENCY)))))
                .contains("<desc>" + INTERVALS);
        assertThat(svg(new Figure(DataCharts.bars(oneSeed, "size", List.of(LATENCY)))))
                .doesNotContain(INTERVALS);
        assertThat(svg(new Figure(DataCharts.cumulative(twoSeeds, List.of(LATENCY)))))
                .doesNotContain(INTERVALS);
    }

    @Test
    void aRangeCountsThePointsThatItHides() {
        Frame table = table(new double[][] {{1, 3}, {3, 5}, {5, 7}, {7, 9}}, "", false);
        Figure line = new Figure(DataCharts.over(table, "size", List.of(LATENCY)));
        Figure boxes = new Figure(DataCharts.boxes(table, "size", List.of(LATENCY)));
        Path file = folder.resolve("range.svg");

        assertThat(line.yRange(2, 8).write(file)).containsExactly(INTERVALS);
        assertThat(line.yRange(3, 9).xRange(0, 2_000).write(file))
                .containsExactly("The ranges of the axes hide 2 of 4 points.", INTERVALS);
        assertThat(boxes.yRange(2, 8).write(file))
                .containsExactly(
                        "The ranges of the axes hide 2 of 4 points.",
                        "Boxes show the quartiles, and whiskers the lowest and the highest value.");
        assertThatThrownBy(() -> line.yRange(20, 30).write(file)).hasMessageContaining("hide all");
        assertThatThrownBy(() -> line.yRange(0, 9).logY()).hasMessageContaining("above 0");
        assertThatThrownBy(() -> boxes.xRange(0, 9)).hasMessageContaining("must be numeric");
        assertThatThrownBy(() -> line.size(120, 120).write(file)).hasMessageContaining("must leave room");
    }

    /** Returns a row for each size and seed. The samples are in the order of the sizes' values. */
    private static Frame table(double[][] samples, String verdict, boolean hasBound) {
        List<Frame.Row> rows = new ArrayList<>();
        for (int size = 0; size < SIZES.size(); size++) {
            double[] sample = samples[RANKS.get(size)];
            for (int seed = 0; seed < sample.length; seed++) {
                Measured value = Measured.of(sample[seed]).withLowerBound(hasBound && rows.isEmpty());
                rows.add(new Frame.Row(
                                List.of("raft", SIZES.get(size), "" + seed), List.of(value), size == 1 ? verdict : "")
                        .withCaveat(hasBound ? "overload" : ""));
            }
        }
        return Frame.of(List.of("protocol", "size", Frame.SEED), List.of(LATENCY), rows);
    }

    private String svg(Figure figure) throws IOException {
        Path file = folder.resolve("figure.svg");
        figure.write(file);
        return Files.readString(file);
    }

    /** Returns the numbers in the first group of each match. */
    private static List<double[]> drawn(String svg, String pattern) {
        Pattern number = Pattern.compile("-?[\\d.]+");
        return Pattern.compile(pattern)
                .matcher(svg)
                .results()
                .map(match -> number.matcher(match.group(1))
                        .results()
                        .mapToDouble(one -> Double.parseDouble(one.group()))
                        .toArray())
                .toList();
    }

    /** Reads heights by the labels of the y axis, to within a pixel. */
    private static void assertShown(String svg, DoubleStream pixels, DoubleStream values) {
        List<double[]> ticks = TICK_OF_Y
                .matcher(svg)
                .results()
                .map(tick -> new double[] {Double.parseDouble(tick.group(1)), Double.parseDouble(tick.group(2))})
                .toList();
        double[] first = ticks.get(0);
        double perPixel = (ticks.get(1)[1] - first[1]) / (ticks.get(1)[0] - first[0]);

        assertThat(pixels.map(y -> first[1] + perPixel * (y - first[0])).toArray())
                .containsExactly(values.toArray(), within(-perPixel));
    }

    /** Returns a script that makes the browser measure in the font that Rhino assumes, whichever are installed. */
    private static String useFontOfPdfs() throws IOException {
        byte[] font = Resources.toByteArray(
                Resources.getResource("org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf"));
        return "new FontFace('Helvetica', Uint8Array.from(atob('"
                + Base64.getEncoder().encodeToString(font)
                + "'), c => c.charCodeAt(0))).load().then(font => document.fonts.add(font).size)";
    }

    private static void assertAlike(String title, String actual, String expected) {
        assertThat(actual).as(title).doesNotContain("NaN", "Infinity");
        assertThat(withoutNumbers(actual)).as(title).isEqualTo(withoutNumbers(expected));
        double[] drawn = numbers(actual);
        double[] wanted = numbers(expected);
        for (int i = 0; i < wanted.length; i++) {
            assertThat(drawn[i]).as("%s, number %d", title, i).isCloseTo(wanted[i], within(TOLERANCE));
        }
    }

    private static String withoutNumbers(String svg) {
        return NUMBER_IN_TAG.matcher(withoutIds(svg)).replaceAll("0");
    }

    private static double[] numbers(String svg) {
        return NUMBER_IN_TAG
                .matcher(withoutIds(svg))
                .results()
                .mapToDouble(number -> Double.parseDouble(number.group()))
                .toArray();
    }

    private static String withoutIds(String svg) {
        return svg.replaceAll("zr\\d*-", "");
    }
}
