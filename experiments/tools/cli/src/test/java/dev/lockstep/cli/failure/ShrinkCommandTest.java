package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.google.common.collect.Iterables;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import tools.jackson.databind.JsonNode;

@Tag("ci")
class ShrinkCommandTest {

    @TempDir
    private Path folder;

    private Path capsule;

    @BeforeEach
    void failUnderFaultsThatHaveNothingToDoWithIt() {
        Output output = execute(
                "run",
                "echo-test",
                "--set",
                "options.breakAfter=100",
                "--set",
                "faults=[{pause: {node: 1, at: 1s, lasts: 10ms}}, {crash: {node: 0, at: 1900ms}}]",
                "--out",
                folder.toString());
        assertThat(output.exitCode).isEqualTo(1);
        capsule = folder.resolve("capsule-echo-test-seed-1.json");
    }

    @Test
    void leavesACapsuleAScenarioAndATest() throws IOException {
        Output output = execute("shrink", capsule.toString());

        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out).contains("\n0 of 2 steps left").contains("violation of answer-limit");
        assertThat(Iterables.getLast(output.out.lines().toList()).replace("\"", ""))
                .contains("replay " + folder.resolve("capsule-echo-test-seed-1-shrunk.json"));
        assertThat(execute(
                                "replay",
                                folder.resolve("capsule-echo-test-seed-1-shrunk.json")
                                        .toString())
                        .out)
                .contains("\nreproduced: ");
        Path scenario = folder.resolve("echo-test-seed-1-shrunk.yaml");
        assertThat(Files.readString(scenario)).hasLineCount(10).contains("\nseed: 1\n", "\nruntimeRevision: ");
        assertThat(execute("run", scenario.toString(), "--out", folder.toString()).out)
                .contains("answer-limit");
    }

    @Tag("full")
    @Test
    void anUnfinishedSearchPrintsTheCommandThatContinuesIt() {
        String shrunk = folder.resolve("capsule-echo-test-seed-1-shrunk.json").toString();

        String first = execute("shrink", capsule.toString(), "--runs", "1").out;

        assertThat(first).contains("shrinking did not finish: run limit reached");
        assertThat(first.lines()).anyMatch(line -> line.startsWith("continue ") && line.contains("shrink " + shrunk));
        assertThat(execute("shrink", shrunk).out).contains("\n0 of ").doesNotContain("did not finish", "\ncontinue ");
    }

    @Test
    void theLimitOnEventsEndsTheSearch() {
        assertThat(execute("shrink", capsule.toString(), "--events", "1").out)
                .contains("after 1 candidate run", "shrinking did not finish: event limit reached");
    }

    @Test
    void theTestFailsForTheSameReason() throws Exception {
        execute("shrink", capsule.toString());
        Path source = folder.resolve("EchoTestSeed1Test.java");

        int errors = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        folder.toString(),
                        source.toString());

        assertThat(errors).isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            TestExecutionSummary.Failure failure = failureOf(loader.loadClass("EchoTestSeed1Test"));
            assertThat(failure.getTestIdentifier().getDisplayName())
                    .isEqualTo("aFaultFreeRunDoesNotBreakAnswerLimit()");
            assertThat(failure.getException()).hasMessageContaining("answer-limit");
        }
    }

    @Test
    void jsonIsOneObjectAndNothingElse() {
        Output output = execute(
                "shrink",
                capsule.toString(),
                "--json",
                "--out",
                folder.resolve("there").toString());

        assertThat(output.out.lines()).hasSize(1);
        JsonNode result = LockstepMapper.json().readTree(output.out);
        assertThat(result.get("stepsBefore").intValue(0)).isEqualTo(2);
        assertThat(result.get("steps").intValue(0)).isZero();
        assertThat(Path.of(result.get("testFile").stringValue(null))).exists();
        assertThat(output.err).isEmpty();
    }

    @Test
    void whatCannotBeShrunkIsToldInOneLine() throws IOException {
        refuses("--runs 0 must be at least 1", capsule.toString(), "--runs", "0");
        refuses("--events 0", capsule.toString(), "--events", "0");
        refuses("--budget 0s must be above 0", capsule.toString(), "--budget", "0s");
        refuses("--parallel 0 must be between", capsule.toString(), "--parallel", "0");
        refuses("there is no such file", folder.resolve("none.json").toString());
        refuses("supports versions up to 2", changed("\"formatVersion\":2", "\"formatVersion\":9"));
        refuses("protocol=gone", changed("\"protocol\":\"echo\"", "\"protocol\":\"gone\""));
    }

    @Test
    void whatDoesNotFailAnyMoreLeavesNothing() throws IOException {
        Output output = execute("shrink", changed("\"breakAfter\":100", "\"breakAfter\":0"));

        assertThat(output.exitCode).isZero();
        assertThat(output.out).contains("nothing to shrink: the failure no longer reproduces");
    }

    @Test
    void runsAndSweepsShrinkWhatFails() {
        String failing = "options.breakAfter=100";
        Output run = execute("run", "echo-test", "--set", failing, "--shrink", "--out", folder.toString());
        assertThat(run.out).contains("\n0 of 0 steps left");
        Output sweep = execute(
                "sweep", "echo-test", "--set", failing, "--seeds", "1,2", "--shrink", "--out", folder + "/sweep");
        assertThat(sweep.exitCode).isEqualTo(1);
        assertThat(folder.resolve("sweep/capsules/capsule-echo-test-cell-0-seed-1-shrunk.json"))
                .exists();
    }

    @Test
    void aFolderOfCapsulesIsARegressionSuite() throws IOException {
        Output failing = execute("replay", "--all", folder.toString());
        assertThat(failing.exitCode).isEqualTo(1);
        assertThat(failing.out).contains("FAILS", "answer-limit: the same run", "1 of 1 capsule fails");

        Path mended = folder.resolve("mended");
        Files.createDirectory(mended);
        Files.move(Path.of(changed("\"breakAfter\":100", "\"breakAfter\":0")), mended.resolve("capsule-1.json"));
        assertThat(execute("replay", "--all", mended.toString()).exitCode).isZero();
        Files.writeString(mended.resolve("capsule-2.json"), "{");
        Output unreadable = execute("replay", "--all", mended.toString(), "--json");
        assertThat(unreadable.exitCode).isEqualTo(2);
        assertThat(LockstepMapper.json().readTree(unreadable.out)).hasSize(2);
        assertThat(execute("replay", "--all", folder.resolve("none").toString()).exitCode)
                .isEqualTo(2);
    }

    private void refuses(String reason, String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "shrink";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        Output output = execute(all);
        assertThat(output.exitCode).as(output.err).isEqualTo(2);
        assertThat(output.err).contains(reason).hasLineCount(1);
    }

    private String changed(String before, String after) throws IOException {
        String text = Files.readString(capsule);
        assertThat(text).contains(before);
        return Files.writeString(folder.resolve("changed.json"), text.replace(before, after))
                .toString();
    }

    private static TestExecutionSummary.Failure failureOf(Class<?> test) {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(test))
                                .build(),
                        summary);
        return Iterables.getOnlyElement(summary.getSummary().getFailures());
    }

    private static Output execute(String... arguments) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                arguments,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
