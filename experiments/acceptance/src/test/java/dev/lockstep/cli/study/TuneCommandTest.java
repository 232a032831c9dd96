package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.golden.Golden;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.FastCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code tune} and {@code diagnose} on a small cluster far apart, whose window has room for one message. */
@Tag("ci")
class TuneCommandTest {

    private static final Golden GOLDEN = Golden.of(TuneCommandTest.class);

    private static final String NARROW = FastCluster.yaml("""
        name: narrow
        protocol: raft
        nodes: 3
        clients: 3
        options: {initialState: {term: 1, leader: 0}, replication: {maxBatchEntries: 1, pipelineEntries: 1}}
        network: {topology: {mesh: {delay: 20ms}}}
        workload: {closedLoop: {outstanding: 10, start: 3s, operations: {readShare: 0}}}
        duration: 5s
        """);

    private static final String BATCH = "--over=options.replication.maxBatchEntries=1..64";
    private static final String WINDOW = "--over=options.replication.pipelineEntries=1..64";

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writeScenario() throws IOException {
        file = Files.writeString(folder.resolve("narrow.yaml"), NARROW);
    }

    @Tag("full")
    @Test
    void aSecondSearchBeginsWithWhatTheHistoryKnows() {
        String[] words = {
            "tune",
            file.toString(),
            "--maximize",
            "throughput",
            "--over=options.replication.maxBatchEntries=1,64",
            "--seeds=1..2",
            "--history=" + folder.resolve("history.duckdb")
        };
        assertThat(execute(words).out).doesNotContain("known ");
        String second = execute(words).out;
        assertThat(second).contains("in 4 runs from the run database", "known original");
        GOLDEN.verify("second search", CapturedOutput.stable(second, folder));
        String[] others = words.clone();
        others[4] = "--over=options.replication.pipelineEntries=1,64";
        assertThat(execute(others).out).as("only fields that may change are").doesNotContain("known ");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "settings.ELECTION_TIMEOUT=500..4000, 4000 -> ",
        "settings.election-timeout=500ms..4s, 4s -> ",
        "'settings.pre-vote=false,true', false -> true",
        "'rtt=1ms,20ms', 20ms -> 1ms",
        "'faults.1.pause.at=1s,2s', 2s -> 1s"
    })
    void presetsAndFaultsAreTunedAsTheyAreWritten(String over, String step) throws IOException {
        Files.writeString(file, """
            {preset: etcd, nodes: 3, rtt: 20ms, settings: {election-timeout: 4000}, duration: 10s,
             workload: {openLoop: {rate: 5}},
             faults: [{slow: {node: all, at: 1s, cpuFactor: 2}}, {pause: {node: 0, at: 2s, lasts: 10ms}}]}
            """);
        Output output = run("tune", "--minimize", "firstCommitSeconds", "--over=" + over, "--seeds=1..2");
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out).contains(step);
    }

    @Test
    void aSettingThatThePresetIgnoresCannotBeTuned() throws IOException {
        Files.writeString(file, "preset: etcd");
        Output output = run("tune", "--minimize", "latency.p99", "--over=settings.max-wals=1..5");
        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(output.err).contains("settings.max-wals must be a setting that preset=etcd models: heartbeat");
    }

    @Test
    void theJournalTheSettingAndItsVerificationAreTold() throws IOException {
        Path report = folder.resolve("tune.md");
        Output output = run(
                "tune",
                "--maximize",
                "throughput",
                BATCH,
                WINDOW,
                "--strategy=coordinate",
                "--report",
                report.toString());
        assertThat(output.err).isEmpty();
        assertThat(output.exitCode).isZero();
        assertThat(output.out).contains("kept", "reverted", "--set options.replication.maxBatchEntries=", "held out");
        GOLDEN.verify("coordinate search", CapturedOutput.stable(output.out, folder));
        assertThat(Files.readString(report))
                .startsWith("# Tuning of narrow\n")
                .contains("| unchanged scenario |", "tune " + file + " --history none --maximize throughput --over=");
    }

    @Tag("full")
    @Test
    void theSameSeedsGiveTheSameJournalForAnyNumberOfWorkers() {
        String one = run("tune", "--maximize=throughput", BATCH, WINDOW, "--seeds=1..2", "--json", "--parallel=1").out;
        assertThat(run("tune", "--maximize=throughput", BATCH, WINDOW, "--seeds=1..2", "--json", "--parallel=3").out)
                .isEqualTo(one);
        assertThat(LockstepMapper.json().readTree(one).at("/effects/outcome").stringValue(null))
                .isEqualTo("RANKED");
    }

    @Tag("full")
    @Test
    void theModelProposesASettingAndRanksTheParameters() throws IOException {
        Path report = folder.resolve("tune.md");
        String unused = "--over=options.retryTimeout=5s..10s";
        Output output =
                run("tune", "--maximize=throughput", BATCH, WINDOW, unused, "--seeds=1..3", "--report=" + report);
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .containsPattern("1  model original -> .* kept")
                .containsPattern("options.replication.pipelineEntries .* matters")
                .containsPattern("options.retryTimeout .* not resolved")
                .containsPattern("cross-validated on 30 sampled settings: R² 0\\.[789]")
                .doesNotContain("--set options.retryTimeout");
        assertThat(Files.readString(report)).contains("## Which parameters matter", "with interactions (%)");
    }

    @Test
    void withoutASampleNothingIsRanked() {
        Output output = run("tune", "--maximize=throughput", "--over=nodes=3,5", BATCH, "--seeds=1..2", "--samples=0");
        assertThat(output.out)
                .contains("no parameter is ranked: testing a model takes 16 sampled settings with a result, not 0")
                .doesNotContain("matters");
    }

    @Tag("full")
    @Test
    void whereTheDefaultsAreBestNothingGains() {
        Output output =
                run("tune", "--maximize", "throughput", "--set", "options={}", BATCH, WINDOW, "--seeds", "1..3");
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .containsPattern("no gain: tried \\d+ other settings, and found no significant gain of 5 % or more")
                .doesNotContain("--set");
    }

    @Test
    void aBoundThatNoSettingKeepsFailsTheCommand() {
        Output output = run(
                "tune",
                "--maximize",
                "throughput",
                "--subject-to",
                "latency.p50<1ms",
                "--over=options.replication.parallelDiskWrite=true,false");
        assertThat(output.exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(output.out).contains("no setting was found that meets latency.p50<1ms with all seeds");
    }

    @Test
    void aBoundThatTheScenarioBreaksIsSeenToFirst() {
        Output output = run("tune", "--maximize", "throughput", "--subject-to", "latency.p99<400ms", BATCH, "--json");
        assertThat(output.exitCode).isZero();
        JsonNode json = LockstepMapper.json().readTree(output.out);
        JsonNode steps = json.at("/tables/steps/rows");
        assertThat(steps.at("/0/values/decision").stringValue(null)).isEqualTo("crosses latency.p99<400ms");
        assertThat(steps.at("/1/values/decision").stringValue(null)).isEqualTo("kept: meets the thresholds");
        assertThat(json.at("/tables/result/rows").findValuesAsString("verdict")).containsExactly(RunValues.CROSSED, "");
    }

    @Tag("full")
    @Test
    void theHighestRateCanBeTheGoal() {
        Output output = run(
                "tune",
                "--maximize",
                "saturation",
                "--set",
                "workload={openLoop: {rate: 20, start: 3s, operations: {readShare: 0}}}",
                "--over=options.replication.maxBatchEntries=1,16",
                "--seeds",
                "1..2");
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .contains("--set options.replication.maxBatchEntries=16", "crossed at the next higher rate");
        GOLDEN.verify("saturation", CapturedOutput.stable(output.out, folder));
    }

    @Test
    void aBudgetThatEndsBeforeTheScenarioIsEvaluatedIsAnError() {
        Output output = run("tune", "--maximize", "throughput", BATCH, "--budget", "1ns");
        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(output.err).contains("--budget 1ns ended before the unchanged scenario was evaluated");
        assertThat(output.out).contains("its budget of 1ns is exhausted, so a better setting may exist");
    }

    @Test
    void theBudgetEndsTheFirstRunToo() {
        Output output = run("tune", "--maximize", "throughput", BATCH, "--budget", "1ms", "--set", "duration=1000h");
        assertThat(output.out).contains("nothing was checked");
    }

    @Test
    void theProtocolSaysWhatIsWorthATry() {
        Output output = run("tune", "--maximize", "throughput", "--budget", "1ns", "--json");
        JsonNode over = LockstepMapper.json().readTree(output.out).get("over");
        assertThat(over.get(0).stringValue(null)).isEqualTo("options.replication.maxBatchEntries=1..4096");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--maximize througput|--maximize througput: the metric througput is unknown, did you mean throughput?",
                "--minimize saturation|must be maximized",
                "--maximize saturation|workload must be an openLoop",
                "--maximize throughput --subject-to latncy.p99<1s|--threshold latncy.p99<1s: the metric latncy.p99"
                        + " is",
                "--maximize throughput --subject-to nonsense|--threshold nonsense must be a metric, an operator",
                "--maximize throughput --over nodes=5..3|--over nodes=5..3 must be in ascending order: write nodes=3..5",
                "--maximize throughput --over nodes=3..5 --over nodes=7,9|--over nodes must be given once",
                "--maximize throughput --budget 0s|--budget 0s must be above 0",
                "--maximize throughput --budget soon|--budget soon: duration=soon must be a duration",
                "--maximize throughput --gain 0%|--gain 0.0 must be above 0",
                "--maximize throughput --samples 5|--samples 5 must be 0, or from 32 to 400",
                "--maximize throughput --strategy random|--strategy",
                "--maximize throughput --seeds 1|--seeds 1 must be at least two",
                "--maximize throughput --minimize latency.p99|are mutually exclusive",
                "--seeds 1..3|Missing required argument",
                "--maximize throughput --set protocol=queue|--over is missing, and protocol=queue declares no tunable options",
            })
    void whatCannotBeUsedIsToldInOneLine(String words, String message) {
        Output output = run("tune", words.split(" "));
        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(output.err).contains(message).hasLineCount(1);
        assertThat(output.out).isEmpty();
    }

    @Test
    void theDiagnosisNamesTheLimitAndWhatLiftsIt() throws IOException {
        Path report = folder.resolve("diagnosis.md");
        Output output = run(
                "diagnose",
                "--set",
                "options.replication.maxBatchEntries=8",
                "--seeds",
                "1..3",
                "--report",
                report.toString());
        assertThat(output.err).isEmpty();
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .startsWith("narrow: raft, 3 nodes, ")
                .containsPattern("─\\n unchanged scenario +\\d+")
                .containsPattern(" window +yes +9\\d\\.\\d % of batches were delayed")
                .containsPattern("limit: (window|batch size); options.replication")
                .containsPattern("best change: --set options.replication")
                .contains("all checks held in all runs");
        assertThat(Files.readString(report))
                .startsWith("# Diagnosis of narrow\n")
                .containsSubsequence("| unchanged scenario", "## Evidence");
    }

    @Test
    void aDiagnosisOfLatencyAlsoStatesTheThroughputAndOmitsTheNotesOfRejectedRemedies() {
        Output output = run("diagnose", "--seeds=1..2", "--minimize=latency.p99", "--summary");

        assertThat(output.out)
                .containsSubsequence("p99", "throughput")
                .containsPattern("\\n unchanged scenario +above \\d\\S*( ± \\S+)? +\\d")
                .contains("lowers success")
                .doesNotContainPattern("note: .*twice as many");
        assertThat(output.out.lines()).allMatch(line -> line.length() <= 100);
    }

    @Test
    void anEvidentGainNamesTheLimitEvenIfItsIntervalIsUnreliable() {
        Output output =
                execute("diagnose", "raft-untuned", "--history", "none", "--seeds", "1..3", "--set", "duration=9s");

        assertThat(output.out)
                .containsPattern("limit: (window|batch size); .* \\(unreliable\\)")
                .doesNotContain("nothing that was tried");
    }

    @Test
    void theDiagnosisAsJsonIsOneObject() {
        Output output = run("diagnose", "--seeds", "1..2", "--minimize", "latency.p99", "--json");
        JsonNode json = LockstepMapper.json().readTree(output.out);
        assertThat(output.out.lines()).hasSize(1);
        assertThat(json.get("goal").stringValue(null)).isEqualTo("minimize latency.p99");
        assertThat(json.at("/tables/evidence/rows/0/labels/limit").stringValue(null))
                .isEqualTo("batch size");
        assertThat(json.at("/tables/changes/rows/1/values/effect").stringValue(null))
                .isEqualTo("helped");
    }

    private Output run(String command, String... words) {
        return execute(Stream.of(List.of(command, file.toString(), "--history", "none"), List.of(words))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    private static Output execute(String... words) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                words,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
