package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.calibration.CalibrationFailedException;
import dev.lockstep.calibration.fit.Benchmark;
import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.Measurements;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.CostFit;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CalibrateCommandTest {

    private static final String HEADER = "members,operation,target,clients,value_bytes,ops_per_s\n";
    private static final String POINTS = """
            3,write,leader,1,256,25
            3,linearizable,leader,1,256,50
            3,write,leader,50,256,300
            """;

    @TempDir
    private Path directory;

    @Test
    void thePrintedCommandsAreReadBackAsTheEssentialBenchmarks() {
        String transcript = calibrate("etcd-3.5")
                .out
                .lines()
                .filter(line -> line.startsWith("  benchmark") || line.startsWith("  etcdctl"))
                .map(command -> command.contains("etcdctl")
                        ? command + "\n"
                        : "$" + command + "\n\nSummary:\n  Total:\t10.0 secs.\n  Average:\t"
                                + (command.contains("clients=1000") ? "2.0" : "0.002")
                                + " secs.\n  Requests/sec:\t500\n")
                .collect(Collectors.joining());
        Measurements pasted = Measurements.parse("pasted", transcript, 3);
        assertThat(pasted.warnings()).isEmpty();
        assertThat(pasted.points())
                .map(Benchmark::of)
                .zipSatisfy(
                        Benchmark.essential(3),
                        (read, printed) -> assertThat(read)
                                .usingRecursiveComparison()
                                .ignoringFields(
                                        read.operation() == Operation.WRITE
                                                ? new String[0]
                                                : new String[] {"valueBytes"})
                                .isEqualTo(printed));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void onlyMeasuredValueSizesHaveARange() throws IOException {
        Path heldOut = Files.writeString(
                directory.resolve("held-out.csv"),
                "use," + HEADER + "held-out,3,write,leader,40,1000,100\nheld-out,3,write,leader,40,256,290");

        assertThat(calibrate("etcd-3.5", "--measurements=" + table(POINTS), "--measurements=" + heldOut).out)
                .containsPattern("40 writers of 1,000 B.* size not fitted")
                .containsPattern("40 writers of 256 B.* 1\\.\\d+ +\\d{3}\\S* +\\d{3}")
                .contains("of 1 in the range of fits");
    }

    @Test
    void optionsOfTheOtherKindOfCalibrationAreRejected() throws IOException {
        assertThat(calibrate("raft", "--members=3").err).contains("only with --measurements");
        assertThat(calibrate("raft", "--stage=1s", "--measurements=" + table(POINTS)).err)
                .contains("--stage must not be set");
        assertThat(calibrate("memberlist-lan").err).contains("--measurements is missing");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aScenarioThatNamesTheModelReproducesThePoints() throws IOException {
        Output output = calibrate("etcd-3.5", "--measurements=" + table(POINTS + "3,write,leader,1,1000000,5"));
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out)
                .contains("'costs: " + model() + "'", "leave-one-out", "measure next")
                .doesNotContain("POOR", "in the simulation", "is a guess");
        assertThat(throughput(1, 0, "256B")).isCloseTo(25, withinPercentage(5));
        assertThat(throughput(1, 1, "256B")).isCloseTo(50, withinPercentage(5));
        assertThat(throughput(50, 0, "256B")).isCloseTo(300, withinPercentage(5));
        assertThat(throughput(1, 0, "1MB")).isCloseTo(5, withinPercentage(5));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void javaAndTheCommandReportTheSamePoorFitOfAThirdPartyProtocol() throws IOException {
        Path table = table("""
                3,write,leader,1,256,200
                3,write,leader,1,256,80
                3,linearizable,leader,1,256,250
                3,write,leader,8,256,400
                """);
        Output output = calibrate("primary-backup", "--json", "--measurements=" + table);
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(LockstepMapper.json().readTree(output.out).path("isPoor").asBoolean(false))
                .isTrue();
        CostFit fit = CostFit.of(Scenario.builder("primary-backup").build(), table);
        assertThat(fit.toString()).contains("POOR FIT");
        fit.write(directory.resolve("java.yaml"));
        assertThat(directory.resolve("java.yaml")).hasSameTextualContentAs(model());
    }

    @Test
    @Tag("slow")
    void aProtocolThatFailsACheckGetsNoModel() throws IOException {
        Path table = table(POINTS);
        for (String defect : List.of("WRONG_READS", "SILENT")) {
            Scenario broken = Scenario.fromYaml("{protocol: canary, options: {retry: 1s, defect: " + defect + "}}");
            assertThatThrownBy(() -> CostFit.of(broken, table))
                    .as(defect)
                    .isInstanceOf(CalibrationFailedException.class);
        }
    }

    private double throughput(int clients, int readShare, String size) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                preset: etcd-3.5
                costs: %s
                nodes: 3
                clients: %d
                options: {initialState: {term: 1, leader: 0}, requests: {members: [0]}}
                workload: {closedLoop: {operations: {readShare: %d, valueSize: %s}}}
                duration: 25s
                """.formatted(model(), clients, readShare, size)), 7);
        return Objects.requireNonNull(result.window()).requests().operationsPerSecond();
    }

    private Path table(String rows) throws IOException {
        return Files.writeString(directory.resolve("points.csv"), HEADER + rows);
    }

    private Path model() {
        return directory.resolve("model.yaml");
    }

    private Output calibrate(String... args) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Lockstep.execute(
                Stream.concat(Stream.of("calibrate", "--name=" + model()), Stream.of(args))
                        .toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
