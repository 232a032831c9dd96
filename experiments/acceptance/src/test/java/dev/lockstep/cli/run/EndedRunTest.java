package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is left of a simulation whose process receives SIGTERM. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("slow")
class EndedRunTest {

    @TempDir
    private Path folder;

    @Test
    void itPrintsAndSavesTheResultSoFar() throws Exception {
        Path output = folder.resolve("output.txt");
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.lockstep.cli.Lockstep",
                        "run",
                        "raft-quorums",
                        "--set",
                        "duration=1000d",
                        "--history",
                        "none",
                        "--out",
                        folder.resolve("out").toString(),
                        "--report",
                        folder.resolve("run.md").toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await(process, () -> output.toFile().length() > 0);
            Duration simulating = cpu(process).plusSeconds(1);
            await(process, () -> cpu(process).compareTo(simulating) > 0);
            process.destroy();

            assertThat(process.waitFor()).isEqualTo(143);
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(output))
                .contains("checks and metrics cover only that time", "fingerprint")
                .doesNotContain("Exception");
        assertThat(Files.readString(folder.resolve("out/run.json"))).contains("\"STOPPED\"");
        assertThat(folder.resolve("run.md")).content().contains("checks and metrics cover only that time");
    }

    private static void await(Process process, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(process.isAlive()).isTrue();
            Thread.onSpinWait();
        }
    }

    private static Duration cpu(Process process) {
        return process.info().totalCpuDuration().orElseThrow();
    }
}
