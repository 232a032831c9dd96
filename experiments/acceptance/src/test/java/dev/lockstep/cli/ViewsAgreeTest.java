package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.html.HtmlEscapers;
import com.google.common.io.Resources;
import com.google.common.primitives.Doubles;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.serve.LabServer;
import dev.lockstep.store.CommandForm;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;

/** Runs each study with passing, failing and absent values, and finds the tables of its JSON in every other view, also in {@code serve}. */
@Tag("ci")
class ViewsAgreeTest {

    private static final String SCENARIO = """
            {name: faulty, protocol: faulty, nodes: 3, clients: 1, duration: 4s, options: {bug: NONE, at: 1},
             network: {topology: {mesh: {delay: 10ms}}}, workload: {openLoop: {rate: 20, start: 0s}}}
            """;

    /** The name of a case has the special characters of each format. */
    private static final String NAME = "a|b<i>&_%*";

    private static final String SUITE = """
            cases:
              - {name: "%s", category: c, scenario: SCENARIO, target: [latency.p99<1ms], acceptable: [], critical: [latency.p99<1s]}
              - {name: broken, category: c, scenario: BROKEN, target: [], acceptable: [], critical: [latency.p99<1s]}
            """.formatted(NAME);

    private static final String BUGS = " --set options.bug=NONE,REPLICA,UNDECIDED";

    /** The tables that only charts show. */
    private static final Set<String> UNLISTED = Set.of("curves", "bySize", "byFault", "staleness");

    private static final Pattern NUMBER = Pattern.compile(
            "(above |below )?([-+]?[\\d,]+(?:\\.\\d+)?(?:e-?\\d+)?)(?: ± ([\\d,.e-]+)| \\((\\S+) to (\\S+)\\))?(\\*)?");

    @TempDir
    private Path folder;

