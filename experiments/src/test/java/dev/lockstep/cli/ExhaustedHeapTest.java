package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.execution.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("full")
final class ExhaustedHeapTest {

    @ParameterizedTest
    @CsvSource({"run, Serial", "sweep, Serial", "explore, G1"})
    void aServerThatKeepsTheWholeHeapEndsTheCommandAsBadInput(String command, String collector, @TempDir Path directory)
            throws Exception {
        Files.writeString(directory.resolve("leak.yaml"), """
                protocol: server
                nodes: 1
                options:
                  mainClass: org.example.toyserver.LeakingServer
                  client: {className: org.example.toyserver.ToyClient, settings: {port: 7000}}
                """);
        Path output = directory.resolve("output");
        ProcessBuilder builder = ChildJvm.builder(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx96m",
                "-XX:+Use" + collector + "GC",
                "-cp",
                System.getProperty("java.class.path"),
                Lockstep.class.getName(),
                command,
                "leak.yaml"));
        builder.environment().put("LOCKSTEP_HISTORY", "none");
        Process lockstep = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(lockstep.waitFor()).isEqualTo(ExitCode.BAD_INPUT);
            assertThat(output).content().contains("lockstep: out of memory").doesNotContain("UncaughtExceptionHandler");
        } finally {
            lockstep.destroyForcibly();
        }
    }
}
