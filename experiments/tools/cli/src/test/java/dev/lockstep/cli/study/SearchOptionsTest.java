package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.DirectoryLock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;

/** Lists, arms, durations, metrics and directories in saturate, tune and diagnose, and in their Java methods. */
@Tag("ci")
class SearchOptionsTest {

    /** A server that completes at most 100 operations per second. */
    private static final String SERVER = """
            {name: server, protocol: queue, nodes: 1, clients: 2, options: {serviceTime: 10ms}, duration: 6s,
             network: {topology: {mesh: {delay: 5ms}}}, workload: {openLoop: {rate: 40, start: 0s}}}
            """;

    private static final String FAULTY = """
            {name: faulty, protocol: faulty, nodes: 3, clients: 1, duration: 4s, options: {bug: NONE, at: 1},
             network: {topology: {mesh: {delay: 10ms}}}, workload: {openLoop: {rate: 20, start: 0s}}}
            """;

    private static final String SATURATE = "saturate --precision 10% --most 400";
    private static final String TUNE = "tune --minimize latency.p99 --over network.topology.mesh.delay=1ms,20ms";
    private static final String DIAGNOSE = "diagnose";

    @TempDir
    private Path folder;

    private record Output(int exitCode, String out, String err) {
        JsonNode json() {
            return LockstepMapper.json().readTree(out);
        }
    }

    @Test
    void eachCellOfAGridHasTheCapacityAndMetricsOfItsOwnSearch() throws IOException {
        String grid = SATURATE + " --measure latency.mean --set options.serviceTime=10ms,20ms";
        JsonNode cells = run(SERVER, grid + " --json").json().get("cells");
        JsonNode alone =
                run(SERVER, SATURATE + " --json --set options.serviceTime=20ms").json();

        assertThat(cells.at("/0/passes").doubleValue(0)).isBetween(80.0, 120.0);
        assertThat(cells.at("/1/parameters/options.serviceTime").stringValue(null))
                .isEqualTo("20ms");
        assertThat(cells.at("/1/verdict").stringValue(null)).isEqualTo("FOUND");
        assertThat(cells.at("/1/curve")).isEqualTo(alone.get("curve"));
        assertThat(cells.at("/1/atCapacity/rate").doubleValue(0))
                .isBetween(
                        cells.at("/1/passes").doubleValue(0),
                        cells.at("/1/fails").doubleValue(0));
        assertThat(run(SERVER, grid + " --summary").out).containsPattern("at \\(op/s\\) +mean latency \\(ms\\)");
    }

    @Test
    void oneBrokenArmFailsTheGridAndLeavesTheOthersTheirRows() throws IOException {
        Output output = run(FAULTY, SATURATE + " --json --arm options.bug=NONE --arm options.bug=REPLICA", out());

        assertThat(output.exitCode).isOne();
        assertThat(output.json().get("cells").findValuesAsString("verdict")).endsWith("AT_LIMIT", "CHECK_FAILED");
        assertThat(table()).extracting(row -> row.get("capacityMark")).endsWith("lowerBound", "");
        assertThat(table().getLast()).containsEntry("capacity", "").containsEntry("operationsPerSecond", "");
    }

    @Test
    void oneCellWithoutAPassingLoadFailsTheGrid() throws IOException {
        Output output = run(SERVER, SATURATE + " --set options.serviceTime=10ms,90ms --threshold latency.p50<80ms");

        assertThat(output.exitCode).isOne();
        assertThat(output.out).contains("NO LOAD MEETS THE BOUNDS in 1 of 2 cells");
    }

    @Test
    void aSearchWithoutACapacitySaysThatItMeasuredNoMetric() throws IOException {
        assertThat(run(SERVER, "saturate --most 50 --precision 20% --measure latency.mean").out)
                .containsPattern("not measured +mean latency \\(ms\\): ");
    }

    @Test
    void aDiagnosisShowsAMetricForEachChange() throws IOException {
        JsonNode measured = run(SERVER, "diagnose --json --measure latency.mean", out())
                .json()
                .get("measured");
        Map<String, String> unchanged = table().get(0);
        Map<String, String> nearer = table().stream()
                .filter(row -> row.getOrDefault("change", "").endsWith("half the network delay"))
                .findFirst()
                .orElseThrow();

        assertThat(measured).hasSameSizeAs(table());
        assertThat(measured.at("/0/measures/latencyMeanMillis/mean").doubleValue(0))
                .isEqualTo(mean(unchanged));
        assertThat(mean(unchanged) - mean(nearer)).isCloseTo(5, withinPercentage(10));
        assertThat(nearer).containsEntry("effect", "helped");
    }

