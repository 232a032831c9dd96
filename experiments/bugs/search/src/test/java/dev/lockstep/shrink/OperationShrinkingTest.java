package dev.lockstep.shrink;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Recording;
import dev.lockstep.story.Story;
import dev.lockstep.workload.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationShrinkingTest {

    /** The write reaches only node 0 at first. One read asks that node; the next one cannot. */
    private static final String INVERSION = """
        protocol: abd
        nodes: 3
        clients: 3
        network: {ordering: DATAGRAM, topology: {mesh: {delay: 10ms}}}
        workload:
          script:
            - {at: 100ms, client: 0, kind: PUT, value: a}
            - {at: 200ms, client: 1, kind: GET}
            - {at: 300ms, client: 0, kind: PUT, value: b}
            - {at: 400ms, client: 1, kind: GET}
            - {at: 500ms, client: 2, kind: GET}
        faults:
          - degrade: {from: [3], to: [1, 2], loss: 1, at: 315ms, lasts: 1s}
          - degrade: {from: [4], to: [2], loss: 1, at: 315ms, lasts: 1s}
          - degrade: {from: [5], to: [0], loss: 1, at: 315ms, lasts: 1s}
        duration: 3s
        checks: {linearizability: true}
        """;

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"openLoop: {rate: 300", "closedLoop: {outstanding: 2"})
    void aReadWithoutWriteBackShrinksToAtMostSixOperations(String loop) {
        Scenario scenario = Scenario.fromYaml("""
            protocol: abd
            nodes: 3
            clients: 3
            network: {ordering: DATAGRAM, topology: {mesh: {delay: {exponential: {mean: 5ms}}}}}
            workload: {%s, start: 100ms, operations: {keys: {count: 1}}}}
            duration: 1s
            checks: {linearizability: true}
            """.formatted(loop));
        long seed = LongStream.rangeClosed(1, 100)
                .filter(candidate -> !Runner.run(scenario, candidate).held())
                .findFirst()
                .orElseThrow();
        Violation violation = Runner.run(scenario, seed).violations().get(0);

        Capsule capsule = new Shrinker(new ShrinkLimits(200, Long.MAX_VALUE, 1))
                .shrink(scenario, seed, violation, ShrinkListener.NONE)
                .capsule();

        Scenario shrunk = Scenario.fromYaml(ScenarioText.whole(capsule.resolvedScenario(), paths -> {}));
        assertThat(((Script) shrunk.workload()).operations()).hasSizeBetween(3, 6);
        assertThat(Runner.run(shrunk, seed).violations()).containsExactly(capsule.violation());
        Scenario fixed = shrunk.toBuilder()
                .options(new AbdRegister.Options(Duration.ofMillis(200), true))
                .build();
        assertPassed(Runner.run(fixed, seed));
    }

    @Tag("ci")
    @Test
    void theExplanationShowsBothWritesAndEndsAtTheConflict(@TempDir Path directory) throws IOException {
        Scenario scenario = Scenario.fromYaml(INVERSION);
        Violation violation = Runner.run(scenario, 1).violations().get(0);
        Recording recording = Recording.of(scenario, 1, violation, Recording.USUAL_EVENTS, ProgressListener.NONE);

        assertThat(recording.story(2 * Story.USUAL_SENTENCES).text())
                .containsSubsequence(
                        "client 3 sends Store for operation 2, which reaches node 0",
                        "lost on the way to node 1, node 2",
                        "conflicting operations",
                        "put k0 \"a\"",
                        "put k0 \"b\"",
                        "get k0 → \"b\"",
                        "✗ client 5  operation 4",
                        "operation 3 completed before operation 4 was invoked")
                .doesNotContain("operation 1", "3.000 s");
        Path picture = directory.resolve("run.html");
        recording.write(picture, Recording.USUAL_EVENTS);
        assertThat(Files.readString(picture)).contains("<pre id=\"conflict\"", "put k0 &quot;b&quot;");
    }
}
