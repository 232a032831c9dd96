package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("ci")
class SaturateCommandTest {

    /** A server that takes exactly a millisecond, so that it serves at most 1,000 operations per second. */
    private static final String SERVER = """
            name: server
            protocol: queue
            nodes: 1
            clients: 2
            options: {serviceTime: 1ms}
            costs: {receiveMessage: 0s, receiveByteNanos: 0, sendMessage: 0s, sendByteNanos: 0}
            network: {topology: {mesh: {delay: 0s}}}
            workload: {openLoop: {rate: 200, start: 0s}}
            duration: 6s
            """;

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writeScenario() throws IOException {
        file = Files.writeString(folder.resolve("server.yaml"), SERVER);
    }

    @Test
    void utilizationLeavesOutTheTimeBeforeTheLoadStarts() {
        assertThat(saturate("--seeds", "1..2", "--set", "workload.openLoop.start=3s").out)
                .containsPattern("busiest node at [\\d,]+ operations/s: CPU (9\\d|100)\\.\\d");
    }

    @Test
    void aBoundedLatencyHasNoColumnThatRepeatsTheSteadyOne() {
        assertThat(saturate("--seeds=1", "--threshold=latency.p99<2s", "--threshold=latency.p90<2s").out)
                .contains("p99 steady", "p90 latency")
                .doesNotContain("p99 latency");
    }

    @Test
    void aFailedCheckStillGivesTheJsonAndReplacesTheReport() throws IOException {
        Path report = Files.writeString(folder.resolve("report.md"), "all checks held");

        Output output = saturate(
                "--seeds=1", "--set=name=failing-search", "--set=checks.recovery=1us", "--json", "--report=" + report);
        Files.delete(Path.of("capsule-failing-search-seed-1.json"));

        assertThat(output.exitCode).isOne();
        assertThat(output.out).startsWith("{").contains("\"bounds\"", "recovery");
        assertThat(report)
                .content()
                .contains("A CHECK FAILED", "violation of recovery")
                .doesNotContain("all checks held");
    }

    @Test
    void theReportTellsTheRateItsBoundAndWhatIsBusy() {
        Output output = saturate("--seeds", "1..3");
        assertThat(output.err).isEmpty();
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .startsWith("server: ")
                .containsPattern("\ncapacity     9[89]\\d op/s passes, 1,0\\d\\d op/s fails")
                .contains("bounds       succeeded>=95%\n", "limited by   throughput near the offered load\n")
                .containsPattern("busiest node at 9[89]\\d operations/s: CPU 9[89]\\.\\d")
                .containsPattern(
                        "saturation +maximum +load of maximum +optimal +load of optimal +sustainable.*\n.*\n"
                                + " +(9[89]|1,0[01])\\d\\b.* (999|1,000)\\b.* 1,\\d+ +9[89]\\d\\b.* 9[89]\\d +(9[89]\\d|1,000)\\b");
    }

    @Test
    void aBoundOfFailureTakesThePlaceOfTheUsualOne() {
        assertThat(saturate("--seeds", "1", "--threshold", "failed<1%", "--threshold", "steady.p99<10ms").out)
                .contains("bounds       failed<1%, steady.p99<10ms\n");
        assertThat(saturate("--seeds", "1", "--threshold", "steady.p99<10ms").out)
                .contains("bounds       steady.p99<10ms, succeeded>=95%\n");
    }

    /** The mean of an M/D/1 queue is 1 + u / (2 (1 - u)) service times: 2 at a utilization u of 2/3, and 1.1 at a quarter of that. */
    @Test
    void theTableShowsABoundedMetricAtEachLoad() {
        assertThat(saturate("--seeds", "1", "--threshold", "latency.mean<2ms", "--threshold", "steady.p99<1s").out)
                .containsPattern("mean latency.* bounds met *\n(.*\n){1,2}.* 1\\.(09|1)\\d* +1 of 1");
    }

    @Test
    void jsonOutputIsOneObjectAndNothingElse() {
        Output output = saturate("--seeds", "1..2", "--json", "--precision", "5%");
        assertThat(output.out.lines()).hasSize(1);
        JsonNode report = LockstepMapper.json().readTree(output.out);
        assertThat(report.get("saturation").get("mean").doubleValue(0)).isBetween(950.0, 1_100.0);
        JsonNode throughputs = report.at("/tables/throughputs/rows/0/values");
        assertThat(throughputs.at("/optimal/value").doubleValue(0)).isBetween(900.0, 1_000.0);
        assertThat(throughputs.at("/sustainable/value").doubleValue(0)).isBetween(900.0, 1_000.0);
        assertThat(report.get("seeds")).hasSize(2);
        assertThat(report.get("curve").get(0).get("measures").has("operationsPerSecond"))
                .isTrue();
    }

    @Test
    void aSearchWithoutAnEndSaysSo() {
        assertThat(saturate("--seeds", "1", "--most", "300", "--precision", "10%").out)
                .contains("capacity     at least 300 op/s", "limited by   the upper limit of the search");
        assertThat(saturate("--seeds", "1", "--threshold", "latency.p50<1us").out)
                .containsPattern("\n +1 +– +[\\d.]+ +\\d+ +latency.p50<1us.* no load meets the bounds");
    }

    @Test
    void aRunThatIsTooShortIsRefusedWithADurationThatWorks() {
        String far = "--set=network.topology.mesh.delay=300ms";
        Output output = saturate(far, "--set=duration=1s");

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err).contains("duration=1s must be at least 9s");
        assertThat(saturate(far, "--set=duration=500ms").exitCode).isEqualTo(2);
        assertThat(saturate(far, "--set=duration=9s", "--seeds=1", "--most=300").exitCode)
                .isZero();
    }

    @Test
    void mistakesAreToldInOneLine() {
        for (List<String> mistake : List.of(
                List.of("--precision", "little"),
                List.of("--most", "10"),
                List.of("--parallel", "0"),
                List.of("--seeds", "5..1"),
                List.of("--threshold", "latency.p100<1s"))) {
            Output output = saturate(mistake.toArray(String[]::new));
            assertThat(output.exitCode).isEqualTo(2);
            assertThat(output.out).isEmpty();
            assertThat(output.err.lines()).hasSize(1);
            assertThat(output.err).contains(mistake.get(1).replace("latency.p100<1s", "latency.p100"));
        }
    }

    @Test
    void anOverlayNeedsAThresholdOnDeliveryAndThenEndsNearTheCapacityOfItsLinks() throws IOException {
        // a link carries 12 messages per second, and each of two nodes sends half of them
        Files.writeString(
                file,
                "{protocol: gossipsub, nodes: 2, network: {bandwidth: {upload: 1Mbps}}, workload: {rate: 5, valueSize: 10kB}}");
        Output rejected = saturate("--seeds=1", "--precision=10%");
        assertThat(rejected.exitCode).isEqualTo(2);
        assertThat(rejected.err).contains("needs a threshold on delivery", "use: ", "reliability >= 0.99");

        Output found = saturate("--seeds=1", "--precision=10%", "--threshold=reliability>=0.99", "--json");
        assertThat(found.exitCode).isZero();
        assertThat(LockstepMapper.json()
                        .readTree(found.out)
                        .findValue("keptRate")
                        .asDouble(0))
                .isBetween(18.0, 32.0);
    }

    private Output saturate(String... args) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                Stream.concat(Stream.of("saturate", file.toString()), Stream.of(args))
                        .toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
