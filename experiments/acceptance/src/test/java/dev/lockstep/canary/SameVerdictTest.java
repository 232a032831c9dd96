package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Every entry point gives the same verdict for a run that passes, one that fails, and one whose crash never finds its target. */
@Tag("slow")
@Tag("canary")
class SameVerdictTest {

    private static final List<CheckStatus> VERDICTS =
            List.of(CheckStatus.PASSED, CheckStatus.FAILED, CheckStatus.UNDECIDED);

    private static final int MAX_USUAL_COST = 3;

    @TempDir
    private Path directory;

    @AfterAll
    static void deleteCapsules() throws IOException {
        Matrix.deleteCapsules("canary");
    }

    @Matrix.Factory
    List<DynamicTest> everyEntryPointGivesTheSameVerdict() {
        Matrix matrix = new Matrix();
        for (EntryPoint entry : EntryPoint.values()) {
            if (!Matrix.HAS_EVERY_ENTRY_POINT && entry.cost() > MAX_USUAL_COST) {
                continue;
            }
            for (CheckStatus expected : VERDICTS) {
                whyNotRun(entry, expected)
                        .ifPresentOrElse(
                                reason -> matrix.skip(entry + ", " + expected, reason),
                                () -> matrix.add(
                                        entry,
                                        expected.name(),
                                        () -> entry.test(subject(entry, expected)),
                                        report -> assertThat(report.status())
                                                .as(report.text())
                                                .isEqualTo(expected)));
            }
        }
        return matrix.tests();
    }

    private static Optional<String> whyNotRun(EntryPoint entry, CheckStatus verdict) {
        return Optional.ofNullable(
                switch (entry) {
                    case REPLAY, REPLAY_ALL, SHRINK, JAVA_REPLAY, JAVA_REGRESSION_TEST ->
                        verdict == CheckStatus.FAILED ? null : "only a failed run has a capsule";
                    case JAVA_DEBUGGER -> verdict == CheckStatus.FAILED ? null : "it shows a violation, and no verdict";
                    case CALIBRATE,
                            SCORECARD,
                            GROWTH,
                            EXPLORE,
                            EXPLORE_BY_NAME,
                            EXPLORE_EXHAUSTIVE,
                            EXPLORE_MERGED,
                            JAVA_SCORECARD,
                            JAVA_EXPLORATION,
                            GENERATED_SCENARIOS ->
                        verdict == CheckStatus.UNDECIDED ? "it chooses its own faults" : null;
                    default -> null;
                });
    }

    private Subject subject(EntryPoint entry, CheckStatus verdict) throws IOException {
        Scenario scenario = Scenario.fromYaml("""
                name: canary
                protocol: canary
                nodes: %d
                clients: 2
                options: {defect: %s}
                network: {topology: {mesh: {delay: 2ms}}}
                workload: {openLoop: {rate: 20, start: 0s, operations: {keys: {count: 2}, readShare: 0.5}}}
                duration: %s
                """.formatted(
                        CanaryProtocol.DEFECTIVE_SIZE,
                        verdict == CheckStatus.FAILED ? Defect.WRONG_READS : Defect.NONE,
                        entry.isRealTime() ? "3s" : "10s"));
        Subject subject = new Subject(scenario, Subject.NO_BOUND, Files.createTempDirectory(directory, "cell"));
        if (verdict != CheckStatus.UNDECIDED) {
            return subject;
        }
        // every role of the canary has a holder, and only the canary can be a whole server
        return entry == EntryPoint.WHOLE_SERVER
                ? subject.with("faults=[trigger: {when: SEND, nth: 1000000, inject: [crash: {node: 0}]}]")
                : subject.with("protocol=raft", "options={}", "faults=[crash: {node: previous leader, at: 1s}]");
    }
}
