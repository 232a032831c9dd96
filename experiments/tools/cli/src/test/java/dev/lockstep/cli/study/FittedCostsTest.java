package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.CapacityResult;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.host.CostModel;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Signal;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Topology;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.MeasuredSizes;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.sweep.Estimate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("ci")
class FittedCostsTest {

    private static final FittedCosts.Alternative BEST = fit("best", 10);
    private static final FittedCosts.Alternative SLOW = fit("slow", 20);
    private static final String CLOSED = "workload={closedLoop: {start: 0s}}";

    @TempDir
    private Path directory;

    private String costs;
    private Path file;

    private static FittedCosts.Alternative fit(String label, int scale) {
        return new FittedCosts.Alternative(
                label,
                LockstepMapper.yaml().readOver(CostModel.FREE, "receiveMessage: " + scale + "ms"),
                new Disk(DurationDistribution.constant(Duration.ofMillis(scale)), scale),
                Topology.mesh(Duration.ofNanos(1_000L * scale)));
    }

    @BeforeEach
    void writeFiles() throws IOException {
        writeCosts(SLOW, fit("fast", 2));
        file = Files.writeString(
                directory.resolve("server.yaml"),
                "{protocol: echo, nodes: 1, clients: 2, duration: 5s, costs: fit.yaml,"
                        + " workload: {openLoop: {rate: 40, start: 0s}}}");
    }

    private void writeCosts(FittedCosts.Alternative... others) throws IOException {
        FittedCosts fit = new FittedCosts(
                "echo",
                RuntimeRevision.LATEST,
                BEST.costs(),
                BEST.disk(),
                BEST.topology(),
                null,
                List.of(others),
                1.3,
                2.5,
                "many writers",
                null,
                new MeasuredSizes(0, 1_000));
        costs = Files.writeString(
                        directory.resolve("fit.yaml"),
                        LockstepMapper.yaml().write(FormatHeader.COSTS.prependTo(fit, "1")))
                .toString();
    }

    /** Returns a scenario as a file has it, and with all fields written out. */
    private static List<ScenarioTree> forms(String yaml) {
        return List.of(ScenarioTree.parse(yaml), ScenarioTree.of(Scenario.fromYaml(yaml)));
    }

    @Test
    void theNameSuppliesDiskAndDelayInEveryNotation() {
        Scenario expected = Scenario.builder("echo")
                .costs(BEST.costs())
                .disk(BEST.disk())
                .network(NetworkConfig.defaults().withTopology(BEST.topology()))
                .build();
        List<Scenario> all =
                new ArrayList<>(List.of(Scenario.builder("echo").costs(costs).build()));
        for (ScenarioTree tree : forms("protocol: echo")) {
            all.add(tree.with(List.of("costs=" + costs)).bind());
            all.add(tree.with(List.of("costs=" + costs, "disk=" + costs)).bind());
        }
        assertThat(all).allSatisfy(scenario -> {
            assertThat(scenario.toYaml()).isEqualTo(expected.toYaml());
            assertThat(scenario.notes()).isEmpty();
            assertThat(FittedCosts.alternativesOf(scenario).get("slow").disk()).isEqualTo(SLOW.disk());
        });
    }

    @Test
    void ownValuesWinInEveryFitEvenIfTheyEqualTheDefaultOrTheBestFit() {
        for (ScenarioTree tree : forms("{protocol: echo, disk: {writeByteNanos: 1}, network: {loss: 0.1}}")) {
            Scenario scenario = tree.with(List.of("costs=" + costs, "costs.receiveMessage=10ms"))
                    .bind();
            Scenario slow =
                    FittedCosts.alternativesOf(ScenarioTree.of(scenario).bind()).get("slow");
            assertThat(slow.costs()).isEqualTo(BEST.costs());
            assertThat(slow.disk()).isEqualTo(new Disk(SLOW.disk().fsync(), 1));
            assertThat(slow.network())
                    .isEqualTo(NetworkConfig.defaults().withLoss(0.1).withTopology(SLOW.topology()));
            assertThat(scenario.notes())
                    .contains("the scenario overrides every fit in costs.receiveMessage, disk.writeByteNanos");
        }
    }

