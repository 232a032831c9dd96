package dev.lockstep.cli.study;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the shell scripts of the Slurm and Kubernetes examples with stand-ins for {@code java} and {@code sbatch}. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class SchedulerExamplesTest {

    private static final Path EXAMPLES = Path.of("../../docs/examples").toAbsolutePath();
    private static final String SLURM = EXAMPLES.resolve("sweep.slurm").toString();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "4, true, 0",
        "4, false, 4",
        "0, true, 0",
        "1, true, 0",
        "1, false, 1",
        "1, , 1",
        "2, , 2",
        "3, true, 3",
        "137, false, 137"
    })
    void aShardSucceedsOnlyIfItReachedAVerdict(int exitCode, Boolean isComplete, int expected) throws Exception {
        standIn("java", "exit " + exitCode);
        standIn("sbatch", "echo \"$@\" >submitted");
        if (isComplete != null) {
            sweepIn("study-shards/0", isComplete);
            sweepIn("shards/0", isComplete);
        }
        String pod = LockstepMapper.yaml()
                .readTree(Files.readString(EXAMPLES.resolve("sweep-kubernetes.yaml")))
                .at("/spec/template/spec/containers/0/args/0")
                .stringValue(null);

        assertThat(bash("-c", pod)).isEqualTo(expected);
        assertThat(bash(SLURM, "study.yaml")).isEqualTo(expected);
        assertThat(directory.resolve("submitted"))
                .content(UTF_8)
                .startsWith("--dependency=afterany:7 ")
                .endsWith(" study.yaml merge\n");
    }

    @ParameterizedTest
    @CsvSource({"0, true, 0, 0", "1, true, 1, 1", "0, true, 1, 1", "2, false, 0, 2", "1, false, 0, 2"})
    void theMergeJobReportsViolationsAndIncompleteShards(int merge, boolean isComplete, int report, int expected)
            throws Exception {
        sweepIn("merged", isComplete);
        standIn("java", "[ \"$1\" = merge ] || exit " + report + "\nmv merged study\nexit " + merge);

        assertThat(bash(SLURM, "study.yaml", "merge")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void slurmRunsAnExplorationToo(boolean isComplete, int expected) throws Exception {
        standIn("java", "echo \"$@\" >arguments\nexit 1");
        standIn("sbatch", "");
        Path shard = Files.createDirectories(directory.resolve("raft-shards/0"));
        Files.writeString(shard.resolve("hunt-raft.json"), "{\"complete\":" + isComplete + "}\n");
        String script = "EXPLORE='--budget 3h' bash \"$0\" \"$@\"";

        assertThat(bash("-c", script, SLURM, "raft")).isEqualTo(expected);
        assertThat(directory.resolve("arguments")).content(UTF_8).startsWith("explore raft --budget 3h --shard 1/2 ");
        assertThat(bash("-c", script, SLURM, "raft", "merge")).isEqualTo(1);
        assertThat(directory.resolve("arguments")).hasContent("merge raft-shards/0/ --out raft");
    }

    private void sweepIn(String name, boolean isComplete) throws Exception {
        Files.writeString(
                Files.createDirectories(directory.resolve(name)).resolve("sweep.json"),
                "{\"complete\":" + isComplete + ",\"scenario\":{\"options\":{\"complete\":true}}}\n");
    }

    private void standIn(String command, String script) throws Exception {
        Path file = Files.writeString(directory.resolve(command), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private int bash(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("bash"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        Map<String, String> environment = builder.environment();
        environment.put("PATH", directory + ":" + System.getenv("PATH"));
        environment.put("LOCKSTEP", "java");
        environment.put("SLURM_ARRAY_JOB_ID", "7");
        environment.put("SLURM_ARRAY_TASK_ID", "0");
        environment.put("SLURM_ARRAY_TASK_MAX", "1");
        environment.put("JOB_COMPLETION_INDEX", "0");
        environment.put("SHARDS", "2");
        return builder.start().waitFor();
    }
}
