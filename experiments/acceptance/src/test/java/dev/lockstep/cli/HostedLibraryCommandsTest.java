package dev.lockstep.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.Jdk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the commands make of deadlocks, log lines, rejected libraries and other JDKs. Plain nodes report them here. */
class HostedLibraryCommandsTest {
    private static final String SUMMARY = "2 threads wait for each other";
    private static final String FRAME = "at org.example.Left.run";
    private static final String THIS_JDK = "JDK " + Jdk.current().version();

    @TempDir
    private Path directory;

    private record Output(int exitCode, String out, String err) {}

    private static Output execute(String... words) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Output(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    private String scenario(String bug, int at) throws IOException {
        String yaml = "{name: hosted, protocol: faulty, nodes: 3, clients: 2, duration: 300ms,"
                + " workload: {closedLoop: {start: 0s}}, options: {bug: " + bug + ", at: " + at + "}}";
        return Files.writeString(directory.resolve("hosted.yaml"), yaml).toString();
    }

    private Path deadlockCapsule() throws IOException {
        Output run = execute("run", scenario("DEADLOCK", 40), "--out", directory.toString());
        assertThat(run.exitCode).isEqualTo(ExitCode.FAILED);
        assertThat(run.out).contains("violation of deadlock", SUMMARY + "\n").containsOnlyOnce(FRAME);
        return directory.resolve("capsule-hosted-seed-1.json");
    }

    private static void replace(Path file, String text, String replacement) throws IOException {
        String content = Files.readString(file);
        assertThat(content).contains(text);
        Files.writeString(file, content.replace(text, replacement));
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "run SCENARIO",
                "run SCENARIO --trials 3",
                "explore SCENARIO --seeds 1..4 --out OUT",
                "sweep SCENARIO --set clients=1,2 --seeds 1..2",
                "compare SCENARIO --arm clients=1 --seeds 1..2"
            })
    void aLibraryThatCannotBeSimulatedIsBadInput(String command) throws IOException {
        String scenario = scenario("UNSUPPORTED", 1);
        String[] words = command.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace("OUT", directory.toString()).replace("SCENARIO", scenario);
        }

        Output output = execute(words);

        assertThat(output.err)
                .containsOnlyOnce("lockstep: the library opens a socket")
                .doesNotContain("\tat ");
        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replay", "explain", "shrink"})
    void soIsItsCapsule(String command) throws IOException {
        Path capsule = deadlockCapsule();
        replace(capsule, "DEADLOCK", "UNSUPPORTED");

        Output output = execute(command, capsule.toString());

        assertThat(output.err).containsOnlyOnce("lockstep: the library opens a socket");
        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
    }

    @Test
    void aDeadlockReplaysAndShrinksWithItsStacks() throws IOException {
        String capsule = deadlockCapsule().toString();

        assertThat(execute("replay", capsule).out).contains("reproduced: " + SUMMARY, FRAME);
        assertThat(execute("shrink", capsule, "--runs", "10").out).contains("violation of deadlock", FRAME);
    }

    @Test
    void aSweepListsADeadlockInOneLine() throws IOException {
        Output sweep = execute(
                "sweep",
                scenario("DEADLOCK", 1),
                "--set",
                "clients=1,2",
                "--seeds",
                "1..1",
                "--out",
                directory.resolve("sweep").toString());

        assertThat(sweep.out).contains(SUMMARY).doesNotContain(FRAME);
    }

