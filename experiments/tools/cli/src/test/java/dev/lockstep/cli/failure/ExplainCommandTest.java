package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.debug.Debugger;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.TwoLiars;
import dev.lockstep.shrink.ShrunkFiles;
import dev.lockstep.store.Capsule;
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

/** {@code explain}, {@code debug} and {@code --picture}. */
@Tag("ci")
class ExplainCommandTest {

    @TempDir
    private Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private Path capsule = Path.of("");

    @BeforeEach
    void writeCapsule() {
        Run run = Runner.prepare(TwoLiars.scenario(), 1);
        capsule = Capsule.of(run, run.execute(ProgressListener.NONE)).write(folder);
    }

    @Test
    void aFailureIsToldAndDrawn() {
        Path picture = folder.resolve("run.html");
        assertThat(execute("explain", capsule.toString(), "--picture", picture.toString()))
                .isZero();
        assertThat(printed())
                .contains("turns Byzantine", "agreement is violated", "causal slice", "picture      " + picture);
        assertThat(picture).exists();
    }

    @Test
    void aReplayedRunIsDrawn() {
        Path trace = folder.resolve("run.json");
        assertThat(execute("replay", capsule.toString(), "--picture", trace.toString()))
                .isEqualTo(ExitCode.FAILED);
        assertThat(trace).content().startsWith("{\"displayTimeUnit\"");
    }

    @Test
    void whatCannotBeUsedIsToldInOneLine() throws IOException {
        Path newer = folder.resolve("newer.json");
        Files.writeString(
                newer, Files.readString(capsule).replaceFirst("\"formatVersion\"\\s*:\\s*2", "\"formatVersion\":9"));
        Path foreign = folder.resolve("foreign.json");
        Files.writeString(
                foreign,
                Files.readString(capsule).replaceFirst("\"protocol\"\\s*:\\s*\"pbft\"", "\"protocol\":\"mine\""));
        requireRefused("formatVersion=9", "explain", newer.toString());
        requireRefused("formatVersion=9", "debug", newer.toString());
        requireRefused("protocol=mine must be one of", "explain", foreign.toString());
        requireRefused("must end in .html", "explain", capsule.toString(), "--picture", "run.svg");
        requireRefused(
                "--picture-events 2000000000 needs",
                "explain",
                capsule.toString(),
                "--picture",
                folder.resolve("run.html").toString(),
                "--picture-events",
                "2000000000");
        requireRefused("--steps -1 must be", "explain", capsule.toString(), "--steps", "-1");
        requireRefused("--sentences 0 must be", "explain", capsule.toString(), "--sentences", "0");
    }

    @Test
    void theDebuggerObeysLinesAndSurvivesMistakes() {
        Capsule read = Capsule.read(capsule);
        DebugConsole console =
                new DebugConsole(Debugger.of(read), read.violation(), new CommandSession(new Terminal(stream, stream)));
        for (String line : new String[] {"step", "", "stpe", "event x", "node 77", "end", "back", "state", "faults"}) {
            assertThat(console.execute(line)).as(line).isTrue();
        }
        assertThat(printed())
                .contains(
                        "#1 at 0s",
                        "#2 at 0s",
                        "did you mean step?",
                        "event x must be a non-negative integer",
                        "node=77 must be from 0 to 5",
                        "✗ agreement",
                        "messages in flight: ",
                        "byzantine node 1");
        assertThat(console.execute("without fault 0")).isTrue();
        assertThat(printed()).contains("without fault 0:", "outcome: no check fails");
        assertThat(console.execute("quit")).isFalse();
    }

    @Test
    void theDebuggerShowsWhatAnEventChangedAndWhenItsWritesAreSynced() {
        Debugger debugger = Debugger.of(Scenario.fromYaml("""
            protocol: raft
            nodes: 3
            clients: 1
            disk: {fsync: 10ms}
            workload: {script: [{at: 3s, client: 0, kind: PUT, value: payload}]}
            """), 1);
        DebugConsole console = new DebugConsole(
                debugger, Capsule.read(capsule).violation(), new CommandSession(new Terminal(stream, stream)));
        console.execute("time 2999ms");
        do {
            assertThat(debugger.step()).isTrue();
        } while (!debugger.storage(0).written().toString().contains("payload"));

        console.execute("changes");
        assertThat(printed()).containsSubsequence("node 0", "fields:", " → ", "storage:", "UNSYNCED  log[");
        console.execute("node 0");
        console.execute("changes");
        console.execute("time 3100ms");
        console.execute("storage 0");
        assertThat(printed()).contains("messages sent:", "timers:").containsPattern("synced    log.*payload");
        console.execute("storage 9");
        assertThat(printed()).contains("node=9 must be from 0 to 3");
    }

    @Test
    void theDebuggerStepsIntoTheFailingEventAndShowsWhatItChanged() {
        Capsule read = Capsule.read(capsule);
        long failing = read.violation().event();
        Debugger debugger = Debugger.of(read);
        DebugConsole console =
                new DebugConsole(debugger, read.violation(), new CommandSession(new Terminal(stream, stream)));

        debugger.toEvent(failing - 1);
        console.execute("step");
        assertThat(printed()).containsSubsequence("#" + failing, "✗ agreement", "the run ends here");
        console.execute("changes");
        assertThat(printed()).contains("fields:");
        assertThat(debugger.event()).isEqualTo(failing);
    }

