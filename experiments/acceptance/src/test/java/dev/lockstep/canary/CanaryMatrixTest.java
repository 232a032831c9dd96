package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each defect against each entry point, with default checks: a cell must fail, or have a reason why it cannot. */
@Tag("slow")
@Tag("canary")
class CanaryMatrixTest {

    private static final Set<Defect> BREAK_A_CLAIM = EnumSet.range(Defect.WRONG_READS, Defect.SILENT_LATE);

    @TempDir
    private Path directory;

    @AfterAll
    static void deleteCapsules() throws IOException {
        Matrix.deleteCapsules("canary");
    }

    @Matrix.Factory
    List<DynamicTest> aDefectFailsWithDefaultChecks() {
        Matrix matrix = new Matrix();
        for (EntryPoint entry : EntryPoint.values()) {
            for (Defect defect : BREAK_A_CLAIM) {
                Optional<String> obstacle = whyNotMet(entry, defect);
                if (obstacle.isPresent()) {
                    matrix.skip(entry + ", " + defect, obstacle.get());
                } else if (Matrix.isSampled(entry, defect, BREAK_A_CLAIM, entry.cost())) {
                    matrix.add(
                            entry,
                            defect.name(),
                            () -> entry.test(subject(entry, defect)),
                            report -> assertCell(entry, defect, report));
                }
            }
            if (Matrix.IS_COMPLETE || entry.cost() <= 2) {
                matrix.add(entry, "no defect", () -> entry.test(subject(entry, Defect.NONE)), Report::assertNoAlarm);
            }
        }
        return matrix.tests();
    }

    /** Why an entry point never puts the store into the situation in which it has a defect. */
    private static Optional<String> whyNotMet(EntryPoint entry, Defect defect) {
        if (entry != EntryPoint.EXPLORE_EXHAUSTIVE) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (defect.scope) {
                    case ONE_CLIENT -> "its scope has a single client";
                    case ONE_SIZE -> "its scope has three replicas";
                    case LATE -> "its longest run ends less than the progress limit after the defect begins";
                    default -> null;
                });
    }

    /** Convergence has a deadline only if the scenario bounds a hop. */
    @ParameterizedTest
    @EnumSource(
            names = {"RUN", "TRIALS", "GROUPS", "SWEEP", "COMPARE_ARMS", "BENCH", "SERVE", "JAVA_RUNNER", "PROPERTY"})
    void replicasThatNeverConvergeFailWithASynchronousHopAndAreReportedAsUncheckedWithout(EntryPoint entry)
            throws Exception {
        Subject bounded = subject(entry, Defect.NEVER_CONVERGES)
                .with("checks.synchronousHop=10ms", "workload={openLoop: {rate: 10, stop: 2s}}", "duration=4s");

        assertFails(entry, entry.test(bounded), "convergence");
        assertThat(entry.test(subject(entry, Defect.NEVER_CONVERGES)).text())
                .containsPattern(
                        "(?i)not enabled\\W+convergence|convergence\\W+(status\\W+)?not.run|convergence[^<]*</th><td>not enabled");
    }

    @Test
    void wholeServersThatNeverConvergeFailTheFinalReads() throws Exception {
        EntryPoint entry = EntryPoint.WHOLE_SERVER;

        assertFails(entry, entry.test(subject(entry, Defect.NEVER_CONVERGES)), "final-reads");
    }

    /** No protocol claims a speed, so only the entry points that take a threshold or a baseline can fail. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "RUN",
                "TRIALS",
                "GROUPS",
                "SWEEP",
                "SWEEP_MERGED",
                "SATURATE",
                "TUNE",
                "BENCH",
                "BASELINE_COMPARE",
                "SERVE",
                "JAVA_RUNNER",
                "JAVA_SWEEP",
                "JAVA_CAPACITY",
                "JAVA_TUNING",
                "JAVA_BASELINE_COMPARE",
                "PROPERTY",
                "WHOLE_SERVER"
            })
    void aTenfoldSlowdownCrossesAThresholdThatTheStoreOtherwiseMeets(EntryPoint entry) throws Exception {
        Report slow =
                entry.test(subject(entry, Defect.TEN_TIMES_SLOWER).steady().boundedBy("latency.p50<15ms"));
        Report usual = entry.test(subject(entry, Defect.NONE).steady().boundedBy("latency.p50<15ms"));

        assertThat(slow.failed()).as(slow.text()).isTrue();
        usual.assertNoAlarm();
    }

    private static void assertCell(EntryPoint entry, Defect defect, Report report) {
        String checks = defect.leavesUnserved() ? "progress|recovery|liveness" : "linearizability";
        // the final reads of a whole server are evaluated first
        assertFails(entry, report, "(" + checks + (entry == EntryPoint.WHOLE_SERVER ? "|final-reads)" : ")"));
    }

    private static void assertFails(EntryPoint entry, Report report, String check) {
        assertThat(report.failed()).as(report.text()).isTrue();
        if (entry == EntryPoint.COMPARE_STORED) {
            return; // it counts the failed runs, and names no check
        }
        assertThat(report.text())
                .containsPattern(
                        "(violation of |invariant\\W+|FAILS .*)%1$s|%1$s  *(is violated|failed)".formatted(check))
                .doesNotContain("all checks held");
    }

    /** A scenario that meets every defect: it has the defective size, two clients, a burst of load, and a late part. */
    private Subject subject(EntryPoint entry, Defect defect) throws IOException {
        Scenario scenario = Scenario.fromYaml("""
                name: canary
                protocol: canary
                nodes: %d
                clients: 2
                options: {defect: %s}
                network: {topology: {mesh: {delay: 2ms}}}
                workload:
                  openLoop:
                    rate: {spike: {base: 10, peak: 800, at: 500ms, lasts: 60ms}}
                    start: 0s
                    operations: {keys: {count: 2}, readShare: 0.5}
                duration: 16s
                """.formatted(CanaryProtocol.DEFECTIVE_SIZE, defect));
        Subject subject = new Subject(scenario, Subject.NO_BOUND, Files.createTempDirectory(directory, "cell"));
        if (entry == EntryPoint.CALIBRATE) {
            return subject.with("options.lateMillis=10");
        }
        if (entry == EntryPoint.WHOLE_SERVER) {
            return subject.with("duration=35s"); // its progress limit is ten client timeouts
        }
        // on real threads, only the cost model can rule out overload, so it must sustain the spike without batching
        return entry.isRealTime() ? subject.with("duration=7s", "options.lateMillis=700", "disk.fsync=100us") : subject;
    }
}
