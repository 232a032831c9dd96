package dev.lockstep.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.views.page.PageFile;
import dev.lockstep.views.page.Pages;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.xml.parsers.DocumentBuilderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages as a reader sees them: opened in a browser, wide and narrow, light and dark. */
@Tag("browser")
@Tag("slow")
class BrowserTest {

    private static final String SHORT = "raft-quorums --set duration=3s";

    @TempDir
    private static Path folder;

    private static @Nullable Browser browser;

    @BeforeAll
    static void startBrowser() throws IOException, InterruptedException {
        browser = Browser.start(folder.resolve("profile"));
    }

    @AfterAll
    static void endBrowser() throws InterruptedException {
        if (browser != null) {
            browser.close();
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "run raft-across-regions --set duration=8s --set faults=[{pause:_{node:_1,_at:_4s,_lasts:_1s}}]",
                "run raft-election --trials 5",
                "sweep " + SHORT + " --set nodes=3,5 --seeds 1..2",
                "sweep " + SHORT + " --set nodes=3,5 --set network.loss=0,0.01,0.02 --set clients=1,2,3 --seeds 1..2"
                        + " --sensitivity --pareto throughput,latency.p99 --control nodes=3 --control network.loss=0"
                        + " --control clients=1",
                "sweep " + SHORT + " --design sobol --cells 9 --set nodes=3,5 --set network.loss=0..0.02 --seeds 1..2",
                "compare " + SHORT + " --arm network.loss=0.01 --set nodes=7,3 --seeds 1..2",
                "bench --case raft-replication --case raft-leadership-transfer --seeds 1..2",
                "saturate " + SHORT + " --seeds 1..2 --precision 50% --threshold throughput<150",
            })
    void everyReportIsDrawnAndFits(String command) throws IOException, InterruptedException {
        Path page = folder.resolve(command.replaceAll("\\W+", "-") + ".html");
        // a blank within a word is written as _
        List<String> words = new ArrayList<>();
        for (String word : command.split(" ")) {
            words.add(word.replace('_', ' '));
        }
        report(words, page);
        requireDrawn(page);
        String html = Files.readString(page);
        String text = html.substring(html.indexOf("<main>"), html.indexOf("</main>"))
                .replaceAll("(?s)<pre class=\"(sh|yaml).*?</pre>", "");
        assertThat(text).as("terminal layout").doesNotContainPattern("<pre|[─│●█]|\\w {2,}\\w");
    }

    @Test
    void anIntervalThatReachesZeroEndsInAnArrowInsideALogarithmicChart() throws IOException, InterruptedException {
        List<Point> points =
                List.of(new Point(1, 10, 8.0, 12.0), new Point(2, 20, -5.0, 45.0), new Point(3, 30, 1e-9, 60.0));
        List<Chart> charts = Stream.of(Form.BAND, Form.LINE)
                .map(form -> Chart.of(
                        "",
                        ChartAxis.linear("", ""),
                        ChartAxis.logarithmic("", ""),
                        List.of(new Series("p99", form, points))))
                .toList();
        Browser reader = open(
                written(new Page("Zero", "", List.of(Section.of("Chart", new Multiples("", charts))))), 1280, false);
        String shapes = "[...document.querySelectorAll('.plot [stroke-width=\"1.5\"]')]";
        assertThat(reader.evaluate(shapes + ".filter(one => one.getAttribute('d').split('L').length === 3).length")
                        .asInt(0))
                .as("arrows")
                .isEqualTo(4);
        assertThat(reader.evaluate("Math.max(..." + shapes + ".map(one => one.getBBox().height))")
                        .asInt(0))
                .as("the tallest interval, in pixels")
                .isBetween(30, 200);
        assertThat(reader.evaluate("document.querySelector('.axis-note').textContent")
                        .asString(""))
                .contains("towards zero");
    }

