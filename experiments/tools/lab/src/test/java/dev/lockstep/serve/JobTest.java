package dev.lockstep.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.recording.Recorder;
import dev.lockstep.recording.SessionPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobTest {

    @Test
    void aJobIsOverOnlyOnceItsSessionIsClosed(@TempDir Path directory) throws IOException {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, workload: {openLoop: {rate: 10}}, duration: 2s}");
        Job job = new Job("1", scenario, 1, Map.of(), Thresholds.none());
        List<Job.State> statesWhileClosing = new ArrayList<>();
        // A recorder that cannot write warns when it is closed.
        Recorder recorder = Recorder.begin(
                new HistoryFiles(Files.createFile(directory.resolve("file")).resolve("history.duckdb")),
                new SessionPlan("run", List.of("run"), scenario.name(), 1),
                warning -> statesWhileClosing.add(job.view(0).state()));

        job.run(recorder, "", alert -> {});

        assertThat(statesWhileClosing).containsExactly(Job.State.RUNNING);
        assertThat(job.view(0).state()).isEqualTo(Job.State.HELD);
    }
}
