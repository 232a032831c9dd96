package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.execution.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
        Files.writeString(directory.resolve("scenario.yaml"), """
                protocol: server
                nodes: 1
                options:
                  mainClass: org.example.toyserver.LeakingServer
                  client: {className: org.example.toyserver.ToyClient, settings: {port: 7000}}
                """);
        assertThat(outputOf(command, collector, directory, ExitCode.BAD_INPUT))
                .contains("lockstep: out of memory")
                .doesNotContain("UncaughtExceptionHandler");
    }

    /** The run keeps 63 MB, in an old generation of 64 MB, so it deserves its warning. */
    @Test
    void aPartitionOfHundredsOfRaftNodesFits(@TempDir Path directory) throws Exception {
        writePartition(directory, 700);
        assertThat(outputOf("run", "Serial", directory, 0)).contains("all checks held", "may run out of memory");
    }

    @Test
    void aPartitionThatFitsWithRoomToSpareHasNoWarning(@TempDir Path directory) throws Exception {
        writePartition(directory, 600);
        assertThat(outputOf("run", "Serial", directory, 0))
                .contains("all checks held")
                .doesNotContain("memory");
    }

    @Test
    void aPartitionThatDoesNotFitIsNamedBeforeAndAfterTheRun(@TempDir Path directory) throws Exception {
        writePartition(directory, 1_400);
        assertThat(outputOf("run", "Serial", directory, ExitCode.BAD_INPUT))
                .contains("may run out of memory because of the partition at 3s", "Likely cause: the partition at 3s")
                .doesNotContain("open-loop");
    }

    @Test
    @Tag("full")
    void aStudyWarnsOfItToo(@TempDir Path directory) throws Exception {
        writePartition(directory, 1_400);
        assertThat(outputOf("sweep", "Serial", directory, ExitCode.BAD_INPUT))
                .contains("may run out of memory because of the partition at 3s");
    }

    private static void writePartition(Path directory, int nodes) throws Exception {
        Files.writeString(directory.resolve("scenario.yaml"), """
                protocol: raft
                workload: {openLoop: {rate: 2}}
                faults: [partition: {at: 3s, lasts: 10s, groups: [30%, rest]}]
                duration: 20s
                nodes:\s""" + nodes);
    }

    private static String outputOf(String command, String collector, Path directory, int exitCode) throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder builder = ChildJvm.builder(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx96m",
                "-XX:+Use" + collector + "GC",
                "-cp",
                System.getProperty("java.class.path"),
                Lockstep.class.getName(),
                command,
                "scenario.yaml"));
        builder.environment().put("LOCKSTEP_HISTORY", "none");
        Process lockstep = builder.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(lockstep.waitFor()).isEqualTo(exitCode);
            return Files.readString(output);
        } finally {
            lockstep.destroyForcibly();
        }
    }
}
