package dev.lockstep.experiment;

import static dev.lockstep.metric.Metrics.THROUGHPUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Diagnosis and tuning from Java. */
@Tag("ci")
class SearchesTest {

    private static final String BATCH = "options.replication.maxBatchEntries";
    private static final String NARROW = """
        {name: narrow, protocol: raft, nodes: 3, clients: 3, duration: 5s,
         options: {replication: {maxBatchEntries: 2, pipelineEntries: 1}}, network: {topology: {mesh: {delay: 20ms}}},
         workload: {closedLoop: {outstanding: 10, start: 3s, operations: {readShare: 0}}}}
        """;
    private static final Experiment RAFT = Experiment.of(Scenario.fromYaml(NARROW));
    private static final Experiment ECHO = Experiment.of(Scenario.fromYaml("""
        {protocol: echo, nodes: 3, clients: 1, duration: 2s, network: {topology: {mesh: {delay: 20ms}}},
         workload: {closedLoop: {outstanding: 1, start: 0s}}}
        """)).seeds(1, 2);

    private final PrintStream standardError = System.err;
    private final ByteArrayOutputStream errors = new CapturedOutput();

    @TempDir
    private Path directory;

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(errors, true, UTF_8));
    }

    @AfterEach
    void restoreErrors() {
        System.setErr(standardError);
    }

    @Test
    void tuningEqualsTheCommand() throws IOException {
        TuningResult result =
                RAFT.tuning().over(BATCH, List.of(2, 64)).maximize(THROUGHPUT).assertPassed();

        assertThat(Summary.linesOf(result::print))
                .isEqualTo(command(0, "tune", "--maximize=" + THROUGHPUT.name(), "--over=" + BATCH + "=2,64"));
        assertThat(result.settings()).hasSize(1).containsEntry(BATCH, "64");
        assertThat(result.isImproved()).isTrue();
        assertThat(result.hasConverged()).isTrue();
        assertThat(result.gain().orElseThrow().mean()).isGreaterThan(1);
        assertThat(result.before().mean()).isEqualTo(heldOutThroughput(RAFT));
        assertThat(result.after().mean()).isEqualTo(heldOutThroughput(Experiment.of(result.scenario())));
    }

    @Test
    void theDiagnosisEqualsTheCommand() throws IOException {
        DiagnosisResult result = RAFT.seeds(1, 3).diagnose().assertPassed();
        DiagnosisResult.Bottleneck limit = result.bottleneck().orElseThrow();

        assertThat(Summary.linesOf(result::printSummary))
                .isEqualTo(command(0, "diagnose", "--seeds=1..3", "--summary"));
        assertThat(result.goal()).isEqualTo(THROUGHPUT);
        assertThat(limit.name()).isIn("batch size", "window");
        assertThat(limit.gain().mean()).isGreaterThan(1);
        assertThat(limit.scenario().options())
                .isNotEqualTo(Scenario.fromYaml(NARROW).options());
        assertThat(result.evidence()).containsEntry(limit.name(), limit.evidence());
        assertThat(result.bestChange()).contains(limit);
    }

    @Test
    void aViolationInARejectedSettingLeadsTheOutputAndDoesNotPass() {
        TuningResult result =
                ECHO.tuning().over("options.breakAfter", List.of(0, 5)).maximize(THROUGHPUT);

        assertFailsWithCapsule(result);
        assertThat(result.toString())
                .contains("a check failed only with rejected settings")
                .containsPattern("\nA CHECK FAILED in \\d+ of \\d+ runs$");
        assertThat(result.outcome().status()).isEqualTo(Conclusion.FAILED);
        assertThat(result.settings()).isEmpty();
        assertThat(result.after()).isEqualTo(result.before());
        result.report(directory.resolve("tune.html"));
        assertThat(directory.resolve("tune.html"))
                .content(UTF_8)
                .contains("A CHECK FAILED", "answer number 5", "capsule-");
    }

    @Test
    void aViolationInARemedyLeadsTheOutputAndDoesNotPass() {
        DiagnosisResult result = ECHO.vary("options.breakAfter", 60).diagnose();

        assertFailsWithCapsule(result);
        assertThat(result.outcome().status()).isEqualTo(Conclusion.FAILED);
        assertThat(result.evidence()).isNotEmpty();
    }

    @Test
    void aSettingThatOnlyPreventsProgressDoesNotFailTheSearch() {
        TuningResult result = Experiment.of(Scenario.fromYaml("""
            {protocol: raft, nodes: 3, duration: 15s, network: {topology: {mesh: {delay: 1ms}}}, checks: {watchdog: 10s},
             options: {electionTimeoutMin: 40ms, electionTimeoutMax: 50ms, heartbeatInterval: 20ms}, workload: {openLoop: {rate: 5}}}
            """))
                .seeds(1, 2)
                .tuning()
                .over("network.topology.mesh.delay", List.of("1ms", "100ms"))
                .maximize(THROUGHPUT);

        assertThat(result.toString()).contains("progress failed");
        assertThat(result.outcome().status()).isEqualTo(Conclusion.WAIVED);
    }

    @Test
    void aBrokenScenarioYieldsNoValues() {
        Experiment broken = ECHO.vary("options.breakAfter", 5);
        TuningResult tuned = broken.tuning().over("nodes", 3, 5).maximize(THROUGHPUT);

        assertFailsWithCapsule(tuned);
        assertThatThrownBy(tuned::before).hasMessageStartingWith("A CHECK FAILED");
        assertThatThrownBy(tuned::scenario).hasMessageStartingWith("A CHECK FAILED");
        assertThatThrownBy(broken.diagnose()::bottleneck).hasMessageStartingWith("A CHECK FAILED");
    }

    @Test
    void aThresholdThatNothingMeetsFailsForAMetricAndForCapacity() throws IOException {
        String open = "{openLoop: {rate: 20, start: 3s}}";
        Experiment experiment = RAFT.seeds(1, 2).vary("workload", open).threshold("latency.p50<1ms");
        TuningExperiment tuning = experiment.tuning().over(BATCH, "2", "3");

        for (TuningResult result : List.of(tuning.maximize(THROUGHPUT), tuning.maximizeCapacity())) {
            assertThatThrownBy(result::assertPassed)
                    .hasMessageContainingAll("no setting was found that meets", "latency.p50<1ms");
            assertThatThrownBy(result::scenario).isInstanceOf(AssertionError.class);
        }
        command(
                1,
                "tune",
                "--maximize=saturation",
                "--seeds=1..2",
                "--set=workload=" + open,
                "--threshold=latency.p50<1ms",
                "--over=" + BATCH + "=2..3");
    }

    @Test
    void errorsNameMethodsInsteadOfOptions() {
        TuningExperiment tuning = RAFT.tuning();

        assertRejected(tuning.gain(5), "gain 5.0 must");
        assertRejected(tuning.samples(1), "samples 1 must");
        assertRejected(tuning.budget(Duration.ofNanos(1)), "budget 1ns ended before");
        assertRejected(tuning.over("nodez", 3, 5), "over nodez=3..5");
        assertRejected(tuning.over("duration", Duration.ofSeconds(2), Duration.ZERO), "over duration=2s..0s must");
        assertRejected(ECHO.tuning(), "over is missing");
        assertRejected(RAFT.seeds(1, 1).tuning(), "seeds 1");
        assertThatThrownBy(tuning::maximizeCapacity).hasMessageContaining("Workloads.openLoop");
        assertThatThrownBy(() -> RAFT.vary("nodes", 3, 5).tuning()).hasMessageStartingWith("vary with several");
        assertThatThrownBy(() -> RAFT.threshold("failed<1%").diagnose()).hasMessageEndingWith("use tuning()");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedSearchThrowsAndLeavesNoWorker(boolean tunes) throws Exception {
        Experiment endless = RAFT.vary("duration", "10h").vary("workload", Workloads.openLoop(10));
        Runnable search = tunes ? () -> endless.tuning().maximizeCapacity() : () -> endless.diagnose();
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        FutureTask<Boolean> keepsFlag = new FutureTask<>(() -> {
            assertThatThrownBy(search::run).isInstanceOf(CancellationException.class);
            return Thread.currentThread().isInterrupted();
        });
        Thread caller = new Thread(keepsFlag);
        caller.start();
        while (caller.isAlive() && !hasWorkerBeyond(earlier)) {
            Thread.onSpinWait();
        }
        caller.interrupt();

        assertThat(keepsFlag.get()).isTrue();
        assertThat(hasWorkerBeyond(earlier)).isFalse();
    }

    private static boolean hasWorkerBeyond(Set<Thread> earlier) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(
                        thread -> !earlier.contains(thread) && thread.getName().endsWith("-worker"));
    }

    private void assertFailsWithCapsule(StudyResult<?> result) {
        assertThat(errors.toString(UTF_8)).containsPattern("lockstep: (tune|diagnose) \\S+: A CHECK FAILED .*capsule-");
        assertThatThrownBy(result::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("A CHECK FAILED")
                .hasMessageContainingAll("answer number", "replay ");
        assertThat(result.toString()).doesNotContain("all checks held");
        assertThat(result.toString().lines().filter(line -> line.startsWith("capsule  ")))
                .singleElement()
                .satisfies(line -> assertThat(Path.of(line.substring("capsule  ".length())))
                        .exists());
    }

    private static void assertRejected(TuningExperiment tuning, String message) {
        assertThatThrownBy(() -> tuning.minimize(THROUGHPUT))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("--");
    }

    private static double heldOutThroughput(Experiment experiment) {
        return experiment.seeds(6, 10).run().estimate(THROUGHPUT).mean();
    }

    /** Returns the output of a command, in the wording of Java. */
    private List<String> command(int exitCode, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--history=none");
        all.add(Files.writeString(directory.resolve("narrow.yaml"), NARROW).toString());
        return Summary.linesOf(out -> assertThat(Verbose.execute(all.toArray(String[]::new), out, System.err))
                        .isEqualTo(exitCode))
                .stream()
                .map(line -> line.replace("--set ", "").replace("--verbose", "print()"))
                .map(line -> line.replace(
                        "add these options to a command that runs the scenario", "use scenario() of this result"))
                .toList();
    }
}
