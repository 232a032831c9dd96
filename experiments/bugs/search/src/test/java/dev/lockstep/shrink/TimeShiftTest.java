package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Script;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimeShiftTest {

    private static final Scenario ROUNDS = Scenario.fromYaml("""
        protocol: abd
        nodes: 3
        clients: 1
        workload:
          script:
            - {at: 500ms, client: 0, kind: PUT, value: before}
            - {at: 2500ms, client: 0, kind: PUT, value: within}
            - {at: 4500ms, client: 0, kind: PUT, value: after}
        faults:
          - pause: {node: 0, at: 1s, lasts: 4s}
          - pause: {node: 1, at: 2s, lasts: 1s}
          - crash: {node: 2, at: 2000001us, restartAfter: 3s}
          - pause: {node: 1, at: 4s, lasts: 1s}
        duration: 6s
        """);

    @Test
    void theLastPartBeforeAViolationMovesToTheStartOfAGeneratedLoad() {
        String yaml = "{protocol: echo, clients: 1, workload: {closedLoop: {start: 1s}}, faults: [%s], duration: %s}";
        Scenario late = Scenario.fromYaml(yaml.formatted(
                "{pause: {node: 0, at: 2s, lasts: 1s}}, {crash: {node: 1, at: 5s}}, {crash: {node: 2, at: 15s}}",
                "30s"));

        assertThat(TimeShift.lastPart(4, Duration.ofSeconds(17), late))
                .containsExactly(Scenario.fromYaml(
                        yaml.formatted("{crash: {node: 1, at: 1s}}, {crash: {node: 2, at: 3s}}", "6004ms")));
    }

    @Test
    void aBurstOfFaultsBeginsOneRound() {
        assertThat(TimeShift.rounds(ROUNDS)).extracting(Duration::toSeconds).containsExactly(1L, 2L, 4L);
    }

    @Test
    void cuttingARoundDropsWhatIsWithinItShortensWhatOverlapsItAndMovesTheRest() {
        assertThat(TimeShift.withoutRounds(1, 2, ROUNDS)).containsExactly(Scenario.fromYaml("""
            protocol: abd
            nodes: 3
            clients: 1
            workload:
              script:
                - {at: 500ms, client: 0, kind: PUT, value: before}
                - {at: 2500ms, client: 0, kind: PUT, value: after}
            faults:
              - pause: {node: 0, at: 1s, lasts: 2s}
              - crash: {node: 2, at: 2s, restartAfter: 1000001us}
              - pause: {node: 1, at: 2s, lasts: 1s}
            duration: 4s
            """));
    }

    @Test
    void valuesWhoseBytesAreFollowedKeepTheirText() {
        Script script = (Script) ROUNDS.workload();
        assertThat(ScriptSimplifier.simplerValues(script, true)).containsOnly(script);
        assertThat(ScriptSimplifier.simplerValues(script, false)).anyMatch(simpler -> !simpler.equals(script));
    }
}
