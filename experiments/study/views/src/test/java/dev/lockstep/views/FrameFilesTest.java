package dev.lockstep.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.chart.DataCharts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads generated tables back from each format, and compares them with each other and with the values that they were made from. */
class FrameFilesTest {
    private static final Metric COST = Metric.number("cost", "");
    private static final String SIGNS = "_ % & \\ < = # $ ^ ~ { } µ ± |";
    private static final Pattern NUMBER = Pattern.compile("[\\d,]+(\\.(\\d+))?");

    /** What a row must show. A value is NaN if it is absent. */
    private record Expected(double value, boolean isBound, boolean isUnreliable, String verdict, String caveat) {}

    private static Frame generated(Random random) {
        List<Frame.Row> rows = new ArrayList<>();
        int seeds = 1 + random.nextInt(8);
        for (int nodes = 1 + random.nextInt(4); nodes > 0; nodes--) {
            double scale = Math.pow(10, random.nextInt(6));
            for (int seed = 1; seed <= seeds; seed++) {
                Measured value = new Measured(
                        scale * (1 + random.nextDouble()), random.nextInt(12) == 0, 0, random.nextInt(12) == 0);
                rows.add(new Frame.Row(
                                List.of("" + nodes, "" + seed),
                                Collections.<@Nullable Record>singletonList(random.nextInt(15) == 0 ? null : value),
                                random.nextInt(15) == 0 ? "FAILED" : "")
                        .withCaveat(random.nextInt(15) == 0 ? "overload" : ""));
            }
        }
        boolean hasFailed = rows.stream().anyMatch(row -> !row.verdict().isEmpty());
        return new Frame(
                "",
                List.of("nodes", "seed"),
                List.of(COST),
                rows,
                hasFailed ? List.of("A check did not hold") : List.of(),
                random.nextBoolean() ? List.of("The load was light") : List.of(),
                List.of());
    }

