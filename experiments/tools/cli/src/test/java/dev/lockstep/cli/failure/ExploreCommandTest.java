package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.CheckSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code explore} on protocols as they are, and on reads that may be stale. */
@Tag("ci")
class ExploreCommandTest {
    /** Its clients would fail on a duplicate response. */
    private static final String ECHO_IN_ORDER = """
            {protocol: echo, nodes: 3, clients: 1, network: {ordering: IN_ORDER}, options: {breakAfter: 1000000, throwAfter: 0}}
            """;

    /** Leaves no request for the time after the healing, so that the check of recovery is undecided. */
    private static final String EARLY_LOAD = "--set=workload={closedLoop: {start: 0s, stop: 50ms}}";

    private final ByteArrayOutputStream out = new CapturedOutput();
    private final ByteArrayOutputStream err = new CapturedOutput();

    @TempDir
    private Path folder;

    @Test
    void aBudgetInWhichNothingWasCheckedIsNoPass() {
        assertThat(run("explore", "raft", "--budget", "1ns")).isEqualTo(2);
    }

    @Test
    void theVerdictIsPrintedIfTheProgressCannotBeSaved() throws IOException {
        Files.writeString(CorpusStore.in(folder, "raft"), "a file in place of the directory");

        assertThat(run("explore", "raft", "--seeds=1..3", "--out=" + folder)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(text(out)).contains("3 runs", "no check failed");
        assertThat(text(err)).contains("the progress was not saved");
    }

    @Test
    void theFaultsOfAProtocolFitIntoAShortDuration() {
        assertThat(run("explore", "raft", "--strategy=random", "--set=duration=4s", "--seeds=1..2"))
                .isZero();
    }

    @Test
    void aFailureIsFoundShrunkAndReplayed() {
        assertThat(stale("1..2", "--json")).isEqualTo(ExitCode.FAILED);
        JsonNode found = LockstepMapper.json().readTree(text(out));
        assertThat(found.path("runs").asInt(0)).isEqualTo(2);
        JsonNode first = found.path("failures").get(0);
        assertThat(first.path("check").asString("")).isEqualTo("linearizability");
        out.reset();
        assertThat(run("replay", first.path("capsule").asString(""))).isEqualTo(ExitCode.FAILED);
        assertThat(text(out)).contains("reproduced");
        assertThat(List.of("scenarioFile", "testFile", "picture"))
                .allSatisfy(file ->
                        assertThat(Path.of(first.path(file).asString(""))).exists());
        assertThat(first.path("story")).isNotEmpty();
    }

    @Test
    void theSameCommandGoesOnWhereItEnded() {
        assertThat(stale("1..1")).isEqualTo(ExitCode.FAILED);
        out.reset();
        assertThat(stale("1..2")).isEqualTo(ExitCode.FAILED);
        assertThat(text(out))
                .contains("resuming after 1 run, 1 found")
                .contains("2 runs")
                .containsSubsequence("search ended: 2 runs", "replay ", "CHECKS FAILED in 1 way")
                .doesNotContain("is broken");
        assertThat(stale("2..2")).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(text(err)).contains("must be a different directory").hasLineCount(1);
    }

    @Test
    void failFastEndsAtTheFirstFailureAndSaysHowToVerifyAFix() {
        assertThat(stale("1..50", "--fail-fast", "--jobs", "2")).isEqualTo(ExitCode.FAILED);
        assertThat(text(out)).contains("search ended: 1 run,", "in 1 of 1 run, so a fix is credible after 59 runs");
    }

    @Test
    void aReplayThatNoLongerFailsSaysHowToVerifyTheFix() throws IOException {
        stale("1..1", "--json");
        Path capsule = Path.of(LockstepMapper.json()
                .readTree(text(out))
                .at("/failures/0/capsule")
                .asString(""));
        Files.writeString(capsule, Files.readString(capsule).replace("LOCAL_STALE", "READ_INDEX"));
        out.reset();
        assertThat(run("replay", capsule.toString())).isZero();
        assertThat(text(out)).contains("a replay proves little", "in 1 of 1 run, so a fix is credible after 59 runs");
    }

    @Test
    void aKnownFailureIsCountedAndDoesNotFailTheCommand() {
        assertThat(stale("1..1", "--set", "checks.known=[{name: STALE, check: linearizability, message: key}]"))
                .isZero();
        assertThat(text(out))
                .containsPattern("known failure STALE +occurred.*: it switched off linearizability")
                .contains("UNDECIDED");
    }

    @Test
    void moreThanOneUndecidedRunInTwentyIsNoPass() throws IOException {
        Path file = Files.writeString(folder.resolve("echo.yaml"), ECHO_IN_ORDER);

        assertThat(run(
                        "explore",
                        file.toString(),
                        EARLY_LOAD,
                        "--seeds",
                        "1..3",
                        "--out",
                        folder.resolve("out").toString()))
                .isEqualTo(4);
        assertThat(text(err)).contains("only one in twenty is tolerated");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo.yaml --seeds 3                               | 4 | UNDECIDED
            echo.yaml --seeds 3 --set checks.undecided=REPORT | 0 | WAIVED
            raft --seeds 1                                    | 0 | PASSED
            raft --budget 1ns                                 | 2 | NO_VERDICT
            """)
    void theStatusFollowsTheExitCode(String arguments, int exitCode, String status) throws IOException {
        Path file = Files.writeString(folder.resolve("echo.yaml"), ECHO_IN_ORDER);
        List<String> words = new ArrayList<>(
                List.of("explore", "--json", "--out", folder.resolve("out").toString()));
        words.addAll(List.of(arguments.split(" ")));
        if (words.remove("echo.yaml")) {
            words.addAll(List.of(file.toString(), EARLY_LOAD));
        }

        assertThat(run(words.toArray(String[]::new))).isEqualTo(exitCode);
        assertThat(LockstepMapper.json().readTree(text(out)).path("status").asString(""))
                .isEqualTo(status);
    }

    @Test
    void permanentCrashesDoNotDisconnectAnOverlayWhoseConvergenceIsChecked() {
        assertThat(run(
                        "explore",
                        "gossip",
                        "--set",
                        "options.peers.graph=LINE",
                        "--set",
                        "nodes=5",
                        "--seeds",
                        "1..100",
                        "--out",
                        folder.toString()))
                .isZero();
        assertThat(text(out)).doesNotContain("disconnect the overlay graph");
    }

    @Test
    void allOrdersOfASmallScopeAreTriedAndCounted() {
        int exitCode = run("explore", "raft", "--strategy", "exhaustive", "--depth", "5", "--budget", "10m");
        assertThat(exitCode).as(text(err)).isZero();
        assertThat(text(out))
                .containsPattern("\nexhausted: \\d+ orderings of the first 5 messages and timers, \\d+ states");
    }

    @Test
    void checkOutcomesAddUpWhenAnExplorationIsResumed() {
        run("explore", "anti-entropy", "--seeds", "1..1", "--out", folder.toString());
        assertThat(text(out)).containsPattern("not enabled: .*linearizability");
        out.reset();

        run("explore", "anti-entropy", "--seeds", "1..2", "--out", folder.toString(), "--json");
        CheckSummary summary = LockstepMapper.json()
                .bind(LockstepMapper.json().readTree(text(out)).path("checks"), CheckSummary.class);
        assertThat(summary.runs().passed()).isEqualTo(2);
        assertThat(summary.checks()).extracting(check -> check.runs().total()).containsOnly(2L);
    }

    @Test
    void coverageAddsUpWhenAnExplorationIsResumedAndMayBeMissing() throws IOException {
        run("explore", "rumor", "--seeds", "1..1", "--out", folder.toString());
        Files.delete(folder.resolve("coverage-rumor.json"));
        run("explore", "rumor", "--seeds", "1..2", "--out", folder.toString());
        assertThat(text(out))
                .containsPattern("\\n branches +[\\d,]+ +[\\d,]+ +\\d+(\\.\\d)? +\\w+.java:\\d+")
                .contains("in the 1 of 2 runs with coverage");
        out.reset();

        run("explore", "rumor", "--seeds", "1..3", "--out", folder.toString(), "--cover", "none", "--json");
        JsonNode coverage = LockstepMapper.json().readTree(text(out)).path("coverage");
        assertThat(coverage.path("runs").asInt(0)).isEqualTo(2);
        assertThat(coverage.at("/branches/runs").asInt(0)).isEqualTo(1);
        assertThat(coverage.at("/notes/0").asString("")).isEqualTo("it is switched off");
    }

    /** Explores a small cluster whose followers answer reads. Load and faults are pinned so that almost every seed fails. */
    private int stale(String seeds, String... more) {
        List<String> words = new ArrayList<>(List.of("explore", "raft", "--seeds", seeds, "--out", folder.toString()));
        for (String fixed : List.of(
                "options.reads.mode=LOCAL_STALE",
                "nodes=3",
                "clients=3",
                "checks.linearizability=true",
                "faults=[]",
                "randomFaults=null",
                "workload={closedLoop: {thinkTime: 20ms, stop: 5s, operations: {keys: {count: 1}, readShare: 0.5}}}")) {
            words.addAll(List.of("--set", fixed));
        }
        words.addAll(List.of(more));
        return run(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"raft", "pbft", "swim", "anti-entropy", "rumor", "broadcast", "gossipsub"})
    void nothingIsFoundInAProtocolThatIsCorrect(String protocol) {
        int runs = SampleSize.scaled(4);
        String seeds = SampleSize.firstSeed() + ".." + (SampleSize.firstSeed() + runs - 1);
        assertThat(run("explore", protocol, "--seeds", seeds, "--out", folder.toString()))
                .as(text(out))
                .isZero();
        assertThat(text(out)).contains(runs + " run").contains("no check failed");
        assertThat(text(out)).containsPattern("\n branches +\\d").doesNotContain("no branch coverage");
    }

    @ParameterizedTest
    @CsvSource({
        "raft,--budget,0s,--budget 0s must be above 0",
        "raft,--budget,soon,--budget soon",
        "raft,--depth,5,--depth 5 must not be set without --strategy exhaustive",
        "raft,--crashes,1,--crashes 1 must not be set without --strategy exhaustive",
        "rumor,--cover,org.absent,--cover org.absent must be none",
        "raft,--jobs,0,--parallel 0 must be between 1 and 1024",
        "raft,--seeds,5..1,--seeds 5..1 must be in ascending order",
        "paxos,--seeds,1,scenario=paxos must be a YAML file",
    })
    void whatCannotBeUsedIsToldInALine(String scenario, String option, String value, String message) {
        assertThat(run("explore", scenario, option, value)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(text(err)).contains(message).hasLineCount(1);
    }

    private int run(String... args) {
        return Verbose.execute(
                args,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    private static String text(ByteArrayOutputStream stream) {
        return stream.toString(StandardCharsets.UTF_8);
    }
}