    @Test
    void aNameKeepsItsColourAndASecondParameterIsADashPattern() throws IOException, InterruptedException {
        Section charts = Section.of("Charts", lines("raft, f=1", "pbft, f=1", "pbft, f=2"), lines("pbft"));
        Browser reader = open(written(new Page("Colours", "", List.of(charts))), 1280, false);

        String styles = "[...document.querySelectorAll('.plot [clip-path] [stroke-width=\"1.8\"]')]"
                + ".map(line => line.getAttribute('stroke') + (line.hasAttribute('stroke-dasharray') ? '-' : '')).join()";
        assertThat(reader.evaluate(styles).asString("")).isEqualTo("#0072B2,#D55E00,#D55E00-,#D55E00");
    }

    @Test
    void barsWithOneLegendEntryHaveOneColour() throws IOException, InterruptedException {
        Chart bars = Chart.of(
                "difference",
                ChartAxis.linear("difference", "%"),
                ChartAxis.categories("metric", List.of("availability", "latency")),
                List.of(new Series("slow disk", Form.BARS, List.of(Point.of(1, 0), Point.of(2, 1)))));
        Section charts = Section.of("Charts", bars, lines("availability"));
        Browser reader = open(written(new Page("Colours", "", List.of(charts))), 1280, false);

        String fills = "new Set([...document.querySelector('.plot').querySelectorAll('path')]"
                + ".map(path => path.getAttribute('fill')).filter(fill => ['#0072B2', '#D55E00', '#009E73'].includes(fill))).size";
        assertThat(reader.evaluate(fills).asInt(0)).isEqualTo(1);
    }

    @Test
    void aLogarithmicAxisIsLabelledOneTwoFive() throws IOException, InterruptedException {
        Browser reader = open(written(new Page("Ticks", "", List.of(Section.of("Chart", lines("raft"))))), 1280, false);

        String labels = "[...document.querySelectorAll('svg text')].map(text => Number(text.textContent))"
                + ".filter(Boolean).sort((a, b) => a - b).join()";
        assertThat(reader.evaluate(labels).asString("")).isEqualTo("1,2,5,100,200,500");
    }

    @Test
    void theTableOfAWideSweepIsWhollyVisible() throws InterruptedException {
        Path page = folder.resolve("wide.html");
        List<String> words = new ArrayList<>(List.of(("sweep " + SHORT + " --set name=short," + "long".repeat(20)
                        + " --set options.electionTimeoutMax=2s,3s --seeds 1..2")
                .split(" ")));
        Stream.of(
                        "throughput",
                        "latency.p50",
                        "latency.p90",
                        "latency.p99",
                        "latency.mean",
                        "latency.max",
                        "messages",
                        "bytes",
                        "messagesPerOperation",
                        "bytesPerOperation",
                        "cpuMicrosPerOperation",
                        "fsyncsPerOperation",
                        "availability")
                .forEach(metric -> words.addAll(List.of("--measure", metric)));
        report(words, page);

        String hidden =
                "[...document.querySelectorAll('#part-1 > .scroll')].map(box => box.scrollWidth - box.clientWidth)";
        assertThat(open(page, 1280, false).evaluate(hidden))
                .hasSizeGreaterThan(1)
                .allMatch(pixels -> pixels.asInt(0) == 0);
    }

    private static Chart lines(String... names) {
        List<Point> points = List.of(Point.of(1.5, 130), Point.of(4, 400));
        return Chart.of(
                "",
                ChartAxis.logarithmic("", ""),
                ChartAxis.logarithmic("", ""),
                Stream.of(names)
                        .map(name -> new Series(name, Form.LINE, points))
                        .toList());
    }

    @Test
    void everyKindOfChartIsDrawn() throws IOException, InterruptedException {
        requireDrawn(written(Pages.everything()));
    }

    @Test
    void smallMultiplesHaveTheSameScale() throws IOException, InterruptedException {
        Browser reader = open(written(Pages.everything()), 1280, false);
        String tops = "[...document.querySelectorAll('.panels svg')].map(svg =>"
                + " Math.max(...[...svg.querySelectorAll('text')].map(text => Number(text.textContent) || 0)))";
        assertThat(reader.evaluate(tops).toString()).isEqualTo("[400,400]");
    }

