package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.canary.CanaryProtocol.Defect;
import dev.lockstep.canary.EntryPoint.Report;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each defect against each entry point: a cell must fail, or say that it did not check. */
@Tag("slow")
class CanaryMatrixTest {

    private static final String CHECKS = "{linearizability: true, watchdog: 500ms, synchronousHop: 10ms}";
    private static final String LATENCY_BOUND = "latency.p50<15ms";
    private static final String NO_BOUND = "messages>0";

    private static final Map<Defect, String> CAUGHT_BY = new EnumMap<>(Map.of(
            Defect.WRONG_READS,
            "linearizability",
            Defect.LOST_WRITES,
            "linearizability",
            Defect.NO_PROGRESS,
            "(progress|recovery)",
            Defect.NEVER_CONVERGES,
            "convergence"));

    @TempDir
    private Path directory;

    static Stream<Arguments> cells() {
        return Stream.of(EntryPoint.values())
                .flatMap(entry -> CAUGHT_BY.keySet().stream().map(defect -> Arguments.of(entry, defect)));
    }

    /** Commands without {@code --out} write capsules to the working directory. */
    @AfterAll
    static void deleteCapsules() throws IOException {
        try (DirectoryStream<Path> capsules = Files.newDirectoryStream(Path.of(""), "capsule-canary*")) {
            for (Path capsule : capsules) {
                Files.delete(capsule);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("cells")
    void aDefectFailsTheCheckThatIsEnabledForIt(EntryPoint entry, Defect defect) throws Exception {
        Report report = test(entry, defect, CHECKS, NO_BOUND);

        assertThat(report.failed()).as(report.text()).isTrue();
        assertThat(report.text()).containsPattern(failure(defect)).doesNotContain("all checks held");
    }

    @ParameterizedTest
    @MethodSource("cells")
    void withDefaultChecksADefectFailsOrItsCheckIsReportedAsOpen(EntryPoint entry, Defect defect) throws Exception {
        Report report = test(entry, defect, "{}", NO_BOUND);

        String check = defect == Defect.NO_PROGRESS ? "progress" : CAUGHT_BY.get(defect);
        assertThat(report.text())
                .containsPattern(failure(defect) + "|(?i)" + check + "\\W+(status\\W+)?(not.run|undecided)");
    }

    @ParameterizedTest
    @EnumSource
    void aTenfoldSlowdownIsReported(EntryPoint entry) throws Exception {
        Report report = test(entry, Defect.TEN_TIMES_SLOWER, "{}", LATENCY_BOUND);

        switch (entry) {
            case EXPLORE -> assertThat(report.text()).contains("latency and throughput are not checked");
            case EXPERIMENT -> assertThat(report.text()).containsPattern(" [4-9]\\d\\.\\d+ ± ");
            case COMPARE -> assertThat(report.text()).containsPattern("latencyP50Millis.*-(89|90)\\.\\d");

            default -> assertThat(report.failed()).as(report.text()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theStoreWithoutADefectPasses(EntryPoint entry) throws Exception {
        // on real threads, time limits would measure the machine
        Report report = entry == EntryPoint.REAL
                ? test(entry, Defect.NONE, "{linearizability: true}", NO_BOUND)
                : test(entry, Defect.NONE, CHECKS, LATENCY_BOUND);

        assertThat(report.failed()).as(report.text()).isFalse();
        assertThat(report.text()).containsPattern("(?i)linearizability\\W+(status\\W+)?passed");
    }

    private static String failure(Defect defect) {
        return "(violation of |invariant\\W+)%1$s|%1$s is violated".formatted(CAUGHT_BY.get(defect));
    }

    private Report test(EntryPoint entry, Defect defect, String checks, String bound) throws Exception {
        Scenario scenario = Scenario.fromYaml("""
                name: canary
                protocol: canary
                nodes: 3
                clients: 2
                options: {defect: %s}
                network: {topology: {mesh: {delay: 2ms}}}
                workload: {openLoop: {rate: 100, start: 0s, stop: 600ms, operations: {keys: {count: 2}, readShare: 0.5}}}
                checks: %s
                duration: 1200ms
                """.formatted(defect, checks));
        return entry.test(new EntryPoint.Subject(scenario, bound, directory));
    }
}
