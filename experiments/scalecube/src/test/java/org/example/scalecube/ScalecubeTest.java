package org.example.scalecube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import org.junit.jupiter.api.Test;

class ScalecubeTest {

    private static RunResult run(String options) {
        String yaml = """
            protocol: scalecube
            nodes: 3
            clients: 0
            options: {deadline: 12s, %s}
            duration: 38s
            faults: [{crash: {node: 2, at: 3s, restartAfter: 15s}}]
            checks: {synchronousHop: 100ms, undecided: FAIL}
            """;
        return Runner.run(Scenario.fromYaml(yaml.formatted(options)), 1);
    }

    private static String violationWith(String options) {
        return run(options).violations().get(0).text();
    }

    @Test
    void aCrashedMemberIsRemovedAndJoinsAgainAndTheRunRepeats() {
        RunResult result = run("");

        assertThat(result.violations()).extracting(Violation::text).isEmpty();
        assertThat(run("").fingerprint()).isEqualTo(result.fingerprint());
    }

    @Test
    void eachCheckFailsWithBadSettings() {
        assertThat(violationWith("suspicionMult: 30")).contains("still lists the crashed member");
        assertThat(violationWith("gossipRepeatMult: 0")).contains("reached only");
    }
}
