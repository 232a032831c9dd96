package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.report.RunDetails;
import dev.lockstep.report.RunSummary;
import dev.lockstep.results.Frame;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.study.StoredFrames;
import dev.lockstep.threshold.Thresholds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What was requested but not examined does not exit with 0, unless the scenario waives it. */
@Tag("slow")
@Tag("canary")
class UndecidedShortcutsTest {

    private static final String RAFT = """
            name: small
            protocol: raft
            nodes: 3
            workload: {rate: 20}
            duration: 6s
            """;

    /** Hardly any message arrives, so no run can tell whether the protocol works. */
    private static final String SILENT = RAFT + "network: {loss: 0.99}\n";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run ~/s.yaml",
                "run ~/s.yaml --json",
                "run ~/s.yaml --seeds=2",
                "run ~/s.yaml --set=nodes=3,5",
                "sweep ~/s.yaml --seeds=2",
                "compare ~/s.yaml --arm=nodes=5 --seeds=2"
            })
    void anUndecidedCheckGivesItsOwnCodeUnlessItIsOnlyReported(String command) throws IOException {
        write(SILENT);

        assertThat(run(ExitCode.UNDECIDED, command)).contains("fingerprint");
        assertThat(run(ExitCode.HELD, command + " --set=checks.undecided=REPORT"))
                .containsIgnoringCase("undecided");
    }

    @ParameterizedTest
    @CsvSource({"'', 4", "checks: {undecided: REPORT}, 0"})
    void storedRunsStayUndecided(String checks, int exitCode) throws IOException {
        write(SILENT + checks);
        run(exitCode, "sweep ~/s.yaml --seeds=2 --out=~/a");
        run(exitCode, "sweep ~/s.yaml --seeds=2 --out=~/b");

        run(exitCode, "sweep ~/s.yaml --seeds=2 --out=~/a --resume");
        run(exitCode, "compare --stored ~/a ~/b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run ~/s.yaml", "sweep ~/s.yaml --seeds=2"})
    void aScenarioWithoutChecksHasRequestedNoVerdict(String command) throws IOException {
        write(RAFT + "checks: {invariants: false, linearizability: false, watchdog: null}");

        assertThat(run(ExitCode.HELD, command)).contains("nothing was checked");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "4"})
    void aCrashBeforeTheElectionStillCostsAFailover(String seed) throws IOException {
        write(RAFT + "faults: [{crash: {node: leader, at: 0s}}]");

        run(ExitCode.FAILED, "run ~/s.yaml --duration=10s --threshold=downtimeSeconds<0.5 --seed=" + seed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "trigger: {when: SEND, delay: 20s, inject: [crash: {node: 0}]}",
                "trigger: {when: SEND, type: TimeoutNow, inject: [crash: {node: 0}]}"
            })
    void aTriggerThatInjectsNothingLeavesTheRunUndecided(String fault) throws IOException {
        write(RAFT + "faults: [{" + fault + "}]");

        assertThat(run(ExitCode.UNDECIDED, "run ~/s.yaml"))
                .contains("never injected")
                .doesNotContain("all checks held");
        assertThat(run(ExitCode.UNDECIDED, "sweep ~/s.yaml --seeds=2"))
                .contains("UNDECIDED: listed faults in 2 of 2 runs");
        run(ExitCode.UNDECIDED, "saturate ~/s.yaml --seeds=1 --set=costs.receiveMessage=2ms");
        run(ExitCode.HELD, "run ~/s.yaml --set=checks.undecided=REPORT");
        run(ExitCode.FAILED, "run ~/s.yaml --threshold=latency.p50<1us");
    }

    @Test
    void aFaultThatAStoppedRunDoesNotReachLeavesOnlyGatesUndecided() {
        Scenario scenario = Scenario.fromYaml(RAFT + "faults: [{crash: {node: 0, at: 5s}}]");
        Run run = Runner.prepare(scenario, 1);
        RunResult result = run.execute((nowNanos, _, _) -> {
            if (nowNanos > Duration.ofSeconds(3).toNanos()) {
                run.observedSimulation().stop();
            }
        });
        RunSummary summary = new RunSummary(scenario, result, RunDetails.NONE);
        Thresholds bound = Thresholds.parse(List.of("downtimeSeconds<0.5"), MetricRegistry.common());
        bound.add(result, "seed 1");

        assertThat(summary.alone(Thresholds.none()).status()).isEqualTo(Conclusion.PASSED);
        assertThat(summary.alone(bound).status()).isEqualTo(Conclusion.UNDECIDED);
        assertThat(summary.alone(bound).badVerdicts()).anyMatch(line -> line.contains("never reached fault"));
        assertThat(summary.withVerdict(summary.content().gatedByBaseline(), RunLog.of(result))
                        .status())
                .isEqualTo(Conclusion.UNDECIDED);
    }

    @Test
    void aRunWhoseFaultWaitedReplaysExactly() {
        Scenario scenario = ScenarioTree.parse(RAFT + "faults: [{isolate: {node: leader, at: 0s, lasts: 1s}}]")
                .bind();
        Run run = Runner.prepare(scenario, 1);
        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(result.faults().get(0).fromSeconds()).isGreaterThan(1);
        assertThat(Capsule.ofAssertion(run, result, "planted")
                        .replay(ProgressListener.NONE)
                        .differences())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"run ~/s.yaml", "run ~/s.yaml --seeds=2", "sweep ~/s.yaml --seeds=2 --out=~/out --resume"})
    void aFaultWhoseRoleNeverComesIsNamed(String command) throws IOException {
        write(RAFT + "faults: [{crash: {node: previous leader, at: 1s}}]");

        assertThat(run(ExitCode.UNDECIDED, command)).contains("UNDECIDED: fault \"crash previous leader at 1s");
        // a sweep now reads its stored runs
        run(ExitCode.UNDECIDED, command);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{crash: {node: leader, at: 3s}}]                                       | 0 | PASSED    | ''
            faults: [{crash: {node: previous leader, at: 1s}}]                              | 4 | UNDECIDED | fault-without-role
            faults: [{crash: {node: previous leader, at: 1s}}]; checks: {undecided: REPORT}   | 0 | WAIVED    | fault-without-role
            checks: {invariants: false, linearizability: false, watchdog: 9s}; clients: 0   | 4 | UNDECIDED | nothing-checked
            """)
    void storedRunsHaveTheStatusOfTheirSweep(String fields, int exitCode, String status, String cause)
            throws IOException {
        String base = fields.endsWith("clients: 0") ? RAFT.replace("workload: {rate: 20}", "") : RAFT;
        write(base + fields.replace("; ", "\n"));
        run(exitCode, "sweep ~/s.yaml --seeds=2 --out=~/a");

        assertThat(run(exitCode, "compare --stored ~/a ~/a --json")).contains("\"status\":\"" + status, cause);
        assertThat(StoredFrames.read(directory.resolve("a"), List.of()).rows())
                .extracting(Frame.Row::verdict)
                .containsOnly(cause.isEmpty() ? "" : RunValues.UNDECIDED);
        List<String> cells = Files.readAllLines(directory.resolve("a/cells.csv"));
        int column = List.of(cells.get(0).split(",", -1)).indexOf("undecided");
        assertThat(cells.get(1).split(",", -1)[column]).isEqualTo(cause.isEmpty() ? "0" : "2");
    }

    @Test
    void storedRunsWithoutChecksHaveNotPassed() throws IOException {
        write(RAFT);
        run(ExitCode.HELD, "sweep ~/s.yaml --seeds=2 --out=~/on");
        write(RAFT + "checks: {invariants: false, linearizability: false, watchdog: null}");
        run(ExitCode.HELD, "sweep ~/s.yaml --seeds=2 --out=~/off");

        assertThat(run(ExitCode.HELD, "compare --stored ~/off ~/off --json"))
                .contains("\"status\":\"WAIVED", "\"passed\":0", "\"notRun\":4");
        assertThat(run(ExitCode.HELD, "compare --stored ~/on ~/off"))
                .contains("nothing was checked in 2 of 4 stored runs");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void roundsDoNotExcuseRequestsThatAlsoFailWithoutFaults(int seed) throws IOException {
        String command = "explore ~/s.yaml --strategy=rounds --seed=" + seed;
        write("{name: some, protocol: canary, nodes: 3, clients: 2, options: {defect: NONE}}");
        run(ExitCode.HELD, command);

        write("{name: some, protocol: canary, nodes: 3, clients: 2, options: {defect: FAILS_SOME}}");
        assertThat(run(ExitCode.FAILED, command + " --out=~/out")).contains("progress is violated");
    }

    /** Simulates by itself, and discards the verdict. */
    public static final class OwnRuns implements CatalogEntry {

        @Override
        public String name() {
            return "own-runs";
        }

        @Override
        public String description() {
            return "prints a number";
        }

        @Override
        public Scenario scenario() {
            return ScenarioTree.parse(RAFT).bind();
        }

        @Override
        public void run(ExperimentSession session) {
            long events = Runner.run(session.scenario(), session.seed()).events();
            if (session.isJson()) {
                session.printJson(Map.of("events", events));
            } else {
                session.out().println(events);
            }
        }
    }

    @Test
    void anExperimentThatGivesItsSessionNoRunIsUndecided() {
        String command = "run " + OwnRuns.class.getName();

        assertThat(run(ExitCode.UNDECIDED, command)).contains("nothing was checked");
        assertThat(run(ExitCode.UNDECIDED, command + " --json")).contains("\"status\":\"UNDECIDED");
        run(ExitCode.HELD, command + " --set=checks.undecided=REPORT");
    }

    @Test
    void aFaultDoesNotOutwaitTheDeadlinesThatFollowFromItsTime() throws IOException {
        write(RAFT + "faults: [{isolate: {node: leader, at: 0s, lasts: 3s}}]\nchecks: {recovery: 1s}");

        assertThat(run(ExitCode.UNDECIDED, "run ~/s.yaml --duration=12s --verbose"))
                .contains("no node had the role leader at that time", "never found a node in its role");
    }

    @ParameterizedTest
    @CsvSource({"NONE, 2, all checks held", "WRONG_READS, 1, A CHECK FAILED"})
    void aRunWhoseFileCannotBeWrittenStillPrintsItsVerdict(String defect, int exitCode, String verdict)
            throws IOException {
        write("{protocol: canary, nodes: 3, clients: 2, duration: 5s, options: {defect: " + defect + "}}");
        Files.createDirectories(directory.resolve("out/run.json/occupied"));

        assertThat(run(exitCode, "run ~/s.yaml --out=~/out")).contains(verdict, "run.json was not written");
    }

    private void write(String scenario) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), scenario);
    }

    /** Runs a command in which {@code ~} stands for the directory. */
    private String run(int exitCode, String command) {
        String[] words = Stream.of((command + (command.startsWith("explore") ? "" : " --history=none")).split(" ", -1))
                .map(word -> word.replace("~", directory.toString()))
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        assertThat(Lockstep.execute(words, stream, stream))
                .as("%s%n%s", command, bytes)
                .isEqualTo(exitCode);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