    @Test
    void aTuningShowsAMetricBeforeAndAfterOnTheHeldOutSeeds() throws IOException {
        JsonNode measured = run(SERVER, TUNE + " --json --measure latency.mean", out())
                .json()
                .get("measured");
        double before = measured.at("/before/latencyMeanMillis/mean").doubleValue(0);
        double after = measured.at("/after/latencyMeanMillis/mean").doubleValue(0);

        assertThat(measured.get("seeds").stringValue(null)).isEqualTo("3..4");
        assertThat(before - after).isCloseTo(8, withinPercentage(10));
        assertThat(table())
                .filteredOn(row -> "3..4".equals(row.get("seeds")))
                .extracting(row -> row.get("setting") + " " + mean(row))
                .containsExactly("unchanged " + before, "best " + after);
    }

    @ParameterizedTest
    @ValueSource(strings = {SATURATE, TUNE, DIAGNOSE})
    void aDurationAndAMetricShowInTheSummaryAndTheReport(String search) throws IOException {
        Path report = folder.resolve("report.md");
        Output output = run(SERVER, search + " --summary --duration 4s --measure latency.mean", "--report=" + report);

        // two short runs cannot rule out that a change helps
        boolean isOpen = search.equals(DIAGNOSE);
        assertThat(output.exitCode).as(output.out).isEqualTo(isOpen ? 4 : 0);
        assertThat(output.out.contains("no limit was identified")).isEqualTo(isOpen);
        assertThat(output.out).containsPattern(",\\s+4s,").containsPattern("\n +(offered|setting|change) .* mean ");
        assertThat(report).content().contains("mean latency (ms)");
    }

    @ParameterizedTest
    @ValueSource(strings = {SATURATE, TUNE, DIAGNOSE})
    void aBrokenSystemLeavesItsCapsuleAndItsVerdictInTheDirectory(String search) throws IOException {
        Output output = run(FAULTY, search + " --set options.bug=REPLICA", out());

        assertThat(output.exitCode).isOne();
        assertThat(output.out)
                .contains(folder.resolve("out/capsules/capsule-faulty").toString());
        assertThat(folder.resolve("out/capsules")).isNotEmptyDirectory();
        assertThat(table()).extracting(row -> row.get("verdict")).containsExactly("FAILED");
    }

    @ParameterizedTest
    @ValueSource(strings = {SATURATE, TUNE, DIAGNOSE})
    void mistakesAreRejectedBeforeTheFirstRun(String search) throws IOException {
        Path used = Files.createDirectory(folder.resolve("used"));
        Path table = Files.writeString(used.resolve("search.csv"), "earlier");
        try (DirectoryLock lock = DirectoryLock.acquire(folder.resolve("locked"))) {
            for (String mistake : List.of(
                    "--measure=latency.meen",
                    "--out=" + used,
                    "--out=" + table.resolve("below"),
                    "--out=" + lock.directory())) {
                Output output = run(SERVER, search, mistake);

                assertThat(output.exitCode).as(mistake).isEqualTo(2);
                assertThat(output.out).as(mistake).isEmpty();
            }
        }
        assertThat(table).hasContent("earlier");
    }

    @Test
    void javaSavesTheSameTablesAsTheCommands() throws IOException {
        Experiment experiment =
                Experiment.of(Scenario.fromYaml(SERVER)).seeds(1, 2).measure(Metrics.LATENCY_MEAN);
        experiment.saveTo(folder.resolve("java0")).capacity(0.1, 400);
        experiment.saveTo(folder.resolve("java1")).diagnose();
        experiment
                .saveTo(folder.resolve("java2"))
                .tuning()
                .over("network.topology.mesh.delay", List.of("1ms", "20ms"))
                .minimize(Metrics.LATENCY_P99);
        List<String> searches = List.of(SATURATE, DIAGNOSE, TUNE);

        for (int i = 0; i < searches.size(); i++) {
            run(SERVER, searches.get(i) + " --measure latency.mean", "--out=" + folder.resolve("command" + i));
            assertThat(folder.resolve("java" + i + "/search.csv"))
                    .hasSameTextualContentAs(folder.resolve("command" + i + "/search.csv"))
                    .content()
                    .contains("latencyMeanMillisMark");
        }
        assertThatThrownBy(experiment.saveTo(folder.resolve("java0"))::diagnose)
                .hasMessageStartingWith("saveTo=")
                .hasMessageContaining("search.csv");
    }

    private String out() {
        return "--out=" + folder.resolve("out");
    }

    private List<Map<String, String>> table() throws IOException {
        return new CsvMapper()
                .readerForMapOf(String.class)
                .with(CsvSchema.emptySchema().withHeader())
                .<Map<String, String>>readValues(Files.readString(folder.resolve("out/search.csv")))
                .readAll();
    }

    private static double mean(Map<String, String> row) {
        return Double.parseDouble(row.getOrDefault("latencyMeanMillis", "NaN"));
    }

    private Output run(String scenario, String line, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        arguments.add(
                1, Files.writeString(folder.resolve("scenario.yaml"), scenario).toString());
        Stream.concat(Stream.of("--seeds=1..2", "--history=none"), Stream.of(more))
                .forEach(arguments::add);
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                arguments.toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
