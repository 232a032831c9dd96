package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.cli.Verbose;
import dev.lockstep.comparison.Difference;
import dev.lockstep.fault.Faults;
import dev.lockstep.metric.Metrics;
import dev.lockstep.network.Networks;
import dev.lockstep.protocol.Metric;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReadMode;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.EchoProtocol;
import dev.lockstep.scenario.FaultyProtocol;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.sweep.Design;
import dev.lockstep.workload.Workloads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentTest {

    private static final String DELAY = "network.topology.mesh.delay";

    /** A third-party protocol in which an operation takes one round trip. */
    private static final Scenario ECHO = small("echo").build();

    private static final Experiment BASE = Experiment.of(ECHO).seeds(1, 3);

    @TempDir
    private Path directory;

    @Tag("ci")
    @Test
    void aSweepHasTheTextPageAndFilesOfTheCommand() throws IOException {
        ExperimentResult result = BASE.vary("nodes", 3, 5)
                .vary("network.loss", 0.0, 0.0001)
                .control("nodes", 3)
                .control("network.loss", 0)
                .measure(Metrics.LATENCY_P99, Metrics.THROUGHPUT)
                .saveTo(directory.resolve("java"))
                .run();

        assertSameAsCommand(
                result,
                "sweep",
                "--set nodes=3,5 --set network.loss=0,0.0001 --control nodes=3"
                        + " --control network.loss=0 --measure latency.p99 --measure throughput");
    }

    @Tag("ci")
    @Test
    void aConstrainedDesignWithAThresholdEqualsTheCommand() throws IOException {
        ExperimentResult result = BASE.varyBetween("nodes", 3, 9)
                .varyBetween(DELAY, Duration.ofMillis(1), "9ms")
                .design(Design.Kind.SOBOL, 4, 7)
                .constraint("nodes<8")
                .threshold("latency.p99<3ms")
                .saveTo(directory.resolve("java"))
                .run();

        assertSameAsCommand(
                result,
                "sweep",
                "--set nodes=3..9 --set " + DELAY + "=1ms..9ms --design sobol --cells 4"
                        + " --design-seed 7 --constraint nodes<8 --threshold latency.p99<3ms");
        assertThatThrownBy(result::assertPassed).hasMessageContainingAll("THRESHOLD WAS CROSSED", "latency.p99<3ms");
    }

    @Tag("ci")
    @Test
    void aCellThatStopsAtItsPrecisionPassesAndEqualsTheCommand() throws IOException {
        ExperimentResult result = BASE.seeds(1, 200)
                .until("latency.p50+-5%")
                .saveTo(directory.resolve("java"))
                .run();

        assertThat(result.assertPassed().sweep().runs()).isBetween(30, 99);
        assertSameAsCommand(result, "sweep", "--until latency.p50+-5%");
    }

    @Test
    void aConstraintSeesWhatAFunctionSets() {
        assertThat(BASE.vary("size", List.of(3, 5, 7), ScenarioBuilder::nodes)
                        .constraint("nodes<6")
                        .run()
                        .cells())
                .map(CellSelection::toString)
                .containsExactly("size=3", "size=5");
    }

    @Test
    void aThresholdThatOneArmCrossesFailsTheComparisonAndItsPage() {
        Experiment bounded = BASE.threshold("latency.p99<5ms over 1s");
        ExperimentResult result = bounded.compareWith(
                        "far", scenario -> scenario.network(Networks.mesh(Duration.ofMillis(4))))
                .run()
                .report(directory.resolve("arms.md"));

        bounded.run().assertPassed();
        assertThatThrownBy(result::assertPassed).hasMessageContainingAll("THRESHOLD WAS CROSSED", " far, seed");
        assertThat(directory.resolve("arms.md")).content().contains("A THRESHOLD WAS CROSSED");
    }

    @Test
    void aCrossedThresholdSavesTheScenarioOfItsWorstRun() throws IOException {
        String printed = BASE.vary(DELAY, "4ms", "9ms", "1ms")
                .threshold("latency.p99<5ms")
                .saveTo(directory)
                .run()
                .toString();

        Matcher repeat = Pattern.compile(
                        "at worst (\\S+), .*=9ms, seed (\\d)\\Rrepeat .* run \"?(.+?)\"? --seed \\2 --threshold \"latency.p99 < 5ms\"\\R")
                .matcher(printed);
        assertThat(repeat.find()).as(printed).isTrue();
        assertThat(lockstep(
                        List.of("run", repeat.group(3), "--seed", repeat.group(2), "--threshold", "latency.p99<5ms")))
                .contains("CROSSED: " + repeat.group(1));
    }

    @Test
    void aResumedExperimentKeepsItsSavedRunsAndChecksThemAgainstThresholds() throws IOException {
        Experiment saved = BASE.vary(DELAY, "4ms", "1ms").saveTo(directory).resume();
        String fingerprint = saved.run().sweep().fingerprint();
        Path rows = directory.resolve("runs.jsonl");
        List<String> all = Files.readAllLines(rows);
        Files.writeString(rows, String.join("\n", all.subList(0, 4)) + "\n");

        ExperimentResult resumed = saved.threshold("latency.p99<5ms").run();

        assertThat(resumed.sweep().fingerprint()).isEqualTo(fingerprint);
        assertThat(Files.readAllLines(rows)).isEqualTo(all);
        assertThatThrownBy(resumed::assertPassed).hasMessageContaining("=4ms");
        assertRejected(saved.vary("nodes", 4)::run, "requires the same sweep");
    }

    @Test
    void settingsThatCannotApplyAreRejected() {
        assertRejected(BASE.resume()::run, "resume requires saveTo");
        assertRejected(BASE.seeds(1, 10).until("latency.p50 +-5%")::run, "seeds(1, 1000)");
        assertRejected(BASE.threshold("latency.p100<1s")::run, "latency.p100");
        assertRejected(BASE.varyBetween("nodes", 3, 9)::run, "requires a design");
        assertRejected(() -> BASE.varyBetween("protocol", "raft", "pbft"), "must be a range");
        assertRejected(
                BASE.constraint("nodes<4").compareWith("five", scenario -> scenario.nodes(5))::run,
                "arm five: --constraint nodes<4 must accept at least one combination");
        assertRejected(BASE.saveTo(directory).resume()::capacity, "resume must not be combined with capacity");
        assertRejected(
                BASE.vary("workload", Workloads.openLoop(5), Workloads.closedLoop(1))::capacity, "Workloads.openLoop");
        assertRejected(() -> BASE.capacity(5, 100), "precision=5");
    }

    @Test
    void aMeanIsAbsentUnlessEverySeedHasAValue() {
        Scenario rare = ECHO.toBuilder()
                .workload(Workloads.openLoop(1).startingAt(Duration.ZERO).until(Duration.ofMillis(700)))
                .duration(Duration.ofSeconds(1))
                .build();
        CellSelection cell = Experiment.of(rare).seeds(1, 8).run().cells().get(0);

        long measured = cell.valuesBySeed(Metrics.LATENCY_P50).values().stream()
                .filter(OptionalDouble::isPresent)
                .count();

        assertThat(measured).isBetween(1L, 7L);
        assertThat(cell.findEstimate(Metrics.LATENCY_P50)).isEmpty();
        assertThatThrownBy(() -> cell.estimate(Metrics.LATENCY_P50))
                .isInstanceOf(NoSuchElementException.class)
                .hasMessageContaining("only " + measured + " of 8 runs");
    }

    @Tag("ci")
    @Test
    void aComparisonHasTheTextPageAndFilesOfTheCommand() throws IOException {
        ExperimentResult result = BASE.vary("nodes", 3, 5)
                .vary("clients", 1)
                .compareWith(DELAY + "=4ms", scenario -> scenario.network(Networks.mesh(Duration.ofMillis(4))))
                .saveTo(directory.resolve("java"))
                .run();

        assertSameAsCommand(result, "compare", "--set nodes=3,5 --set clients=1 --arm " + DELAY + "=4ms");
    }

    @Test
    void aFunctionAndAPathGiveTheSameRuns() {
        Experiment byPath = BASE.vary("nodes", List.of(3, 5)).vary("network.loss", 0, 0.1);
        Experiment byFunction =
                BASE.vary("replicas", List.of(3, 5), ScenarioBuilder::nodes).vary("network.loss", 0, 0.1);

        assertThat(byFunction.parallel(1).run().sweep().fingerprint())
                .isEqualTo(byPath.parallel(3).run().sweep().fingerprint());
    }

    @Test
    void aPathIsVariedWithinWhatAFunctionSets() {
        ExperimentResult result = BASE.vary("network.loss", 0, 0.1)
                .vary(
                        "delay",
                        List.of(Duration.ofMillis(1), Duration.ofMillis(5)),
                        (scenario, delay) -> scenario.network(Networks.mesh(delay)))
                .run();

        assertThat(result.where("delay", Duration.ofMillis(5))
                        .where("network.loss", 0.1)
                        .scenario()
                        .network())
                .isEqualTo(Networks.mesh(Duration.ofMillis(5)).withLoss(0.1));
        assertThat(result.where("delay", "5ms")
                        .where("network.loss", 0.0)
                        .estimate(Metrics.LATENCY_P50)
                        .mean())
                .isCloseTo(10, within(0.1));
        assertThat(result.cells())
                .map(CellSelection::toString)
                .startsWith("network.loss=0, delay=1ms", "network.loss=0, delay=5ms");
    }

    @Test
    void valuesCanBeEnumsRecordsAndLists() {
        var crash = Faults.at(Duration.ofSeconds(1)).node(1).crash();
        ExperimentResult result = Experiment.of(small("raft").build())
                .vary("options.reads.mode", ReadMode.LEASE)
                .vary(
                        "workload",
                        Workloads.openLoop(20),
                        Workloads.closedLoop(1).withThinkTime(Duration.ofMillis(50)))
                .vary("faults", List.of(), List.of(crash))
                .seeds(1, 1)
                .run();

        Scenario chosen = result.where("workload", Workloads.openLoop(20))
                .where("faults", List.of(crash))
                .scenario();
        assertThat(chosen.workload()).isEqualTo(Workloads.openLoop(20));
        assertThat(chosen.faults().faults()).containsExactly(crash);
        assertThat(((RaftOptions) chosen.options()).reads().mode()).isEqualTo(ReadMode.LEASE);
    }

    @Test
    void recordsAreNamedByTheFieldsInWhichTheyDiffer() {
        RaftOptions narrow = RaftOptions.DEFAULTS.withPipelineEntries(1);
        ExperimentResult result = Experiment.of(small("raft").build())
                .control("options", narrow)
                .vary("options", List.of(RaftOptions.DEFAULTS, narrow), ScenarioBuilder::options)
                .seeds(1, 2)
                .run();

        assertThat(result.comparison().first()).isEqualTo("options=replication.pipelineEntries=1");
        assertThat(result.where("options", narrow).scenario().options()).isEqualTo(narrow);
    }

    @Test
    void differencesFromAnArmAndFromAControlMatchTheAddedRoundTripTime() {
        Difference fromArm = BASE.vary("nodes", 3, 5)
                .compareWith("slow", scenario -> scenario.network(Networks.mesh(Duration.ofMillis(6))))
                .run()
                .arm("slow")
                .where("nodes", 5)
                .difference(Metrics.LATENCY_P50);
        Difference fromControl = BASE.vary(DELAY, Duration.ofMillis(6), Duration.ofMillis(1))
                .control(DELAY, Duration.ofMillis(1))
                .run()
                .where(DELAY, Duration.ofMillis(6))
                .difference(Metrics.LATENCY_P50);

        assertThat(fromArm.cell()).containsEntry("nodes", "5");
        assertThat(fromArm.difference().mean()).isCloseTo(10, within(0.1));
        assertThat(fromControl.difference().mean()).isCloseTo(10, within(0.1));
    }

    @Test
    void aMetricOfOneProtocolIsAbsentInTheArmOfAnother() {
        Metric elections = Metrics.of("raft", "elections");
        ExperimentResult result = BASE.compareWith(small("raft").build()).run();

        assertThat(result.arm("raft").estimate(elections).mean()).isPositive();
        assertThat(result.arm("echo").findEstimate(elections)).isEmpty();
        assertThatThrownBy(() -> result.arm("raft").difference(elections)).isInstanceOf(NoSuchElementException.class);
        assertThatIllegalStateException()
                .isThrownBy(() -> result.arm("echo").difference(Metrics.THROUGHPUT))
                .withMessageContaining("is the reference");
    }

    @Test
    void aMetricThatWasNotMeasuredIsAbsent() {
        Scenario idle = ECHO.toBuilder().clients(0).build();
        ExperimentResult result = Experiment.of(idle).seeds(1, 2).run();

        assertThat(Metrics.value(Runner.run(idle, 1), Metrics.LATENCY_P99)).isEmpty();
        assertThatThrownBy(() -> result.estimate(Metrics.LATENCY_P99))
                .isInstanceOf(NoSuchElementException.class)
                .hasMessage(
                        "latencyP99Millis was not measured in echo: it is absent when no request ended or became overdue");
    }

    @Test
    void aThirdPartyMetricIsReadFromARunAndFromACell() {
        Scenario scenario = small("faulty").build();
        Metric answer = Metrics.of("faulty", "answer");
        RunResult run = Runner.run(scenario, 1);

        assertThat(Metrics.value(run, answer)).hasValue(42);
        assertThat(Metrics.value(run, Metrics.LATENCY_P99))
                .hasValue(run.wholeRunLatency().p99Millis());
        assertThat(Experiment.of(scenario)
                        .seeds(1, 2)
                        .measure(answer)
                        .run()
                        .estimate(answer)
                        .mean())
                .isEqualTo(42);
    }

    @Tag("ci")
    @Test
    void aFailedCheckShowsEverywhereAndItsCapsuleReplays() throws IOException {
        ExperimentResult result = BASE.vary(
                        "breakAfter",
                        List.of(0, 5),
                        (scenario, answers) -> scenario.options(new EchoProtocol.Options(answers, 0)))
                .control("breakAfter", 5)
                .saveTo(directory)
                .run();
        Path capsule = directory.resolve("capsules/capsule-echo-cell-1-seed-1.json");

        assertThat(result.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(result.toString())
                .containsSubsequence(
                        "A CHECK FAILED",
                        "capsule  " + capsule,
                        "\nreplay   ",
                        "violations",
                        "\nchecks ",
                        "A CHECK FAILED");
        assertThat(String.join(System.lineSeparator(), Summary.linesOf(result::printSummary)))
                .contains("\nreplay   ")
                .doesNotContain("\nchecks ");
        assertThatThrownBy(result::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("A CHECK FAILED")
                .hasMessageContainingAll("\nbreakAfter=5, seed 1", "answer number 5", "replay " + capsule);
        assertThatThrownBy(() -> result.where("breakAfter", 5).findEstimate(Metrics.THROUGHPUT))
                .hasMessageContaining("A CHECK FAILED");
        assertThatThrownBy(() -> result.where("breakAfter", 0).difference(Metrics.THROUGHPUT))
                .hasMessageContaining("A CHECK FAILED");
        assertThat(result.where("breakAfter", 0).estimate(Metrics.THROUGHPUT).runs())
                .isEqualTo(3);
        result.report(directory.resolve("failed.html"));
        assertThat(Files.readString(directory.resolve("failed.html"))).contains("A CHECK FAILED");
        assertThat(lockstep(List.of("replay", capsule.toString()))).contains("reproduced:");
    }

    @Test
    void anUndecidedCheckDoesNotPass() {
        ExperimentResult result = Experiment.of(small("faulty")
                        .options(new FaultyProtocol.Options(FaultyProtocol.Bug.UNDECIDED, 1, false))
                        .build())
                .seeds(1, 1)
                .run();

        assertThat(result.status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThatThrownBy(result::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("UNDECIDED");
        assertThat(BASE.run().assertPassed().status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void anInvalidGridIsRejectedBeforeAnythingIsSaved() {
        Experiment saved = BASE.saveTo(directory.resolve("out"));

        assertRejected(() -> saved.vary("network.los", 0, 0.1).run(), "did you mean loss");
        assertRejected(() -> saved.vary("network.loss", 0, 2).run(), "loss=2");
        assertRejected(
                () -> saved.vary("size", List.of(3, 0), ScenarioBuilder::nodes).run(), "(with size=0)");
        assertRejected(
                () -> saved.vary("size", List.of(3, 5), (scenario, size) -> scenario)
                        .run(),
                "same scenario");
        assertRejected(
                () -> saved.vary(
                                "window",
                                List.of(1, 2),
                                (scenario, window) ->
                                        scenario.options(RaftOptions.class, raft -> raft.withPipelineEntries(window)))
                        .run(),
                "type=RaftOptions must be Options for protocol=echo");
        assertRejected(() -> saved.vary("nodes"), "one or more distinct");
        assertRejected(() -> saved.vary("nodes", 3, 3.0), "one or more distinct");
        assertRejected(() -> saved.vary("nodes", 3).vary("nodes", 5), "only once");
        assertRejected(() -> saved.seeds(5, 1), "first=5");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aMeaninglessComparisonIsRejected() {
        Experiment sizes = BASE.vary("nodes", 3, 5);

        assertRejected(
                () -> sizes.compareWith("seven", scenario -> scenario.nodes(7)).run(),
                "arm=seven must differ from echo");
        assertRejected(() -> sizes.compareWith(ECHO), "arm=echo");
        assertRejected(() -> sizes.control("nodes", 4).run(), "nodes=3 or nodes=5");
        assertRejected(() -> sizes.control("nodes", 3).seeds(1, 1).run(), "at least two seeds");
        assertRejected(
                () -> sizes.control("nodes", 3)
                        .compareWith(small("raft").build())
                        .run(),
                "must not be combined");
    }

    @Test
    void unknownMetricsAndCellsAreRejected() {
        ExperimentResult result = BASE.vary("nodes", 3, 5).run();

        assertRejected(() -> Metrics.of("raft", "electons"), "did you mean elections");
        assertRejected(() -> Metrics.of("raf", "elections"), "raft");
        assertRejected(() -> BASE.measure(Metrics.of("raft", "elections")).run(), "elections is unknown");
        assertRejected(() -> result.where("node", 3), "must be one of [nodes]");
        assertRejected(() -> result.where("nodes", 4), "nodes=4 must be one of [3, 5]");
        assertThatIllegalStateException()
                .isThrownBy(() -> result.estimate(Metrics.THROUGHPUT))
                .withMessageContaining("nodes=3|5");
        assertThatIllegalStateException()
                .isThrownBy(result::comparison)
                .withMessageContaining("compareWith or control");
    }

    @Test
    void aSavedSweepIsNotOverwritten() {
        Experiment saved = BASE.saveTo(directory);
        saved.run();

        assertRejected(saved::run, directory.toString());
    }

    private static ScenarioBuilder small(String protocol) {
        return Scenario.builder(protocol)
                .name(protocol)
                .nodes(3)
                .clients(2)
                .network(Networks.mesh(Duration.ofMillis(1)))
                .workload(Workloads.openLoop(20))
                .duration(Duration.ofSeconds(3));
    }

    private static void assertRejected(ThrowingCallable call, String message) {
        assertThatIllegalArgumentException().isThrownBy(call).withMessageContaining(message);
    }

    private void assertSameAsCommand(ExperimentResult result, String command, String options) throws IOException {
        Path scenario = Files.writeString(directory.resolve("echo.yaml"), ECHO.toYaml());
        Path page = directory.resolve("cli.md");
        List<String> arguments = new ArrayList<>(List.of(
                command,
                scenario.toString(),
                "--seeds",
                result.sweep().plan().seeds().text()));
        arguments.addAll(List.of(options.split(" ")));
        arguments.addAll(List.of("--out", directory.resolve("cli").toString(), "--report", page.toString()));
        String printed = lockstep(arguments);
        result.report(directory.resolve("java.md"));

        assertThat(stableLines(result.toString()))
                .contains("fingerprint  " + result.sweep().fingerprint())
                .isEqualTo(stableLines(printed));
        assertThat(findings(directory.resolve("java.md")))
                .contains("latencyP99Millis")
                .isEqualTo(findings(page));
        assertThat(directory.resolve("java/cells.csv")).hasSameTextualContentAs(directory.resolve("cli/cells.csv"));
        assertThat(directory.resolve("java/runs.csv")).hasSameTextualContentAs(directory.resolve("cli/runs.csv"));
    }

    static List<String> stableLines(String text) {
        return text.lines()
                .filter(line -> !line.contains("wall-clock") && !line.matches("(report|repeat) .*"))
                .toList();
    }

    static String findings(Path page) throws IOException {
        String text = Files.readString(page);
        return text.substring(0, text.indexOf("Run it again")).replaceAll("(?m)^repeat .*", "");
    }

    static String lockstep(List<String> arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Verbose.execute(arguments.toArray(String[]::new), out, out);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
