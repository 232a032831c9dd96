package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A known failure covers what it names, and a known crash only its own outage. */
@Tag("slow")
class KnownFailureMatrixTest {

    @TempDir
    private static Path classes;

    static Stream<Arguments> cells() {
        return Stream.of("throws: 0", "throws: 5", "throws: 75", "repeats: 3")
                .flatMap(known -> Stream.of("", "'..+'", "'[2-7]0'", "21").map(drops -> Arguments.of(known, drops)));
    }

    /** The node restarts after the first two crashes, and stays down after the third. */
    @ParameterizedTest
    @MethodSource("cells")
    void aLossFailsUnlessItIsPartOfTheKnownFailure(String known, String drops) {
        RunResult result = relay(known + (drops.isEmpty() ? "" : ", drops: " + drops), "poisoned message|and again by");
        if (drops.isEmpty()) {
            assertThat(result.status()).as("%s", result.checks()).isEqualTo(CheckStatus.UNDECIDED);
        } else {
            assertThat(result.violations())
                    .extracting(violation -> violation.facts().rule())
                    .containsExactly("message-lost");
        }
    }

    @Test
    void aKnownSymptomNamesTheCheckThatItSwitchesOff() {
        assertThat(relay("drops: 21", "is lost").checks())
                .extracting(CheckResult::name)
                .contains("known failure T switched off delivery");
    }

    @ParameterizedTest
    @CsvSource({"in group 0, FAILED", "in group 1, FAILED", "in group, UNDECIDED"})
    void aKnownViolationCoversNoOtherGroup(String message, CheckStatus expected) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: faulty
                groups: 2
                nodes: 6
                clients: 2
                options: {bug: SWALLOWED}
                checks: {known: [{name: T, message: %s}]}
                duration: 3s
                """.formatted(message)), 1);
        assertThat(result.status()).as("%s", result.checks()).isEqualTo(expected);
    }

    /** Server 1 crashes at its start. Server 0 has the defect: it never responds to the write of b. */
    @ParameterizedTest
    @CsvSource({
        "'{restart: {node: 1, at: 1s}}', 50s, FAILED",
        "'{restart: {node: 1, at: 1s}}', 5s, UNDECIDED",
        "'', 50s, UNDECIDED"
    })
    void aKnownCrashCoversAWaitUntilItsNodeHasRecovered(String restart, String time, CheckStatus expected) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: server
                nodes: 3
                clients: 1
                options:
                  jars: ['%s']
                  mainClass: org.example.shards.ShardServer
                  arguments: ['${id}']
                  properties: {throws: 1, hangs: '0 b=.*'}
                  client: {className: org.example.shards.ShardServer$Client}
                workload:
                  script:
                    - {at: 2s, client: 0, kind: PUT, key: a, value: x}
                    - {at: %s, client: 0, kind: PUT, key: b, value: x}
                faults: [%s]
                checks: {recovery: 1s, known: [{name: T, message: first start}]}
                duration: 60s
                """.formatted(classes, time, restart)), 1);
        assertThat(result.checks()).anyMatch(check -> check.name().equals("recovery") && check.status() == expected);
    }

    private static RunResult relay(String properties, String known) {
        return Runner.run(Scenario.fromYaml("""
                protocol: server
                options:
                  jars: ['%s']
                  properties: {%s}
                  kinds: {relay: {mainClass: org.example.shards.Relay}}
                faults: [{restart: {node: 0, at: 7s}}]
                checks: {delivery: {duplicates: false}, undecided: FAIL, known: [{name: T, message: '%s'}]}
                duration: 90s
                """.formatted(classes, properties, known)), 1);
    }
}