    private static Expected expected(List<Frame.Row> runs, boolean isMedian) {
        String verdict = runs.stream().anyMatch(row -> !row.verdict().isEmpty()) ? "FAILED" : "";
        String caveat = runs.stream().anyMatch(row -> !row.caveat().isEmpty()) ? "overload" : "";
        List<Measured> sample = runs.stream()
                .map(row -> row.measured(0))
                .filter(Objects::nonNull)
                .toList();
        if (sample.size() < runs.size()) {
            return new Expected(Double.NaN, false, false, verdict, caveat);
        }
        boolean isRisky = sample.stream().anyMatch(Measured::dependsOnLeader);
        List<Double> values = Lists.transform(sample, Measured::value);
        if (isMedian) {
            boolean isBound = median(Lists.transform(sample, Measured::highestPossible)) > median(values);
            return new Expected(median(values), isBound, isRisky, verdict, caveat);
        }
        double mean = values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
        return new Expected(mean, sample.stream().anyMatch(Measured::isLowerBound), isRisky, verdict, caveat);
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get(sorted.size() / 2) + sorted.get((sorted.size() - 1) / 2)) / 2;
    }

    @Test
    void allFormatsAndTheChartHaveTheSameValuesAndMarks(@TempDir Path directory) throws IOException {
        for (long seed : SampleSize.seeds(30)) {
            Frame runs = generated(new Random(seed));
            List<List<Frame.Row>> cells =
                    List.copyOf(runs.groupsWithout(List.of("seed")).values());
            assertFormats(runs, Lists.transform(runs.rows(), row -> expected(List.of(row), false)), directory);
            assertFormats(runs.means(), Lists.transform(cells, cell -> expected(cell, false)), directory);
            assertFormats(runs.quantile(0.5), Lists.transform(cells, cell -> expected(cell, true)), directory);
        }
    }

    private static void assertFormats(Frame frame, List<Expected> expected, Path directory) throws IOException {
        String csv = written(frame, directory.resolve("t.csv"));
        String markdown = written(frame, directory.resolve("t.md"));
        String latex = written(frame, directory.resolve("t.tex"));
        String html = written(frame, directory.resolve("t.html"));
        String text = FrameFiles.text(frame);
        List<List<String>> shown = rows(markdown.replace("**", ""), "(?m)^\\| (\\d.*) \\|$", " | ", expected.size());
        // LaTeX has the caveats in comments
        boolean hasCaveats = expected.stream().anyMatch(row -> !row.caveat.isEmpty());
        assertThat(rows(latex.replace("$\\pm$", "±").replace("--", "–"), "(?m)^(\\d.*) \\\\\\\\$", " & ", shown.size()))
                .isEqualTo(Lists.transform(shown, cells -> cells.subList(0, cells.size() - (hasCaveats ? 1 : 0))));
        assertThat(latex.contains("% overload: ")).isEqualTo(hasCaveats);
        String printed = latex.replaceAll("(?m)^%.*", "");
        frame.problems().forEach(problem -> assertThat(printed).contains(problem));
        frame.notes().forEach(note -> assertThat(printed).doesNotContain(note));
        assertThat(rows(
                        html.replaceAll("<(/?)t[dh]\\b[^>]*>", "<$1td>"),
                        "<tr><td>(\\d.*?)</td></tr>",
                        "</td><td>",
                        shown.size()))
                .isEqualTo(shown);
        List<String> lines = Splitter.on('\n').splitToList(csv);
        for (int i = 0; i < expected.size(); i++) {
            Expected row = expected.get(i);
            List<String> cells = shown.get(i);
            Map<String, String> fields = fields(lines.get(0), lines.get(i + 1));
            boolean isUnreliable =
                    row.isUnreliable && !fields.getOrDefault("costLow95", "").isEmpty();
            assertThat(text.replaceAll(" +", " "))
                    .contains(String.join(" ", cells).replaceAll(" +", " ").strip());
            assertCell(cells.get(frame.labels().size()), row, isUnreliable);
            assertThat(String.join("", cells.subList(frame.labels().size() + 1, cells.size())))
                    .isEqualTo(row.verdict + row.caveat);
            assertFields(fields, row, isUnreliable);
            if (!frame.isByRun()) {
                assertPoint(DataCharts.over(frame, "nodes", List.of(COST)).chart(), fields, row, isUnreliable);
            }
        }
        for (String format : List.of(csv, markdown, latex, html, text)) {
            frame.problems().forEach(problem -> assertThat(format).contains(problem));
            frame.notes().forEach(note -> assertThat(format).contains(note));
        }
        if (expected.stream().anyMatch(Expected::isBound)) {
            assertThat(List.of(markdown, latex, html, text)).allMatch(one -> one.contains("above: a lower bound"));
        }
    }

    private static void assertCell(String cell, Expected row, boolean isUnreliable) {
        assertThat(cell.equals("–")).isEqualTo(Double.isNaN(row.value));
        assertThat(cell.startsWith("above ")).isEqualTo(row.isBound);
        assertThat(cell.endsWith("*")).isEqualTo(isUnreliable);
        Matcher number = NUMBER.matcher(cell);
        if (number.find()) {
            // a wide interval leaves one or two digits of its mean
            double precision = cell.contains("±") || cell.contains(" to ") ? 0.5 : 0.001;
            assertThat(Double.parseDouble(number.group().replace(",", "")))
                    .isCloseTo(row.value, within(precision * row.value));
        }
    }

    private static void assertFields(Map<String, String> fields, Expected row, boolean isUnreliable) {
        String value = fields.getOrDefault("cost", "?");
        assertThat(fields.getOrDefault("verdict", "")).isEqualTo(row.verdict);
        assertThat(fields.getOrDefault("caveat", "")).isEqualTo(row.caveat);
        if (fields.containsKey("costMark")) {
            assertThat(fields.get("costMark")).isEqualTo(row.isBound ? "lowerBound" : isUnreliable ? "unreliable" : "");
        }
        if (Double.isNaN(row.value)) {
            assertThat(value).isEmpty();
        } else if (row.isBound && !fields.containsKey("costMark")) {
            assertThat(value).isEqualTo("Inf");
        } else {
            assertThat(Double.parseDouble(value)).isCloseTo(row.value, within(1e-9 * row.value));
        }
    }

    private static void assertPoint(Chart chart, Map<String, String> fields, Expected row, boolean isUnreliable) {
        double x = Double.parseDouble(fields.getOrDefault("nodes", ""));
        Map<Form, Point> points = new HashMap<>();
        chart.series()
                .forEach(series -> series.points().stream()
                        .filter(point -> point.x() == x && !Double.isNaN(point.y()))
                        .forEach(point -> points.put(series.form(), point)));
        assertThat(points.isEmpty()).isEqualTo(Double.isNaN(row.value));
        assertThat(points.containsKey(Form.LOWER_BOUNDS)).isEqualTo(row.isBound);
        assertThat(points.containsKey(Form.UNRELIABLE)).isEqualTo(isUnreliable);
        for (Point point : points.values()) {
            assertThat(point.y()).isEqualTo(number(fields, "cost"));
            assertThat(point.low()).isEqualTo(number(fields, "costLow95"));
            assertThat(point.high()).isEqualTo(number(fields, "costHigh95"));
        }
    }

    private static @Nullable Double number(Map<String, String> fields, String name) {
        String field = fields.getOrDefault(name, "");
        return field.isEmpty() ? null : Double.valueOf(field);
    }

    private static Map<String, String> fields(String header, String line) {
        List<String> names = Splitter.on(',').splitToList(header);
        List<String> values = Splitter.on(',').splitToList(line);
        assertThat(values).hasSameSizeAs(names);
        Map<String, String> fields = new HashMap<>();
        IntStream.range(0, names.size()).forEach(i -> fields.put(names.get(i), values.get(i)));
        return fields;
    }

    private static List<List<String>> rows(String text, String row, String separator, int count) {
        List<List<String>> rows = Pattern.compile(row)
                .matcher(text)
                .results()
                .limit(count)
                .map(match -> Splitter.on(separator).splitToList(match.group(1).replace("\\*", "*")))
                .toList();
        assertThat(rows).hasSize(count);
        return rows;
    }

    private static String written(Frame frame, Path file) throws IOException {
        FrameFiles.write(frame, file, false);
        return Files.readString(file);
    }

    private static Frame labelled(String... labels) {
        List<@Nullable Record> values = Collections.singletonList(Measured.of(1));
        return Frame.of(
                List.of("name", "seed"),
                List.of(COST),
                Lists.transform(List.of(labels), label -> new Frame.Row(List.of(label, "1"), values, "")));
    }

    @Test
    void labelsStayText(@TempDir Path directory) throws IOException {
        Frame frame = labelled(SIGNS, "=1+1", "[a] --b", "<i>é\n中");

        assertThat(written(frame, directory.resolve("t.tex")))
                .contains(
                        "\\_ \\% \\& $\\backslash$ $<$ = \\# \\$ \\^{} \\~{} \\{ \\} $\\mu$ $\\pm$ $|$ & 1",
                        "\n{}[a] -{}-b & 1", "$<$i$>$\\'{e} [U+4E2D] & 1")
                .matches("[ -~\n]+");
        assertThat(written(frame, directory.resolve("t.csv"))).contains("\n" + SIGNS + ",1", "\n'=1+1,1");
        assertThat(written(frame, directory.resolve("t.md")))
                .contains("| \\_ % \\& \\\\ \\< = \\# \\$ ^ \\~ { } µ ± \\| |");
        assertThat(written(frame, directory.resolve("t.html"))).doesNotContain("<i>é");
    }

    @Test
    void headingsTakeAsFewRowsAsAColumnAllows(@TempDir Path directory) throws IOException {
        List<Metric> metrics = Lists.transform(
                List.of("timeToTheFirstDelivery", "timeToTheLastDelivery", "copiesOfEachRumor"),
                name -> Metric.number(name, ""));
        List<@Nullable Record> values = Collections.<@Nullable Record>nCopies(3, Measured.of(1));
        Frame frame = Frame.of(List.of("seed"), metrics, List.of(new Frame.Row(List.of("1"), values, "")));

        assertThat(written(frame, directory.resolve("t.tex")))
                .contains("\\hline\n & time to the ", "\nseed & ")
                .hasLineCount(8);
    }

    @Test
    void aProblemOfNoRowIsTheVerdictOfAllInCsv(@TempDir Path directory) throws IOException {
        Frame rows = labelled("a", "b");
        Frame frame =
                new Frame("", rows.labels(), rows.metrics(), rows.rows(), List.of("slow"), List.of("n"), List.of());

        assertThat(written(frame, directory.resolve("t.csv")))
                .isEqualTo(
                        "name,seed,cost,verdict,notes\na,1,1,whole study: slow,slow | n\nb,1,1,whole study: slow,\n");
    }

    @Test
    void aFailedWriteLeavesTheOldFileAndNoOther(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("t.csv");
        String old = written(labelled("a"), file);
        Frame broken = Frame.of(List.of("seed"), List.of(COST), List.of(new Frame.Row(List.of("1"), List.of(), "")));

        assertThatThrownBy(() -> written(broken, file)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> written(labelled("a"), directory.resolve("t.xlsx")))
                .hasMessageContaining("must end in .csv or .tex");
        assertThat(file).hasContent(old);
        assertThat(directory.toFile().list()).containsExactly("t.csv");
    }
}
