package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.experiment.Experiment;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.shrink.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which a single run may skip a part of what its checks and thresholds are asked about. */
@Tag("slow")
@Tag("canary")
class RunShortcutsTest {
    /** Its defects begin after 70 s. */
    private static final String LATE = "{protocol: canary, nodes: 2, clients: 1, options: {lateMillis: 70000}}";

    private static final String TRACE =
            "{trace: {csv: \"at_s,kind,key\\n0,put,a\\n1,get,a\\n160,put,a\\n161,get,a\\n\"}}";

    /** Replicas of 2 MB, so far below their limit that they are rarely inspected. */
    private static final String RETAINING = """
            {protocol: retaining, nodes: 1, clients: 1, duration: 7s, options: {ballast: 520000}, memory: {limit: 20MB},
             workload: {openLoop: {arrivals: CONSTANT, rate: 4, operations: {readShare: 0}}}}
            """;

    @TempDir
    Path directory;

    private Subject subject(String yaml, String bound, String... assignments) throws IOException {
        Scenario scenario = ScenarioTree.parse(yaml).with(List.of(assignments)).bind();
        return new Subject(scenario, bound, Files.createTempDirectory(directory, "cell"));
    }

    private static void assertFails(Report report, String reason) {
        assertThat(report.failed()).as(report.text()).isTrue();
        assertThat(report.text()).contains(reason);
    }

    private static void assertPasses(Report report) {
        assertThat(report.failed() || !report.hasVerdict()).as(report.text()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TRACE,
                "{script: [{at: 1s, client: 0, kind: PUT, key: a, value: x}, {at: 80s, client: 0, kind: GET, key: a}]}",
                "{openLoop: {rate: 2, stop: 90s}}",
                "{openLoop: {rate: {spike: {base: 1, peak: 9, at: 80s, lasts: 2s}}}}",
                "{phases: [{openLoop: {rate: 1, stop: 30s}}, {openLoop: {rate: 2, start: 30s, stop: 90s}}]}",
                "{phases: [{openLoop: {rate: 1, stop: 30s}}, {openLoop: {rate: 2, start: 80s}}]}"
            })
    void theDefaultDurationHidesNoPartOfAWorkload(String workload) throws IOException {
        Subject correct = subject(LATE, Subject.NO_BOUND, "workload=" + workload);

        assertPasses(JavaCalls.runner(correct));
        assertFails(JavaCalls.runner(correct.with("options.defect=WRONG_LATE")), "linearizability");
    }

    @Test
    void eachCellOfAStoredSweepReplaysTheWholeTraceAtItsSpeed() throws IOException {
        Path file = Files.writeString(
                directory.resolve("trace.yaml"), "{protocol: canary, nodes: 2, clients: 1, workload: " + TRACE + "}");
        for (String shard : List.of("1", "2")) {
            assertPasses(Commands.lockstep(
                    "sweep",
                    file.toString(),
                    "--set=workload.trace.speed=0.5,2",
                    "--seeds=1",
                    "--threshold=operationsSucceeded=4",
                    "--shard=" + shard + "/2",
                    "--out=" + directory.resolve(shard)));
        }

        assertPasses(Commands.lockstep(
                "merge",
                directory.resolve("1").toString(),
                directory.resolve("2").toString(),
                "--out=" + directory.resolve("all")));
    }

    @Test
    void eachCellOfAnExperimentReplaysTheWholeTraceAtItsSpeed() throws IOException {
        Path out = directory.resolve("out");
        Experiment experiment = Experiment.of(
                        subject(LATE, "", "workload=" + TRACE).scenario())
                .vary("workload.trace.speed", 0.5, 2)
                .seeds(1, 1)
                .threshold("operationsSucceeded=4")
                .saveTo(out);

        experiment.run().assertPassed();
        experiment.resume().run().assertPassed();
        assertPasses(Commands.lockstep("compare", "--stored", out.toString(), out.toString()));
    }

    @Test
    void aPinnedScenarioKeepsADurationThatCutsItsWorkloadShort() throws IOException {
        Scenario cut =
                subject(LATE, "", "workload.openLoop.stop=90s", "duration=1m").scenario();

        assertThat(Scenario.fromYaml(ScenarioText.of(cut)).duration()).isEqualTo(cut.duration());
    }

    static Stream<Named<Function<Subject, Report>>> memoryGates() {
        return Stream.of(
                Named.of("run", Commands::run),
                Named.of("sweep", subject -> sweep(subject, subject.threshold())),
                Named.of("a threshold that is added to a stored sweep", subject -> {
                    sweep(subject, "--threshold=" + Subject.NO_BOUND);
                    return Commands.lockstep(
                            "merge", subject.path("out"), subject.threshold(), "--out=" + subject.path("all"));
                }),
                Named.of("bench", subject -> Commands.lockstep("bench", "--suite", subject.suite(), "--seeds=1")));
    }

    private static Report sweep(Subject subject, String threshold) {
        return Commands.lockstep(
                "sweep", subject.file(), "--set=clients=1,2", "--seeds=1", "--shard=1/1", threshold, subject.out());
    }

