package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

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

/** A key or server that is read, or excused, covers no other. The defects are on server 2, and the keys are read in order. */
@Tag("slow")
class FinalReadsMatrixTest {

    private static final String KNOWN_CRASH = "known: [{name: T, message: first start}]";

    @TempDir
    private static Path classes;

    /** Each with the outcome of the check if there is no defect. */
    enum Excuse {
        NONE("", "", "", CheckStatus.PASSED),
        OLD_FAULT("", "{kill: {node: 2, at: 1s, restartAfter: 100ms}}", "", CheckStatus.PASSED),
        OWN_OLD_EXIT("throws: 2", "", "nodeFailures: CRASH, restartFailedAfter: 1s", CheckStatus.PASSED),
        OWN_OLD_KNOWN_CRASH("throws: 2", "{restart: {node: 2, at: 1s}}", KNOWN_CRASH, CheckStatus.PASSED),
        OTHER_HAS_EXITED("throws: 1", "", "nodeFailures: CRASH", CheckStatus.UNDECIDED),
        OTHER_HAS_KNOWN_CRASH("throws: 1", "", KNOWN_CRASH + ", undecided: FAIL", CheckStatus.UNDECIDED),
        FLAKY_READS("flaky: '[12] .'", "", "", CheckStatus.PASSED),
        KNOWN_DIVERGENCE(
                "loses: 1 b", "", "known: [{name: T, message: key b is}], undecided: FAIL", CheckStatus.UNDECIDED);

        private final String properties;
        private final String faults;
        private final String checks;
        private final CheckStatus alone;

        Excuse(String properties, String faults, String checks, CheckStatus alone) {
            this.properties = properties;
            this.faults = faults;
            this.checks = checks;
            this.alone = alone;
        }
    }

    static Stream<Arguments> cells() {
        return Stream.of(Excuse.values())
                .flatMap(excuse -> Stream.of(
                                "", "fails: 2 .,", "fails: 2 a,", "fails: 2 c,", "hangs: 2 a,", "hangs: 2 c,")
                        .map(defect -> Arguments.of(excuse, defect)));
    }

    @ParameterizedTest
    @MethodSource("cells")
    void anUnreadableKeyFailsDespiteAnExcuseForSomethingElse(Excuse excuse, String defect) {
        assertOutcome(
                defect + excuse.properties,
                excuse.faults,
                excuse.checks,
                defect.isEmpty() ? excuse.alone : CheckStatus.FAILED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fails: 2 a             | {kill: {node: 2, at: 38s, restartAfter: 1s}} | UNDECIDED
            fails: 2 a, loses: 2 c | {kill: {node: 2, at: 38s, restartAfter: 1s}} | FAILED
            fails: 2 c, loses: 2 a | {kill: {node: 2, at: 38s, restartAfter: 1s}} | FAILED
            fails: 2 c             | {kill: {node: 1, at: 1s}}                    | UNDECIDED
            fails: 0 a, loses: 0 c | {kill: {node: 2, at: 38s, restartAfter: 1s}} | FAILED
            """)
    void aKeyThatAFaultExcusesIsUndecidedAndHidesNoLoss(String defects, String fault, CheckStatus expected) {
        assertOutcome(defects, fault, "", expected);
    }

    @Test
    void aServerThatHasOnlyJustRestartedIsExcused() {
        assertOutcome(
                "throws: 2, fails: 2 .", "", "nodeFailures: CRASH, restartFailedAfter: 38s", CheckStatus.UNDECIDED);
    }

    @Test
    void aServerThatIsKnownToBeSilentCoversNoOther() {
        String known = "known: [{name: T, message: server 1 served no}], undecided: FAIL";
        assertOutcome("fails: 1 .", "", known, CheckStatus.UNDECIDED);
        assertOutcome("fails: '[12] .'", "", known, CheckStatus.FAILED);
    }

    private static void assertOutcome(String properties, String faults, String checks, CheckStatus expected) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: server
                nodes: 3
                clients: 1
                options:
                  jars: ['%s']
                  mainClass: org.example.shards.ShardServer
                  arguments: ['${id}']
                  properties: {%s}
                  client: {className: org.example.shards.ShardServer$Client}
                workload:
                  script:
                    - {at: 2s, client: 0, kind: PUT, key: a, value: x}
                    - {at: 3s, client: 0, kind: PUT, key: b, value: x}
                    - {at: 4s, client: 0, kind: PUT, key: c, value: x}
                faults: [%s]
                checks: {%s}
                duration: 40s
                """.formatted(classes, properties, faults, checks)), 1);

        assertThat(result.checks()).anyMatch(check -> check.name().equals("final-reads") && check.status() == expected);
        assertThat(result.violations())
                .allMatch(violation -> violation.invariant().equals("final-reads")
                        && !violation.facts().rule().equals("undecided"));
    }
}