    @Test
    void anAxisHasItsTicksAtTheGivenValuesAndOmitsLabelsThatWouldOverlap() throws IOException, InterruptedException {
        List<Double> losses = List.of(0.001, 0.002, 0.037, 0.1);
        Series line = new Series(
                "p99",
                Form.LINE,
                losses.stream().map(loss -> Point.of(loss, 500)).toList());
        Chart chart =
                Chart.of("", ChartAxis.linear("loss", "").withTicks(losses), ChartAxis.linear("", ""), List.of(line));
        Browser reader = open(written(new Page("Ticks", "", List.of(Section.of("Chart", chart)))), 360, false);
        String labels =
                "[...document.querySelectorAll('svg text')].map(text => text.textContent).filter(text => text.includes('.'))";
        assertThat(reader.evaluate(labels).toString()).isEqualTo("[\"0.001\",\"0.037\",\"0.1\"]");
    }

    @Test
    void chartsFollowTheColourScheme() throws IOException, InterruptedException {
        Browser reader = open(written(Pages.everything()), 1280, false);
        String first = "document.querySelector('.plot svg').outerHTML";
        String light = reader.evaluate(first).asString("");
        reader.look(true);
        reader.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
        String dark = reader.evaluate(first).asString("");
        assertThat(light).contains("#0072B2").doesNotContain("#56B4E9");
        assertThat(dark).contains("#56B4E9").doesNotContain("#0072B2");
    }

    @Test
    void aScriptThatDoesNotBelongToThePageIsNotRun() throws IOException, InterruptedException {
        Path page = written(Pages.everything());
        String html = Files.readString(page);
        Files.writeString(page, html.replace("</main>", "<script>document.title = 'foreign'</script></main>"));
        Browser reader = open(page, 1280, false);
        assertThat(reader.evaluate("document.title").asString("")).isEqualTo("Everything");
        assertThat(reader.complaints()).hasSize(1).first().asString().contains("Content Security Policy");
    }

    @Test
    void aChartThatCannotBeDrawnSaysSoAndShowsItsFigures() throws IOException, InterruptedException {
        Path page = written(Pages.everything());
        Files.writeString(page, Files.readString(page).replace("\"bands\":[{", "\"bands\":[null,{"));
        Browser reader = open(page, 1280, false);
        assertThat(reader.evaluate("document.querySelector('.plot').textContent")
                        .asString(""))
                .startsWith("This chart could not be drawn");
        assertThat(reader.evaluate("document.querySelector('figure details').open")
                        .asBoolean(false))
                .isTrue();
        assertThat(reader.evaluate("document.documentElement.dataset.chartsDrawn")
                        .asInt(0))
                .isEqualTo(8);
    }

    @Test
    void everyKindOfChartIsSavedForPaperFromADarkPhone() throws Exception {
        Browser reader = open(written(Pages.everything()), 360, true);
        int charts =
                reader.evaluate("document.querySelectorAll('.plot').length").asInt(0);
        assertThat(charts).isPositive();
        // Chromium drops downloads that come in a burst, so this test reads the blobs
        reader.evaluate(
                "URL.createObjectURL = blob => { window.saved = blob; return ''; }; HTMLAnchorElement.prototype.click = () => {}; 0");
        for (int chart = 0; chart < charts; chart++) {
            String click = "document.querySelectorAll('.save button')[" + 2 * chart + "].click(); saved.text()";
            Path svg = Files.writeString(
                    folder.resolve("chart.svg"), reader.evaluate(click).asString(""));
            assertThat(svgText(svg)).isNotBlank();
            assertThat(Files.readString(svg))
                    .contains("viewBox=\"0 0 640 ", "<path")
                    .containsPattern("<rect[^>]*fill=\"#ffffff\"")
                    .doesNotContain("#e4e8ee", "#9aa5b3", "#14181d")
                    .as("the colours of SVG 1.1")
                    .doesNotContain("transparent", "rgba(");
        }
        assertThat(reader.complaints()).isEmpty();
    }