    @ParameterizedTest
    @MethodSource("memoryGates")
    void aThresholdOnMemorySkipsNoInspection(Function<Subject, Report> gate) throws IOException {
        assertPasses(gate.apply(subject(RETAINING, "memoryMaxShare<0.2")));
        assertFails(
                gate.apply(subject(RETAINING, "memoryMaxShare<0.2", "options.extent=BRIEF_PEAK")), "memoryMaxShare");
    }

    @Test
    void searchesSkipNoInspection() throws IOException {
        Subject subject = subject(RETAINING, "memoryMaxShare<0.2", "duration=4s");

        assertPasses(Commands.tune(subject));
        assertThat(Experiment.of(subject.scenario())
                        .seeds(1, 1)
                        .threshold(subject.bound())
                        .capacity(0.25, 8)
                        .toString())
                .contains("reached its upper limit");
    }

    @Test
    void aBaselineThatGatesOnMemorySkipsNoInspection() throws IOException {
        Path file = directory.resolve("baseline.json");
        Scenario bounded = subject(RETAINING, "").scenario();
        Scenario peaking = subject(RETAINING, "", "options.extent=BRIEF_PEAK").scenario();
        Experiment.of(bounded)
                .seeds(1, 2)
                .measure(Metrics.of("retaining", "memoryMaxShare"))
                .saveBaseline(file)
                .assertPassed();

        Experiment.of(bounded).compareWithBaseline(file).assertPassed();
        assertThatThrownBy(Experiment.of(peaking).compareWithBaseline(file)::assertPassed)
                .hasMessageContaining("memoryMaxShare");
    }

    @Test
    void aBriefPeakAboveTheLimitIsSeenWithoutChangingTheRun() throws IOException {
        Subject subject = subject(
                RETAINING, "outOfMemoryKills<1", "options={extent: BRIEF_PEAK, ballast: 520000}", "memory.limit=12MB");
        Scenario scenario = subject.scenario();

        RunResult sampled = Runner.run(scenario, 1);
        RunResult inspected =
                Runner.run(MetricRegistry.measuring(scenario, MetricSelection.NONE.with("memoryMaxShare")), 1);

        assertThat(inspected.fingerprint()).isEqualTo(sampled.fingerprint());
        assertThat(sampled.measures().get("memoryMaxShare").doubleValue()).isLessThan(0.25);
        assertThat(inspected.measures().get("memoryMaxShare").doubleValue()).isGreaterThan(1);
        assertThat(inspected.undecided()).anyMatch(doubt -> doubt.check().equals("memory-limit"));
        assertFails(Commands.run(subject), "outOfMemoryKills");
    }

    @Test
    void aRunThatEndsAtItsEventLimitMeetsNoThresholdEvenIfTheFailureIsKnown() throws IOException {
        Subject whole = subject(
                LATE, "failed<1", "duration=5s", "checks.known=[{name: A, check: event-limit, message: event}]");

        assertPasses(Commands.run(whole));
        assertFails(Commands.run(subject(LATE, "failed<1", "eventLimit=500")), "event-limit");
        assertFails(
                Commands.run(subject(whole.scenario().toYaml(), "failed<1", "eventLimit=500")),
                "a known failure ended the run");
    }

    @ParameterizedTest
    @ValueSource(strings = {"groups=2", "window={until: 2s}"})
    void neitherGroupsNorTheWindowHideALateDefect(String setting) throws IOException {
        Subject correct = subject(
                LATE, Subject.NO_BOUND, "nodes=4", "clients=2", "duration=4s", "options.lateMillis=3000", setting);

        assertPasses(JavaCalls.runner(correct));
        assertFails(JavaCalls.runner(correct.with("options.defect=WRONG_LATE")), "linearizability");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "0s"})
    void theIdleTimeAfterATraceCrossesNoThresholdOnThroughputButAGapInItDoes(String start) throws IOException {
        String bound = "throughput>=8 over 4s";
        String scenario = "{protocol: raft, nodes: 3, workload: {trace: {csv: \"at_s\\n%s\", start: " + start + "}}}";
        String steady = rows(IntStream.range(0, 100));
        String thinned = rows(IntStream.range(0, 100).filter(row -> row < 85 || row == 99));

        assertPasses(Commands.run(subject(scenario.formatted(steady), bound)));
        assertFails(Commands.run(subject(scenario.formatted(thinned), bound)), "CROSSED");
    }

    /** Ten rows a second. */
    private static String rows(IntStream numbers) {
        return numbers.mapToObj(row -> row / 10 + "." + row % 10 + "\\n").collect(Collectors.joining());
    }

    @Test
    void aPhaseAfterASetDurationIsNamed() throws IOException {
        String phases = "workload={phases: [{openLoop: {rate: 1, stop: 3s}}, {openLoop: {start: 9s}}]}";

        assertThat(Commands.run(subject(LATE, Subject.NO_BOUND, phases, "duration=5s"))
                        .text())
                .contains("phases[1] does not run");
    }

    @Test
    void aThresholdOnAnAbsentMetricIsNotMet() throws IOException {
        assertFails(
                Commands.run(subject(LATE, "memoryMaxShare<1", "duration=2s")),
                "no value, which happens when no replica has a memory limit");
    }
}
