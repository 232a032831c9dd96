package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The verdicts that only the calm phase of a run can reach, at the entry points that simulate the given scenario to its end. */
@Tag("slow")
@Tag("canary")
class CalmPhaseMatrixTest {

    private static final String UNUSED_REPLICA_DOWN = "crash: {node: 2, at: 1s}";
    private static final String SERVER_DOWN = "crash: {node: 0, at: 9s}";

    private static final Set<EntryPoint> OF_ANY_RUN = EnumSet.of(
            EntryPoint.RUN,
            EntryPoint.TRIALS,
            EntryPoint.SWEEP,
            EntryPoint.SWEEP_MERGED,
            EntryPoint.COMPARE_ARMS,
            EntryPoint.BENCH,
            EntryPoint.SERVE,
            EntryPoint.JAVA_QUERY,
            EntryPoint.PROPERTY);

    /** These report only failures. */
    private static final Set<EntryPoint> OF_FAILURES = EnumSet.of(
            EntryPoint.REPLAY,
            EntryPoint.REPLAY_ALL,
            EntryPoint.SHRINK,
            EntryPoint.JAVA_RUNNER,
            EntryPoint.JAVA_EXPERIMENT,
            EntryPoint.JAVA_SWEEP,
            EntryPoint.JAVA_REPLAY,
            EntryPoint.JAVA_REGRESSION_TEST);

    @TempDir
    private Path directory;

    @AfterAll
    static void deleteCapsules() throws IOException {
        Matrix.deleteCapsules("canary");
    }

    @Matrix.Factory
    List<DynamicTest> theCalmPhaseDecides() {
        Matrix matrix = new Matrix();
        for (EntryPoint entry : EntryPoint.values()) {
            if (OF_ANY_RUN.contains(entry) || OF_FAILURES.contains(entry)) {
                addFailures(matrix, entry);
            }
            if (OF_ANY_RUN.contains(entry)) {
                addOthers(matrix, entry);
            }
        }
        return matrix.tests();
    }

    private void addFailures(Matrix matrix, EntryPoint entry) {
        matrix.add(
                entry,
                "it stops 3 s before the end",
                () -> entry.test(subject(Defect.SILENT_LATE, 9_000, "")),
                report -> assertFails(report, "progress"));
        matrix.add(
                entry,
                "it fails a tenth of the requests, while an unused replica is down",
                () -> entry.test(subject(Defect.FAILS_SOME, 0, UNUSED_REPLICA_DOWN)),
                report -> assertFails(report, "progress"));
    }

    private void addOthers(Matrix matrix, EntryPoint entry) {
        matrix.add(
                entry,
                "no defect, and the server stays down",
                () -> entry.test(subject(Defect.NONE, 0, SERVER_DOWN)),
                report -> assertThat(report.hasVerdict() && !report.failed())
                        .as(report.text())
                        .isTrue());
    }

    private static void assertFails(Report report, String reason) {
        assertThat(report.failed()).as(report.text()).isTrue();
        assertThat(report.text().replaceAll("\\s+", " ")).contains(reason);
    }

    private Subject subject(Defect defect, int lateMillis, String faults) throws IOException {
        Scenario scenario = Scenario.fromYaml("""
                name: canary
                protocol: canary
                nodes: 3
                clients: 2
                options: {defect: %s, lateMillis: %d}
                workload: {openLoop: {rate: 10, start: 0s, operations: {keys: {count: 2}, readShare: 0.5}}}
                faults: [%s]
                duration: 12s
                """.formatted(defect, lateMillis, faults));
        return new Subject(scenario, Subject.NO_BOUND, Files.createTempDirectory(directory, "cell"));
    }
}