    @BeforeEach
    void writeInputs() throws IOException {
        Files.writeString(folder.resolve("s.yaml"), SCENARIO);
        String line = SCENARIO.replace('\n', ' ').replace("name: faulty, ", "");
        Files.writeString(
                folder.resolve("suite.yaml"),
                SUITE.replace("SCENARIO", line).replace("BROKEN", line.replace("NONE", "REPLICA")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "saturate DIR/s.yaml --seeds 1..2 --precision 20% --most 80" + BUGS + "; FAILED; FAILED undecided",
                "saturate DIR/s.yaml --seeds 1..2 --precision 20% --set costs.receiveMessage=10ms; PASSED; ''",
                "diagnose DIR/s.yaml --seeds 1..3 --measure latency.mean; PASSED; ''",
                "tune DIR/s.yaml --seeds 1..2 --samples 0 --minimize latency.p50 --over network.topology.mesh.delay=1ms,10ms --measure latency.mean; PASSED; ''",
                "sweep DIR/s.yaml --seeds 1..3" + BUGS + "; FAILED; FAILED undecided",
                "sweep DIR/s.yaml --seeds 1..2 --set network.loss=0,100%; UNDECIDED; undecided",
                "run DIR/s.yaml --seeds 1..3; PASSED; ''",
                "compare DIR/s.yaml --seeds 1..3 --arm network.topology.mesh.delay=20ms --arm options.bug=REPLICA; FAILED; FAILED",
                "bench --suite DIR/suite.yaml --seeds 1..2 --measure latency.mean; FAILED; FAILED",
                "compare gossip primary-backup --seeds 1..2 --sizes 2 --set nodes=3 --set clients=3 --set workload.openLoop.rate=20 --set costs.receiveMessage=1ms; FAILED; ''"
            })
    void aStudyHasTheSameNumbersAndMarksInEveryView(String command, String status, String marks) throws IOException {
        JsonNode json = assertViewsAgree(command, true);

        assertThat(json.get("status").stringValue(null)).isEqualTo(status);
        assertThat(json.get("tables").findValuesAsString("verdict").stream()
                        .filter(mark -> !mark.isEmpty())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(
                        Splitter.on(' ').omitEmptyStrings().split(marks));
    }

    @Test
    void soHasABaselineComparison() throws IOException {
        run("baseline save DIR/b.json DIR/s.yaml --seeds 3 --set nodes=3,4");
        JsonNode json = assertViewsAgree("baseline compare DIR/b.json --set network.topology.mesh.delay=20ms", true);

        assertThat(json.at("/tables/changes/rows/0/values/remark").stringValue(null))
                .isEqualTo("WORSE");
        assertThat(json.at("/tables/changes/rows/0/values/change/value").doubleValue(0))
                .isCloseTo(100, within(2.0));
        assertThat(assertViewsAgree("baseline compare DIR/b.json --set options.bug=REPLICA", true)
                        .at("/tables/changes/rows/0/verdict")
                        .stringValue(null))
                .isEqualTo("FAILED");
    }

    /** These measure the JVM, so the text of a second execution has other numbers. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "real DIR/s.yaml --set nodes=2,3 --warm-up 0s --duration 1500ms",
                "bench --growth --condition calm --links datagram --set nodes=2 --set duration=3s --set workload.openLoop.rate=20 --protocol echo"
            })
    void soHasAStudyOfRealCosts(String command) throws IOException {
        JsonNode json = assertViewsAgree(command, false);

        assertThat(json.get("tables").findValuesAsString("host").contains("simulation"))
                .isEqualTo(read("r.csv").contains("\nsimulation,"))
                .isEqualTo(command.startsWith("real"));
    }

    private JsonNode assertViewsAgree(String command, boolean repeats) throws IOException {
        boolean isRecorded = !command.contains("--growth");
        // a search must not start from the runs of its first execution
        String again = command + (command.startsWith("tune") ? " --history none" : "");
        JsonNode json = LockstepMapper.json()
                .readTree(run(command
                        + " --json --report DIR/r.md --report DIR/r.html --report DIR/r.csv --report DIR/r.tex"
                        + (isRecorded ? " --history DIR/history.duckdb" : "")));
        if (isRecorded) {
            assertServed(read("r.html"), json.get("status").stringValue(null));
        }
        List<String> text = repeats ? run(again + " --verbose").lines().toList() : List.of();
        List<Map<String, String>> markdown = markdownRows(read("r.md"));
        String html = read("r.html");

        assertThat(json.propertyNames()).contains("status", "verdicts", "checks", "notes", "tables");
        assertThat(json.get("tables").findValues("values")).isNotEmpty();
        json.get("verdicts")
                .forEach(verdict ->
                        assertThat(html).contains(HtmlEscapers.htmlEscaper().escape(verdict.stringValue(null))));
        assertThat(text).filteredOn(line -> line.startsWith("─")).allMatch(rule -> rule.length() <= 100);
        for (Map.Entry<String, JsonNode> table : json.get("tables").properties()) {
            if (!UNLISTED.contains(table.getKey())) {
                for (JsonNode row : table.getValue().get("rows")) {
                    for (String cell : assertRow(table.getValue(), row, markdown)) {
                        assertThat(html)
                                .contains(">" + HtmlEscapers.htmlEscaper().escape(cell) + "<");
                        // text wraps words, but never a number
                        for (String part : !repeats
                                ? List.<String>of()
                                : NUMBER.matcher(cell).matches()
                                        ? List.of(cell)
                                        : Splitter.on(' ').splitToList(cell)) {
                            assertThat(text)
                                    .as("%s of %s", part, table.getKey())
                                    .anyMatch(line -> line.contains(part));
                        }
                    }
                }
            }
        }
        assertFiles(json.get("tables"));
        return json;
    }

    /** The served page is the report, with the data of its charts, except for its links and the way in which its commands start. */
    private void assertServed(String report, String status) throws IOException {
        LabServer.Settings settings =
                new LabServer.Settings("127.0.0.1", 0, new HistoryFiles(folder.resolve("history.duckdb")), 1, null);
        try (LabServer server = new LabServer(settings, List.of(), Map.of(), _ -> {})) {
            JsonNode list = LockstepMapper.json().readTree(get(server, "/api/sessions?"));
            String session = list.at("/sessions/0/session").stringValue(null);
            String served = get(server, "/report?session=" + session + "&");

            assertThat(content(served))
                    .isEqualTo(content(report.lines()
                            .map(ViewsAgreeTest::withoutLocalPaths)
                            .collect(Collectors.joining("\n", "", "\n"))))
                    .doesNotContain(" -cp ");
            assertThat(list.get("verdicts").get(session).get("tone").stringValue(null))
                    .isEqualTo(status.equals("PASSED") ? "GOOD" : status.equals("FAILED") ? "BAD" : "WARNING");
        }
    }

    private static String withoutLocalPaths(String line) {
        String start = HtmlEscapers.htmlEscaper().escape(CommandForm.current().command(List.of()));
        return line.replace(start + " ", "lockstep ");
    }

    private static String content(String html) {
        return html.substring(html.indexOf("<header>"));
    }

    private static String get(LabServer server, String path) throws IOException {
        URI address = URI.create("http://127.0.0.1:" + server.port() + path + "token=" + server.token());
        return Resources.toString(address.toURL(), StandardCharsets.UTF_8);
    }

    /** Asserts that Markdown has each value and mark of a row under its labels, and returns those cells. */
    private static List<String> assertRow(JsonNode table, JsonNode row, List<Map<String, String>> markdown) {
        List<Map<String, String>> candidates = markdown.stream()
                .filter(shown -> row.get("labels").properties().stream()
                        .allMatch(label -> label.getValue()
                                .stringValue(null)
                                .equals(shown.get(label.getKey().replace("offered", "offered (op/s)")))))
                .toList();
        List<String> cells = new ArrayList<>();
        for (JsonNode column : table.get("columns")) {
            JsonNode value = row.get("values").path(column.get("name").stringValue(null));
            cells.add(find(candidates, column.get("title").stringValue(null), cell -> shows(cell, value), row));
        }
        for (String mark : List.of("verdict", "caveat")) {
            if (!row.get(mark).stringValue(null).isEmpty()) {
                cells.add(find(candidates, mark, row.get(mark).stringValue(null)::equals, row));
            }
        }
        return cells;
    }

    private static String find(
            List<Map<String, String>> rows, String header, Predicate<String> matches, JsonNode wanted) {
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(row.get(header)))
                .filter(matches)
                .findFirst()
                .orElseThrow(() -> new AssertionError(header + " of " + wanted + " is not in " + rows));
    }

    /** Returns whether a cell is a value of the JSON, rounded to the digits that it has, with the same interval and mark. */
    private static boolean shows(String cell, JsonNode value) {
        if (value.has("remark")) {
            String suffix = " (" + value.get("remark").stringValue(null) + ")";
            return cell.endsWith(suffix) && shows(cell.replace(suffix, ""), withoutRemark(value));
        }
        Matcher number = NUMBER.matcher(cell);
        if (!value.isObject() || !number.matches()) {
            return cell.equals(value.isMissingNode() ? "–" : value.asString("").strip());
        }
        String mark = number.group(6) != null
                ? "unreliable"
                : number.group(1) == null ? "" : number.group(1).equals("above ") ? "lowerBound" : "upperBound";
        double mean = value.get("value").doubleValue(0);
        return mark.equals(value.path("mark").asString(""))
                && isRounded(number.group(2), mean)
                && isRounded(number.group(3), value.path("high95").doubleValue(0) - mean)
                && isRounded(number.group(4), value.path("low95").doubleValue(0))
                && isRounded(number.group(5), value.path("high95").doubleValue(0));
    }

    private static JsonNode withoutRemark(JsonNode value) {
        return value.isObject() ? ((ObjectNode) value.deepCopy()).without("remark") : value;
    }

    private static boolean isRounded(@Nullable String text, double exact) {
        if (text == null) {
            return true;
        }
        BigDecimal shown = new BigDecimal(text.replace(",", ""));
        double lastDigit = (shown.scale() == 0 && shown.signum() != 0 ? shown.stripTrailingZeros() : shown)
                .ulp()
                .doubleValue();
        return Math.abs(shown.doubleValue() - exact) <= 0.5001 * lastDigit;
    }

    /** LaTeX has the rows of the CSV. Both have the marks of the JSON, and its values wherever they have its labels and columns. */
    private void assertFiles(JsonNode tables) throws IOException {
        List<Map<String, String>> csv = new CsvMapper()
                .readerForMapOf(String.class)
                .with(CsvSchema.emptySchema().withHeader())
                .<Map<String, String>>readValues(read("r.csv"))
                .readAll();
        String latex = read("r.tex");
        for (Map<String, String> line : csv) {
            assertThat(latex).contains(line.getOrDefault("verdict", "").replaceFirst("^whole study.*", ""));
        }
        for (JsonNode table : tables) {
            for (JsonNode row : table.get("rows")) {
                csv.stream()
                        .filter(line -> hasLabels(line, row.get("labels")))
                        .forEach(line -> assertLine(line, table, row, latex));
            }
        }
    }

    private static boolean hasLabels(Map<String, String> line, JsonNode labels) {
        return labels.properties().stream()
                .allMatch(label -> label.getValue()
                        .stringValue(null)
                        .equals(line.get(label.getKey().equals("case") ? "arm" : label.getKey())));
    }

    private static void assertLine(Map<String, String> line, JsonNode table, JsonNode row, String latex) {
        if (!row.get("verdict").stringValue(null).isEmpty()) {
            assertThat(line).containsEntry("verdict", row.get("verdict").stringValue(null));
        }
        for (JsonNode column : table.get("columns")) {
            String name = column.get("name").stringValue(null);
            JsonNode value = row.get("values").path(name);
            if (line.containsKey(name + "Mark")) {
                assertThat(Doubles.tryParse(line.getOrDefault(name, "")))
                        .as(name)
                        .isEqualTo(
                                value.has("value") ? (Double) value.get("value").doubleValue(0) : null);
                assertThat(line).containsEntry(name + "Mark", value.path("mark").asString(""));
                assertThat(Splitter.onPattern("\n| & | \\\\\\\\")
                                .splitToList(latex.replace("$\\pm$", "±").replace("--", "–")))
                        .anyMatch(cell -> shows(cell, withoutRemark(value)));
            }
        }
    }

    /** Returns the rows of all tables except those of charts, each by the headers of its own. */
    private static List<Map<String, String>> markdownRows(String markdown) {
        List<Map<String, String>> rows = new ArrayList<>();
        List<String> headers = List.of();
        for (String line :
                markdown.replaceAll("(?m)^### .*\n\n(\\|.*\n)+", "").lines().toList()) {
            List<String> cells = Splitter.onPattern("(?<!\\\\)\\|")
                    .trimResults()
                    .splitToStream(line)
                    .map(cell -> cell.replaceAll("^\\*\\*|\\*\\*$", "").replaceAll("\\\\(.)", "$1"))
                    .toList();
            if (!line.startsWith("|") || headers.isEmpty()) {
                headers = line.startsWith("|") ? cells : List.of();
            } else {
                Map<String, String> row = new HashMap<>();
                Streams.forEachPair(headers.stream(), cells.stream(), row::put);
                rows.add(row);
            }
        }
        return rows;
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    private String run(String command) throws IOException {
        CapturedOutput out = new CapturedOutput();
        CapturedOutput err = new CapturedOutput();
        // capsules go there too
        String all =
                command + (command.contains("--growth") ? "" : " --out " + Files.createTempDirectory(folder, "out"));
        int exitCode = Lockstep.execute(
                all.replace("DIR", folder.toString()).split(" "),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        assertThat(exitCode).as(err.toString(StandardCharsets.UTF_8)).isIn(0, 1, 4);
        return out.toString(StandardCharsets.UTF_8);
    }
}
