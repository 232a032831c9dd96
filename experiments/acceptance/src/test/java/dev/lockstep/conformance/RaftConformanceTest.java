package dev.lockstep.conformance;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("validation")
class RaftConformanceTest {

    private static final String SCENARIO = """
        name: recorded
        protocol: raft
        nodes: 3
        clients: 1
        duration: 8s
        options: {snapshots: {everyEntries: 0}}
        workload:
          openLoop: {rate: 20, start: 500ms}
        faults:
          - crash: {node: leader, at: 2s, restartAfter: 2s}
          - isolate: {node: leader, at: 5s, lasts: 1s}
        """;

    private final RaftRecorder recorder = record();

    @TempDir
    private Path folder;

    @Test
    void aRunWithElectionsACrashAndAPartitionIsABehaviourOfTheSpecification() {
        TraceCheck.Verdict verdict = follow(recorder.events());

        assertThat(verdict.accepted())
                .as("event %s: %s", verdict.followed(), verdict.output())
                .isTrue();
    }

    @Test
    void aCommitIndexThatIsOneTooHighIsNot() {
        List<String> events = new ArrayList<>(recorder.events());
        int changed = TraceCheck.firstOf(events, "commit");
        String event = events.get(changed);
        long index = Long.parseLong(event.replaceAll(".*index \\|-> (\\d+).*", "$1"));
        events.set(changed, event.replace("index |-> " + index, "index |-> " + (index + 1)));

        TraceCheck.Verdict verdict = follow(events);

        assertThat(verdict.accepted()).isFalse();
        assertThat(verdict.followed()).isEqualTo(changed);
    }

    private TraceCheck.Verdict follow(List<String> events) {
        return new TraceCheck(
                        "RaftTrace",
                        List.of("Raft", "RaftTrace"),
                        recorder.constants(),
                        List.of("ElectedByQuorum", "LeadersHaveTheirLog", "StateMachineSafety"),
                        folder)
                .follow(recorder.start(), events);
    }

    private static RaftRecorder record() {
        Scenario scenario = Scenario.fromYaml(SCENARIO);
        RaftRecorder recorder = new RaftRecorder(scenario.nodes());
        RunResult result = Runner.prepare(scenario, 1, List.of(recorder)).execute(ProgressListener.NONE);
        assertPassed(result);
        return recorder;
    }
}