    @Test
    void theDebuggerFiltersEventsAndFindsTheLastWrite() {
        Debugger debugger = Debugger.of(Scenario.fromYaml("""
            protocol: raft
            nodes: 3
            clients: 1
            workload: {script: [{at: 3s, client: 0, kind: PUT, value: payload}]}
            duration: 4s
            """), 1);
        DebugConsole console = new DebugConsole(
                debugger, Capsule.read(capsule).violation(), new CommandSession(new Terminal(stream, stream)));

        assertThat(typed(console, "filter client 3 PAYLOAD", "step")).contains("client 3 receives Invoke");
        long invocation = debugger.event();
        assertThat(typed(console, "step")).contains("no later event matches");
        assertThat(debugger.event()).isEqualTo(invocation);
        assertThat(typed(console, "time 4s", "filter AppendEntries payload appends", "list")
                        .lines())
                .filteredOn(line -> line.startsWith("#"))
                .hasSize(2);
        assertThat(typed(console, "last-write 1 commitIndex")).contains("node 1 receives", "server.commitIndex: 2 → 3");
        assertThat(typed(console, "last-write 1 storage log[2]")).contains("log[2]: (none) → ", "payload");
        assertThat(typed(console, "show 1 commitIndex")).contains("server.commitIndex = 2");
        assertThat(typed(console, "last-write 1 options")).contains("is ambiguous: server.options, ");
        assertThat(typed(console, "last-write 1 comit")).contains("field=comit must be a field of the node");
        assertThat(typed(console, "last-write 1")).contains("needs a node and a field");
    }

    /** Returns the output of the last line. */
    private String typed(DebugConsole console, String... lines) {
        for (String line : lines) {
            printed.reset();
            console.execute(line);
        }
        return printed();
    }

    @Test
    void aShrunkScenarioGetsANameThatIsNoInput() {
        Run run = Runner.prepare(TwoLiars.scenario(), 3);
        Capsule failed = Capsule.of(run, run.execute(ProgressListener.NONE));
        Path capsule = failed.write(folder);
        Path explored = ShrunkFiles.beside(capsule, failed, file -> false).scenario();
        Path shrunk = ShrunkFiles.write(capsule, failed, folder, input -> false).scenario();

        assertThat(ShrunkFiles.beside(capsule, failed, explored::equals).scenario())
                .exists()
                .isNotEqualTo(explored);
        assertThat(ShrunkFiles.write(capsule, failed, folder, shrunk::equals).scenario())
                .exists()
                .isNotEqualTo(shrunk);
    }

    @Test
    void shrinkingReplacesOnlyTheUneditedFilesOfItsOwnFailure() throws IOException {
        List<Capsule> failed = Stream.of(3, 4, 5)
                .map(seed -> Runner.prepare(TwoLiars.scenario(), seed))
                .map(run -> Capsule.of(run, run.execute(ProgressListener.NONE)))
                .toList();
        Path original = Path.of("capsule-same-seed-1.json");
        Path out = folder.resolve("shrunk");
        ShrunkFiles first = ShrunkFiles.write(original, failed.get(0), out, input -> false);
        ShrunkFiles other = ShrunkFiles.write(original, failed.get(1), out, input -> false);

        assertThat(out.toFile().list()).hasSize(6);
        assertThat(ShrunkFiles.write(original, failed.get(1), out, input -> false))
                .isEqualTo(other);
        assertThat(ShrunkFiles.write(first.capsule(), failed.get(2), out, input -> false))
                .as("a search that continues")
                .isEqualTo(first);

        Files.writeString(other.scenario(), "edited");
        Files.writeString(other.test(), "edited");
        ShrunkFiles.write(original, failed.get(1), out, input -> false);
        assertThat(List.of(other.scenario(), other.test()))
                .allSatisfy(file -> assertThat(file).hasContent("edited"));
    }

    @Test
    void aShrunkScenarioRunsWithItsSeed() {
        Run run = Runner.prepare(TwoLiars.scenario(), 3);
        Capsule failed = Capsule.of(run, run.execute(ProgressListener.NONE));
        String scenario = ShrunkFiles.beside(failed.write(folder), failed, file -> false)
                .scenario()
                .toString();

        assertThat(execute("run", scenario, "--out", folder.resolve("a").toString()))
                .isEqualTo(ExitCode.FAILED);
        assertThat(printed().lines().findFirst().orElseThrow()).endsWith(", seed 3");
        printed.reset();
        execute("run", scenario, "--seed", "1", "--out", folder.resolve("b").toString());
        assertThat(printed().lines().findFirst().orElseThrow()).endsWith(", seed 1");
    }

    private void requireRefused(String reason, String... words) {
        printed.reset();
        assertThat(execute(words)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(printed().lines()).singleElement().asString().contains(reason);
    }

    private int execute(String... words) {
        return Verbose.execute(words, stream, stream);
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }
}