    @Test
    void savedFilesHaveExactValuesAndNamesAsText() throws Exception {
        String name = "=a,\"<b>&\"";
        Point bound = Point.of(3, 1.23456789);
        List<Series> series = List.of(
                new Series(name, Form.LINE, List.of(new Point(1, 1e-11, -1.0, 2.0), Point.of(2, Double.NaN), bound)),
                new Series(name, Form.LOWER_BOUNDS, List.of(bound)));
        Chart chart = new Chart(
                "bell\007",
                ChartAxis.linear("time", "s"),
                ChartAxis.linear("@lag", "µs"),
                series,
                List.of(new Band("crash <1>", 1, 2)));
        Browser reader = open(written(new Page("Names", "", List.of(Section.of("Chart", chart)))), 1280, true);

        assertThat(svgText(save(reader, 0)))
                .contains(name, "time (s)", "@lag (µs)", "Shaded from 1 to 2 s: crash <1>", "lower bound");
        String cell = "\"'=a,\"\"<b>&\"\"\"";
        assertThat(Files.readAllLines(save(reader, 1)))
                .containsExactly(
                        "\"series\",\"time (s)\",\"'@lag (µs)\",\"low\",\"high\",\"lowerBound\",\"unreliable\"",
                        cell + ",1,1e-11,-1,2,false,false",
                        cell + ",2,,,,false,false",
                        cell + ",3,1.23456789,,,true,false");
    }

    private static Path save(Browser reader, int button) throws InterruptedException {
        return reader.download("document.querySelectorAll('.save button')[" + button + "]", folder);
    }

    private static String svgText(Path svg) throws Exception {
        return DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(svg.toFile())
                .getDocumentElement()
                .getTextContent();
    }

    private static void report(List<String> command, Path page) {
        String[] words = Stream.concat(command.stream(), Stream.of("--report", page.toString()))
                .toArray(String[]::new);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(words, stream, stream);
        assertThat(exitCode).as(printed.toString(StandardCharsets.UTF_8)).isZero();
    }

    private static Path written(Page page) {
        Path file = folder.resolve("page.html");
        PageFile.write(page, file);
        return file;
    }

    private static Browser open(Path page, int width, boolean isDark) throws InterruptedException {
        if (browser == null) {
            throw new IllegalStateException("there is no browser");
        }
        browser.open(page, width, isDark);
        return browser;
    }

    private static void requireDrawn(Path page) throws IOException, InterruptedException {
        for (int width : new int[] {1280, 360}) {
            Browser reader = open(page, width, width == 360);
            int charts =
                    reader.evaluate("document.querySelectorAll('.plot').length").asInt(0);
            assertThat(charts).isPositive();
            assertThat(reader.evaluate("document.documentElement.dataset.chartsDrawn")
                            .asInt(0))
                    .isEqualTo(charts);
            assertThat(reader.evaluate("[...document.querySelectorAll('.plot')]"
                                    + ".filter(plot => plot.querySelectorAll('svg path').length > 3).length")
                            .asInt(0))
                    .as("charts with lines in them")
                    .isEqualTo(charts);
            assertThat(reader.complaints()).isEmpty();
            assertThat(reader.requests()).containsExactly(page.toUri().toString());
            assertThat(reader.evaluate("document.documentElement.scrollWidth").asInt(0))
                    .isEqualTo(width);
            reader.evaluate("document.querySelector('.plot').scrollIntoView()");
            requireColours(reader.screenshot(), width);
        }
    }

    /** A picture of nothing has a few colours, one of a chart has many. */
    private static void requireColours(byte[] png, int width) throws IOException {
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
        assertThat(image.getWidth()).isEqualTo(width);
        int[] pixels = image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
        assertThat(Arrays.stream(pixels).distinct().count()).isGreaterThan(50);
    }
}