    @Test
    void roundTripsAndRegionsReplaceTheFittedDelay() {
        for (String change :
                List.of("rtt=80ms", "rtt=500us", "network.topology={regions: {names: [us-east-1, eu-west-1]}}")) {
            NetworkConfig expected = ScenarioTree.parse("preset: etcd-3.5")
                    .with(List.of(change))
                    .bind()
                    .network();
            for (ScenarioTree tree : forms("preset: etcd-3.5\ncosts: " + costs)) {
                Scenario scenario = tree.with(List.of(change)).bind();
                assertThat(scenario.network()).isEqualTo(expected);
                assertThat(scenario.costs()).isEqualTo(BEST.costs());
                assertThat(FittedCosts.alternativesOf(scenario).get("slow").network())
                        .isEqualTo(expected);
                assertThat(scenario.notes()).contains("the costs were fitted for echo, and may not apply to etcd-3.5");
                assertThat(scenario.notes().toString().contains("replaces the fitted delays"))
                        .isEqualTo(change.startsWith("rtt"));
            }
        }
    }

    @Test
    void aFileOfTheOtherKindReplacesTheFitAndSuppliesOnlyCosts() throws IOException {
        Path old = Files.writeString(directory.resolve("old.yaml"), "{costs: {apply: 7us}, disk: {fsync: 1s}}");
        for (ScenarioTree tree : forms("protocol: echo\ncosts: " + costs)) {
            Scenario scenario = tree.with(List.of("costs=" + old)).bind();
            assertThat(scenario).isEqualTo(Scenario.fromYaml("{protocol: echo, costs: {apply: 7us}}"));
            assertThat(FittedCosts.of(scenario)).isEmpty();
        }
    }

    @Test
    void anotherBandwidthThanTheFittedOneIsNoted() throws IOException {
        ScenarioTree tree = ScenarioTree.parse("protocol: echo\ncosts: " + costs);
        assertThat(tree.with(List.of("network.bandwidth.rate=10Mbps")).bind().notes())
                .singleElement()
                .asString()
                .contains("counts twice");

        Files.writeString(Path.of(costs), "\nbandwidth: {rate: 10Mbps}", StandardOpenOption.APPEND);
        String note = Scenario.fromFile(file).notes().get(0);
        assertThat(note).contains("10Mbps");
        String advice = "network.bandwidth=" + note.substring(note.indexOf('{'));
        assertThat(tree.with(List.of(advice)).bind().notes()).isEmpty();
    }

    @Test
    void resultsRepeatTheWarningsAndTheWorstError() throws IOException {
        Files.writeString(Path.of(costs), "\nwarnings: [POOR FIT]", StandardOpenOption.APPEND);

        assertThat(run(0, "run", file, "--summary")).contains("POOR FIT");
        assertThat(List.of(
                        run(0, "sweep", file, "--seeds=1", "--summary"),
                        run(0, "saturate", file, "--seeds=1", "--most=50", "--summary"),
                        experiment().run().toString(),
                        experiment().capacity(0.5, 50).toString()))
                .allSatisfy(text -> assertThat(text).contains("POOR FIT", "at worst 2.50"));
    }

