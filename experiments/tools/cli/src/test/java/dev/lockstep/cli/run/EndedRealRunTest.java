package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what a run on real threads leaves behind when its process is terminated. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("slow")
@Tag("full")
class EndedRealRunTest {

    @TempDir
    private Path folder;

    private Process process;

    @AfterEach
    void endTheProcess() {
        process.destroyForcibly();
    }

    @Test
    void itStartsItsThreadsWithoutSimulatingFirstAndKeepsTheirResults() throws Exception {
        process = start(
                "--set",
                "duration=1d",
                "--set",
                "eventLimit=1000000000000",
                "--warm-up",
                "0s",
                "--metrics-port",
                "0",
                "--history",
                "none",
                "--verbose");
        assertThat(ended())
                .contains("The runs cover different parts of the scenario", "virtual time", "no verdict: interrupted")
                .doesNotContain("all checks held");
    }

    private Process start(String... more) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.lockstep.cli.Lockstep",
                "real",
                "echo-test");
        builder.command().addAll(List.of(more));
        return builder.redirectErrorStream(true)
                .redirectOutput(output().toFile())
                .start();
    }

    /** Ends the process when it has begun, and returns what it has printed. */
    private String ended() throws Exception {
        Matcher url = Pattern.compile("metrics at (\\S+)\\R").matcher("");
        while (!url.reset(Files.readString(output())).find() || !hasSample(url.group(1))) {
            assertThat(process.isAlive()).as(Files.readString(output())).isTrue();
            Thread.onSpinWait();
        }
        process.destroy();
        assertThat(process.waitFor()).as("128 and the number of the signal").isEqualTo(143);
        return Files.readString(output());
    }

    private static boolean hasSample(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("lockstep_heap_used_bytes");
        }
    }

    private Path output() {
        return folder.resolve("output.txt");
    }
}
