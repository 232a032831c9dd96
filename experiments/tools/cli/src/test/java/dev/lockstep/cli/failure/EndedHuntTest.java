package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is left of a hunt whose process is told to end. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("slow")
@Tag("full")
class EndedHuntTest {

    @TempDir
    private Path folder;

    private Process process;

    @BeforeEach
    void startAHuntThatFindsSomething() throws IOException {
        process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.lockstep.cli.Lockstep",
                        "explore",
                        "echo-test",
                        "--strategy",
                        "random",
                        "--set",
                        "options.breakAfter=100",
                        "--seeds",
                        "1..1000000",
                        "--out",
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output.txt").toFile())
                .start();
        while (!Files.exists(folder.resolve("capsule-echo-test-seed-1.json"))) {
            assertThat(process.isAlive()).as(output()).isTrue();
            Thread.onSpinWait();
        }
    }

    @AfterEach
    void endTheProcess() {
        process.destroyForcibly();
    }

    @Test
    void itKeepsWhatItHasFound() throws Exception {
        process.destroy();
        assertThat(process.waitFor()).as("128 and the number of the signal").isEqualTo(143);
        assertThat(output()).contains("answer-limit", "CHECKS FAILED in 1 way").doesNotContain("Exception");
        assertThat(folder.resolve("EchoTestSeed1Test.java")).exists();
        assertThat(folder.resolve("hunt-echo-test.json")).exists();
    }

    private String output() throws IOException {
        return Files.readString(folder.resolve("output.txt"));
    }
}
