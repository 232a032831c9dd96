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
class PbftConformanceTest {

    private static final String SCENARIO = """
        name: recorded
        protocol: pbft
        nodes: 4
        clients: 1
        duration: 6500ms
        options: {viewChangeTimeout: 500ms, log: {checkpointInterval: 4}}
        workload:
          openLoop: {rate: 5, start: 500ms}
        faults:
          - crash: {node: 0, at: 2s, restartAfter: 3s}
        """;

    private final PbftRecorder recorder = record();

    @TempDir
    private Path folder;

    @Test
    void aRunWithViewChangesIsABehaviourOfTheSpecification() {
        TraceCheck.Verdict verdict = follow(recorder.events());

        assertThat(recorder.events()).anyMatch(event -> event.contains("new view"));
        assertThat(verdict.accepted())
                .as("event %s: %s", verdict.followed(), verdict.output())
                .isTrue();
    }

    @Test
    void aNewViewThatDropsAPreparedBatchIsNot() {
        List<String> events = new ArrayList<>(recorder.events());
        int changed = TraceCheck.firstOf(events, "new view");
        events.set(changed, events.get(changed).replaceFirst("chosen \\|-> <<(\\d+), .*>>", "chosen |-> <<$1>>"));

        TraceCheck.Verdict verdict = follow(events);

        assertThat(verdict.accepted()).isFalse();
        assertThat(verdict.followed()).isEqualTo(changed);
    }

    private TraceCheck.Verdict follow(List<String> events) {
        return new TraceCheck(
                        "PbftTrace", List.of("Pbft", "PbftTrace"), recorder.constants(), List.of("Agreement"), folder)
                .follow(recorder.start(), events);
    }

    private static PbftRecorder record() {
        Scenario scenario = Scenario.fromYaml(SCENARIO);
        PbftRecorder recorder = new PbftRecorder(scenario.nodes());
        RunResult result = Runner.prepare(scenario, 1, List.of(recorder)).execute(ProgressListener.NONE);
        assertPassed(result);
        return recorder;
    }
}