    @Tag("full")
    @Test
    void theScorecardAndItsPageRepeatTheCaveats() throws IOException {
        Files.writeString(Path.of(costs), "\nwarnings: [POOR FIT]", StandardOpenOption.APPEND);
        Path out = directory.resolve("out");
        String summary = run(
                0,
                "compare",
                "raft",
                "gossip",
                "--seeds=1..2",
                "--sizes=2",
                "--set=nodes=3",
                "--set=clients=3",
                "--set=workload.openLoop.rate=10",
                "--set=costs=" + costs,
                "--set=costs.receiveMessage=1ms",
                "--out",
                out);
        assertThat(summary).containsSubsequence("POOR FIT", "fingerprint");
        assertThat(List.of(summary, Files.readString(out.resolve("scorecard.html"))))
                .allSatisfy(text -> assertThat(text)
                        .containsOnlyOnce("POOR FIT")
                        .contains(
                                "at worst 2.50",
                                "best fit only",
                                "percentiles are not fitted",
                                "may not apply to raft, gossip",
                                "overrides every fit in costs.receiveMessage"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft | protocol: raft | pbft",
                "pbft | protocol: raft | raft",
                "etcd-3.5 | preset: etcd-3.5 | pbft",
                "etcd-3.5 | protocol: raft | raft, pbft"
            })
    void theScorecardNamesTheColumnsThatWereNotFitted(String fitted, String system, String others) throws IOException {
        Files.writeString(Path.of(costs), Files.readString(Path.of(costs)).replace("echo", fitted));
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "pbft"))
                .environment(Scenario.fromYaml(system + "\nnodes: 4\ncosts: " + costs))
                .build();
        assertThat(plan.notes()).contains("the costs were fitted for " + fitted + ", and may not apply to " + others);
    }

    @Test
    void costsThatWereFittedInAnEarlierRevisionApplyWithANote() throws IOException {
        Path fit = Path.of(costs);
        Files.writeString(fit, Files.readString(fit).replaceFirst("runtimeRevision: \\d+", "runtimeRevision: 5"));

        Scenario scenario = Scenario.fromYaml("protocol: echo\ncosts: " + costs);

        assertThat(scenario.costs()).isEqualTo(BEST.costs());
        assertThat(scenario.notes())
                .anyMatch(note -> note.contains(
                        "fitted in runtime revision 5, and may not apply to revision " + RuntimeRevision.LATEST));
    }

    @Test
    void theLabelOfAFitCannotBeSet() {
        assertThat(run(2, "run", file, "--set=costs.fit=slow")).contains("only labels results");
    }

    @Test
    void aSweepOverFilesNamesTheErrorOfEach() throws IOException {
        Files.writeString(
                directory.resolve("other.yaml"),
                Files.readString(Path.of(costs)).replace("10ms", "5ms"));

        assertThat(run(0, "sweep", file, "--set=costs=fit.yaml,other.yaml", "--seeds=1", "--best-fit-only"))
                .contains("costs=fit.yaml: a factor", "costs=other.yaml: a factor");
    }

    @Test
    void aSignalIsMeasuredUnderEveryFit() {
        Metric median = Signal.of(Request.class, Request::millis).percentile("middle", 50);
        Map<String, Estimate> byFit =
                experiment().measure(median).run().cells().get(0).estimatesByFit(median);
        assertThat(byFit.get("slow").mean()).isGreaterThan(byFit.get("fast").mean());
    }

    @Test
    void predictRejectsAFittedFile() {
        assertThat(run(2, "predict", file)).contains("cannot predict real threads");
        assertThat(run(2, "predict", file, "--costs", costs)).contains("cannot predict real threads");
    }

    @Test
    void saturateAndJavaGiveTheSameRange() throws IOException {
        CapacityResult result = experiment().capacity().assertPassed().report(directory.resolve("page.md"));
        Map<String, Estimate> byFit = result.estimatesByFit();
        JsonNode range = json("saturate", file, "--seeds=1", "--json").at("/fits/ranges/0");
        assertThat(range.path("low").asDouble(0))
                .isEqualTo(byFit.get("slow").mean())
                .isCloseTo(50, withinPercentage(25));
        assertThat(range.path("high").asDouble(0))
                .isEqualTo(byFit.get("fast").mean())
                .isCloseTo(500, withinPercentage(25));
        assertThat(List.of(result.toString(), Files.readString(directory.resolve("page.md"))))
                .allSatisfy(text -> assertThat(text)
                        .contains("range over fits", "1.30", "measure many writers", "not fitted")
                        .doesNotContain("of CPU per message"));
    }

    @Test
    void aPageStatesTheWidestRangeBeforeItsCharts() throws IOException {
        Path page = directory.resolve("page.md");
        run(0, "sweep", file, "--set", CLOSED, "--set=clients=1,3", "--seeds=1", "--report", page);

        assertThat(Files.readString(page))
                .containsSubsequence(
                        "cover only the seeds",
                        "throughput (op/s) ranges from",
                        "at clients=3",
                        "by clients",
                        "## Fitted costs",
                        "range over fits");
    }

    @Test
    void aFitThatReachesTheLimitOfTheSearchLeavesTheRangeOpen() {
        assertThat(run(0, "saturate", file, "--seeds=1", "--most=200")).contains("2 more searches", " to above 200");
    }

    @Tag("full")
    @Test
    void theRangeCanBeSkippedAndAddedByResuming() throws IOException {
        Path out = directory.resolve("out");
        Object[] sweep = {
            "sweep", file, "--set", CLOSED, "--set=clients=2,3", "--seeds=1..2", "--json", "--resume", "--out", out
        };
        JsonNode alone = json(
                Stream.concat(Stream.of(sweep), Stream.of("--best-fit-only")).toArray());
        assertThat(alone.at("/fits/ranges")).isEmpty();
        JsonNode all = json(sweep);
        assertThat(all.get("fingerprint")).isEqualTo(alone.get("fingerprint"));
        assertThat(all.at("/fits/ranges/1/low").asDouble(0)).isCloseTo(50, withinPercentage(2));
        assertThat(all.at("/fits/ranges/1/high").asDouble(0)).isCloseTo(500, withinPercentage(2));

        Path rows = out.resolve("fits/runs.jsonl");
        Files.write(rows, Files.readAllLines(rows).subList(0, 3));
        Object[] asText =
                Stream.of(sweep).filter(argument -> !argument.equals("--json")).toArray();
        assertThat(run(0, asText)).contains("8 more runs", "after 3 runs");
        assertThat(json(sweep).get("fits")).isEqualTo(all.get("fits"));

        writeCosts(SLOW, fit("fast", 3));
        assertThat(run(2, sweep)).contains("costs.fit=fast", "recorded with another scenario");
    }

    @Tag("full")
    @Test
    void shardsOfABuiltInScenarioMerge() {
        for (int shard = 1; shard <= 2; shard++) {
            run(
                    0,
                    "sweep",
                    "echo",
                    "--set=costs=" + costs,
                    "--set=duration=2s",
                    "--seeds=1..2",
                    "--shard=" + shard + "/2",
                    "--out",
                    directory.resolve("s" + shard));
        }
        Path all = directory.resolve("all");
        assertThat(run(0, "merge", directory.resolve("s1"), directory.resolve("s2"), "--out", all))
                .contains("best fit only");
        assertThat(run(
                        0,
                        "sweep",
                        "echo",
                        "--set=costs=" + costs,
                        "--set=duration=2s",
                        "--seeds=1..2",
                        "--resume",
                        "--out",
                        all))
                .contains("range over fits");
    }

    @Tag("full")
    @Test
    void alternativesUseTheSeedsAtWhichACellStopped() {
        ExperimentResult result =
                experiment().seeds(1, 100).until("throughput +-20%").run().assertPassed();
        assertThat(result.cells().get(0).estimatesByFit(Metrics.LATENCY_P99).values())
                .extracting(Estimate::runs)
                .containsExactly(30L, 30L, 30L);
    }

    @Test
    void aCheckThatFailsOnlyWithAnAlternativeFailsTheStudy() {
        Experiment broken = experiment().vary("options.breakAfter", 1200);
        broken.bestFitOnly().capacity().assertPassed();
        assertThatThrownBy(broken.capacity()::assertPassed)
                .hasMessageContainingAll("A CHECK FAILED", "costs.fit=fast", "capsule");

        Experiment closed = broken.vary("workload", "{closedLoop: {start: 0s}}");
        closed.bestFitOnly().run().assertPassed();
        assertThatThrownBy(closed.run()::assertPassed).hasMessageContainingAll("costs.fit=fast", "capsule");
        assertThat(run(
                        1,
                        "sweep",
                        file,
                        "--set",
                        CLOSED,
                        "--set=options.breakAfter=1200",
                        "--seeds=1",
                        "--out",
                        directory.resolve("out")))
                .contains("A CHECK FAILED", "none: a check failed")
                .doesNotContain("all checks held");
    }

    @ParameterizedTest
    @CsvSource({"sweep, 2kB", "saturate, '{exponential: {mean: 2kB}}'"})
    void aValueSizeThatWasNotMeasuredHasNoRange(String command, String size) {
        assertThat(run(0, command, file, "--seeds=1", "--set=workload.openLoop.operations.valueSize=" + size))
                .contains("none: the benchmarks cover only a value size of 0 to 1000 B", "is a guess")
                .doesNotContain("ranges from");
    }

    @Test
    void thresholdsApplyToEveryFit() {
        assertThat(run(1, "sweep", file, "--set", CLOSED, "--seeds=1", "--threshold=throughput>80"))
                .contains("costs.fit=slow");
        assertThat(run(1, "saturate", file, "--seeds=1", "--threshold=steady.p50<18ms"))
                .contains("NO LOAD MEETS THE BOUNDS with an equally good fit");
    }

    private Experiment experiment() {
        return Experiment.of(Scenario.fromFile(file)).seeds(1, 1);
    }

    private static JsonNode json(Object... arguments) {
        return LockstepMapper.json()
                .readTree(run(0, arguments)
                        .lines()
                        .filter(line -> line.startsWith("{"))
                        .findFirst()
                        .orElseThrow());
    }

    private static String run(int exitCode, Object... arguments) {
        ByteArrayOutputStream bytes = new CapturedOutput();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Verbose.execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new), out, out);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text;
    }
}
