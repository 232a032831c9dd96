package dev.lockstep.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.measure.latency.Access;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A percentile that is named freely follows the rules of the fixed ones, and works wherever they do. */
class AnyPercentileTest {

    private static final String RAFT = "protocol: raft, nodes: 3, duration: 8s,"
            + " workload: {openLoop: {rate: 200, operations: {readShare: 0.4}}}";

    /** The requests of the last three seconds are never served. */
    private static final String STALLED = RAFT + ", faults: [{crash: {node: 0, at: 5s}}, {crash: {node: 1, at: 5s}}]";

    private static final Metric P995 = Metrics.of("raft", "latency.p99.5");

    private static Scenario scenario(String fields) {
        return Scenario.fromYaml("{" + fields + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {RAFT, STALLED, RAFT + ", network: {loss: 0.05}", "protocol: pbft, duration: 2s"})
    void theComputationGivesTheValueAndMarkOfEveryFixedPercentile(String fields) {
        RunResult result = Runner.run(scenario(fields), 1);
        Map<String, Number> fixed = MetricValues.of(result);
        for (Access access : Arrays.asList(null, Access.READ, Access.WRITE)) {
            for (String percent : List.of("50", "75", "90", "95", "99", "99.9", "99.99")) {
                LatencyStatistic statistic = LatencyStatistic.valueOf("P" + percent.replace(".", ""));
                String name = access == null ? statistic.metric() : access.metric(statistic);
                LatencyPercentile percentile = new LatencyPercentile(access, new BigDecimal(percent));

                assertThat(percentile.name()).isEqualTo(name);
                assertThat(MetricValues.of(result, percentile)).as(name).isEqualTo(fixed.get(name));
            }
        }
    }

    @Test
    void onlyThePercentilesOfUnservedRequestsAreLowerBoundsWhetherSelectedOrNot() {
        Metric low = Metrics.of("raft", "latency.p10");
        RunResult plain = Runner.run(scenario(STALLED), 1);
        RunResult selected = Runner.run(
                MetricRegistry.measuring(
                        scenario(STALLED), MetricSelection.NONE.with(P995).with(low)),
                1);

        assertThat(selected.fingerprint()).isEqualTo(plain.fingerprint());
        assertThat(selected.measures().get(P995.name()))
                .isInstanceOf(LowerBound.class)
                .isEqualTo(MetricValues.of(plain, P995));
        assertThat(plain.value(P995)).hasValue(Double.POSITIVE_INFINITY);
        assertThat(plain.value(low).orElseThrow())
                .isEqualTo(selected.measures().get(low.name()))
                .isLessThan(plain.value(Metrics.LATENCY_P50).orElseThrow());
        assertThatThrownBy(() -> Experiment.of(scenario(STALLED))
                        .seeds(1, 1)
                        .threshold("latency.p99.5 < 1h")
                        .run()
                        .assertPassed())
                .hasMessageContainingAll("CROSSED", "above", "unserved");
    }

    @Test
    void itIsAbsentWithoutSuchRequestsAndInAResultOfAnEarlierRelease() {
        RunResult writes = Runner.run(scenario(RAFT.replace("0.4", "0")), 1);
        ObjectNode stored = (ObjectNode) LockstepMapper.json()
                .toTree(Objects.requireNonNull(writes.window()).requests());
        LatencyPercentile percentile = LatencyPercentile.of(P995).orElseThrow();

        assertThat(writes.value(Metrics.of("raft", "read.latency.p80"))).isEmpty();
        assertThat(writes.value(Metrics.of("raft", "write.latency.p99.5"))).isEqualTo(writes.value(P995));
        assertThat(percentile.valueIn(LockstepMapper.json().bind(stored, WindowRequests.class)))
                .contains(writes.value(P995).orElseThrow());
        stored.remove("histograms");
        assertThat(percentile.valueIn(LockstepMapper.json().bind(stored, WindowRequests.class)))
                .isEmpty();
    }

    @Test
    void everySpellingOfAPercentileIsOneMetric() {
        assertThat(Metrics.of("raft", "latency.p99.0")).isEqualTo(Metrics.LATENCY_P99);
        assertThat(Metrics.of("raft", "read.latency.p99.90").name()).isEqualTo("readLatencyP999Millis");
        assertThat(List.of("p99.5", "latency.p99.50", "latency.p099.5", "latencyP995Millis"))
                .allSatisfy(name -> assertThat(Metrics.of("raft", name)).isEqualTo(P995));
        assertThat(List.of("p0.5", "p5", "p9.95", "p10", "p80"))
                .extracting(name -> Metrics.of("raft", name).name())
                .containsExactly(
                        "latencyP005Millis",
                        "latencyP05Millis",
                        "latencyP0995Millis",
                        "latencyP10Millis",
                        "latencyP80Millis");
        assertThat(MetricLabel.of(Metrics.of("raft", "read.latency.p97.5")).title())
                .isEqualTo("p97.5 read latency (ms)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0.0", "100", "101", "999", "-5", "99.", ".5", "99.5.1", "99,5", "99.9999999"})
    void anImpossiblePercentileIsRejected(String percent) {
        assertThatThrownBy(() -> Metrics.of("raft", "latency.p" + percent))
                .hasMessageContainingAll("above 0 and below 100", "latency.max");
    }

    @Test
    void aUsersMetricOfSuchANameStaysTheirs() {
        for (String name : List.of("p80", "latencyP80Millis")) {
            Metric own = Signal.of(Request.class, request -> 7).statistic(name, values -> values.getMax());
            ExperimentResult result = Experiment.of(scenario(RAFT))
                    .seeds(1, 1)
                    .measure(own)
                    .threshold(name + " = 7")
                    .run();

            result.assertPassed();
            assertThat(result.estimate(own).mean()).isEqualTo(7);
        }
    }

    @Test
    void studiesWindowsAndQueriesHaveIt() {
        Experiment raft = Experiment.of(scenario(RAFT)).seeds(1, 2);
        ExperimentResult result = raft.measure(P995, Metrics.LATENCY_P99, Metrics.LATENCY_P999)
                .threshold("latency.p99.5 < 1s over 1s")
                .threshold("p99.0 < 1s over 1s")
                .run();

        result.assertPassed();
        assertThat(result.estimate(P995).mean())
                .isStrictlyBetween(
                        result.estimate(Metrics.LATENCY_P99).mean(),
                        result.estimate(Metrics.LATENCY_P999).mean());
        assertThat(result.query().seeds(1, 1).table(P995).column(P995))
                .containsExactly(Runner.run(scenario(RAFT), 1).value(P995).orElseThrow());
        assertThatThrownBy(() -> Experiment.of(scenario(STALLED))
                        .seeds(1, 1)
                        .threshold("latency.p80 < 500ms over 1s")
                        .run()
                        .assertPassed())
                .hasMessageContaining("CROSSED");
    }

    @Tag("slow")
    @Test
    void aBaselineMeasuresItAgainAndGatesOnIt(@TempDir Path directory) throws IOException {
        String file = directory.resolve("baseline.json").toString();
        String save = "baseline save " + file + " raft --seeds 1..3 --set duration=5s --measure p99.5";

        assertThat(execute(save)).startsWith("0");
        assertThat(execute("baseline compare " + file)).startsWith("0");
        Files.writeString(
                Path.of(file),
                Files.readString(Path.of(file)).replaceAll("(\"latencyP995Millis\" ?: ?)[\\d.]+", "$10.001"));
        assertThat(execute("baseline compare " + file)).startsWith("1").contains("p99.5");
    }

    @Tag("slow")
    @Test
    void aCapacitySearchShowsThePercentileOfItsBoundAtEachLoad() {
        String output = execute("saturate raft --set nodes=3 --set duration=2s --set network.bandwidth=5Mbit/s"
                + " --seeds 1..1 --precision 20% --threshold p99.5<20ms --json");
        JsonNode tables = LockstepMapper.json()
                .readTree(output.substring(output.indexOf('{'), output.lastIndexOf('}') + 1))
                .path("tables");

        assertThat(output).startsWith("0");
        assertThat(tables.findValues(P995.name()))
                .anyMatch(cell -> cell.path("value").asDouble(0) > 0);
    }

    private static String execute(String command) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        return Verbose.execute(command.split(" "), out, out) + bytes.toString(StandardCharsets.UTF_8);
    }
}