    @Tag("ci")
    @Test
    void explainShowsTheStacksAndTheLogAroundTheFailure() throws IOException {
        String capsule = deadlockCapsule().toString();
        Path page = directory.resolve("page.html");
        Path log = directory.resolve("all.log");
        String line = "WARN  [worker-1] org.example.Server: got <b>Request";

        String usual = execute("explain", capsule, "--picture", page.toString(), "--picture", log.toString()).out;
        String all = execute("explain", capsule, "--log-lines", "all").out;

        assertThat(usual).containsOnlyOnce(FRAME).containsPattern("\\d\\.\\d{6} s  node \\d  WARN ");
        assertThat(usual.lines().filter(text -> text.contains(line))).hasSize(30);
        assertThat(all).containsPattern("library log, (\\d{2,}) of \\1 lines").contains(Files.readString(log));
        assertThat(Files.readString(page)).contains("got &lt;b&gt;Request").doesNotContain("<b>Request", "LogLine");
        assertThat(execute("explain", capsule, "--log-lines", "none").out).doesNotContain("library log", line);
        assertThat(execute("explain", capsule, "--log-lines", "-1").exitCode).isEqualTo(ExitCode.BAD_INPUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replay", "explain", "shrink --runs 2"})
    void aCapsuleOfAnotherFeatureVersionStillShowsItsFailure(String command) throws IOException {
        Path capsule = deadlockCapsule();
        replace(capsule, THIS_JDK, "JDK 17.0.15+6");

        Output output = execute(ObjectArrays.concat(command.split(" ", -1), capsule.toString()));

        assertThat(output.out).as(output.err).contains(SUMMARY);
        assertThat(output.exitCode).isEqualTo(command.equals("explain") ? ExitCode.HELD : ExitCode.FAILED);
    }

    @Test
    void anotherUpdateIsNamedOnlyIfTheRunDiffers() throws IOException {
        Path capsule = deadlockCapsule();
        String update = "JDK " + Jdk.current().feature() + ".0.999";
        replace(capsule, THIS_JDK, update);
        assertThat(execute("replay", capsule.toString()).out)
                .contains("\nreproduced: ")
                .doesNotContain(update);

        replace(capsule, Capsule.read(capsule).fingerprint(), "0123456789abcdef");

        assertThat(execute("replay", capsule.toString()).out)
                .contains(update, THIS_JDK)
                .doesNotContain("written by lockstep");
        assertThat(execute("explain", capsule.toString()).out).contains(update, THIS_JDK);
    }

    @Test
    void otherCapsulesNameNoJdk() throws IOException {
        execute("run", scenario("REPLICA", 1), "--out", directory.toString());

        assertThat(Capsule.read(directory.resolve("capsule-hosted-seed-1.json")).lockstepVersion())
                .doesNotContain("JDK");
    }

    @Test
    void aBaselineOfAnotherFeatureVersionIsRejectedUnlessItIsOfAnEarlierRevision() throws IOException {
        Path baseline = directory.resolve("baseline.json");
        Path suite = Files.writeString(
                directory.resolve("suite.yaml"),
                "cases: [{name: hosted, category: latency, target: [], acceptable: [], critical: [], scenario: "
                        + Files.readString(Path.of(scenario("DEADLOCK", 1_000_000))) + "}]");
        Output saved = execute("baseline", "save", baseline.toString(), "--suite", suite.toString(), "--quick");
        assertThat(saved.exitCode).as(saved.err).isZero();
        replace(baseline, THIS_JDK, "JDK 99");

        Output output = execute("baseline", "compare", baseline.toString());

        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(output.err)
                .contains("the baseline was written on JDK 99 of ", "save the baseline again")
                .doesNotContain("JAVA_HOME");

        Files.writeString(baseline, Files.readString(baseline).replaceAll("(runtimeRevision\" ?: ?)\\d+", "$110"));
        Output earlier = execute("baseline", "compare", baseline.toString());
        assertThat(earlier.out).as(earlier.err).contains("revision 10");
        assertThat(earlier.exitCode).isZero();
    }

    @Tag("ci")
    @Test
    void realSaysThatItDoesNotMeasureTheLibrary() throws IOException {
        assertThat(execute("real", scenario("DEADLOCK", 1), "--out", directory.toString()).out)
                .contains("the library's own threads stay simulated", "violation of deadlock");
    }

    @Test
    void doctorDoesNotCompareFeatureVersions() throws IOException {
        Files.createDirectory(directory.resolve("bin"));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"99.0.1\"\n");

        Output output = execute("doctor", scenario("DEADLOCK", 1), "--jdk", directory.toString());

        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(output.err)
                .contains("but is a JDK 99: a library with its own threads")
                .doesNotContain("JAVA_HOME");
    }

    @Test
    void doctorRejectsAJdkThatCannotRunLockstep() throws IOException {
        Files.createDirectory(directory.resolve("bin"));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");

        Output output = execute("doctor", "raft-quorums", "--jdk", directory.toString());

        assertThat(output.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(output.err).contains("must be a JDK 25 or newer, but is a JDK 17");
    }
}
