package dev.lockstep.catalog;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.gossip.gossipsub.GossipsubOptions;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class GossipsubTest {

    private static final String LOAD =
            "workload: {openLoop: {rate: 2, arrivals: CONSTANT, start: %ds, stop: %ds}, valueSize: 2kB}";

    private static RunResult run(String fields, int start, int stop) {
        Scenario scenario = Scenario.fromYaml("{protocol: gossipsub, clients: 1, duration: " + (stop + 8) + "s, "
                + String.format(Locale.ROOT, LOAD, start, stop) + ", " + fields + "}");
        RunResult result = Runner.run(scenario, 1);
        assertPassed(result);
        return result;
    }

    private static double value(RunResult result, String metric) {
        return result.measures().get(metric).doubleValue();
    }

    @Test
    void meshesAreWithinTheirBoundsAndEveryNodeGetsACopyFromEachOfThem() {
        RunResult result = run(
                "nodes: 200, network: {latency: 20ms}, options: {floodPublish: false, idontwant: false, dLazy: 0, gossipFactor: 0}",
                6,
                10);

        double mesh = value(result, "neighboursMean");
        assertThat(mesh).isBetween(4.0, 12.0);
        assertThat(value(result, "reliability")).isEqualTo(1);
        // each node sends to its mesh without the source, and one copy per node is necessary
        assertThat(value(result, "relativeMessageRedundancy")).isCloseTo(mesh - 2, within(0.1));
        assertThat(value(result, "requestsPerDelivery")).isZero();
        assertThat(value(result, "withheldPerDelivery")).isZero();
    }

    @Test
    void onALineEachHopTakesTheDelayAndTheValidation() {
        RunResult result = run("nodes: 2, network: {latency: 20ms}, options: {graph: LINE, validation: 30ms}", 6, 10);

        assertThat(value(result, "deliveryMeanSeconds")).isCloseTo(0.05, within(0.0005));
        assertThat(value(result, "deliveryP95Seconds")).isCloseTo(0.05, within(0.0005));
    }

    @Test
    void idontwantReplacesDuplicatesDuringALongValidation() {
        String fields =
                "nodes: 100, network: {latency: {uniform: {min: 5ms, max: 30ms}}}, options: {validation: 40ms, idontwant: ";
        RunResult without = run(fields + "false}", 6, 10);
        RunResult with = run(fields + "true}", 6, 10);

        assertThat(value(with, "relativeMessageRedundancy"))
                .isLessThan(0.7 * value(without, "relativeMessageRedundancy"));
        assertThat(value(with, "withheldPerDelivery")).isGreaterThan(1);
        assertThat(value(with, "reliability")).isEqualTo(1);
    }

    @Test
    void gossipRepairsWhatASparseMeshMisses() {
        String fields = "nodes: 100, options: {d: 1, dLow: 1, dHigh: 1, dOut: 0, floodPublish: false, gossipWindows: ";

        assertThat(value(run(fields + "0}", 6, 10), "reliability")).isLessThan(0.2);
        assertThat(value(run(fields + "3}", 6, 10), "reliability")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults: [{partition: {groups: [0..29, 30..59], at: 6s, lasts: 60s}}]",
                "faults: [{crash: {nodes: 80%, at: 6s}}]",
                "faults: [{crash: {nodes: 50%, at: 6s, restartAfter: 2s}}]",
                "network: {latency: 300ms, loss: 0.05}",
                "network: {ordering: DATAGRAM}, faults: [{degrade: {from: 0..59, to: 0..59, at: 0s, loss: 0.2}}]"
            })
    void messagesReachAllLiveNodesAfterFaultsAndOnBadLinks(String conditions) {
        RunResult result = run("nodes: 60, " + conditions, 120, 125);

        assertThat(value(result, "reliability")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossipsub", "broadcast"})
    void theSurvivorsOfAMassKillAreConnectedWithinSeconds(String protocol) {
        RunResult result = Runner.run(
                Scenario.fromYaml("{protocol: " + protocol
                        + ", nodes: 100, network: {latency: 10ms}, workload: {rate: 5}, faults: [kill: {nodes: 70%, at: 60s}],"
                        + " window: {from: 62s}, duration: 66s}"),
                1);

        assertPassed(result);
        assertThat(value(result, "reliability")).isEqualTo(1);
        assertThat(value(result, "deliveryP50Seconds")).isLessThan(0.1);
    }

    @Test
    void underChurnMeshesStayFilledAndTheNodesThatStayUpDeliver() {
        RunResult result = run("nodes: 60, churn: {every: {exponential: {mean: 30s}}, lasts: 5s}", 20, 120);

        assertThat(value(result, "reliability")).isGreaterThan(0.99);
        assertThat(value(result, "neighboursMean")).isBetween(4.0, 12.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            d: 3, dLow: 4    | options.d=3 must be between dLow=4 and dHigh=6
            dHigh: 5         | options.d=6 must be between dLow=4 and dHigh=5
            dOut: 4          | options.dOut=4 must be below dLow=4 and at most half of d=6
            gossipWindows: 6 | options.gossipWindows=6 must be at most cacheWindows=5
            seenTtl: 1s      | options.seenTtl=1s must be at least cacheWindows * heartbeat = 5s
            """)
    void inconsistentOptionsAreNamed(String option, String message) {
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: gossipsub, options: {" + option + "}}"))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 2, 0", "3, 2, 6, 1", "6, 4, 12, 2", "8, 6, 16, 2", "20, 14, 40, 2"})
    void theBoundsOfTheMeshFollowDByEveryRoute(int d, int dLow, int dHigh, int dOut) {
        Scenario base = Scenario.builder("gossipsub").build();
        List<Scenario> routes = List.of(
                Scenario.fromYaml("{protocol: gossipsub, options: {d: " + d + "}}"),
                base.toBuilder().set("options.d", d).build(),
                ScenarioTree.asWritten(base).with(List.of("options.d=" + d)).bind(),
                Scenario.fromYaml(base.toYaml()).toBuilder().set("options.d", d).build());

        for (Scenario scenario : routes) {
            assertThat((GossipsubOptions) scenario.options())
                    .extracting(GossipsubOptions::dLow, GossipsubOptions::dHigh, GossipsubOptions::dOut)
                    .containsExactly(dLow, dHigh, dOut);
        }
    }

    @Test
    void aStatedBoundStaysWhileDIsVaried() {
        Scenario base = Scenario.fromYaml(
                "{protocol: gossipsub, nodes: 30, duration: 6s, workload: {rate: 2}, options: {dHigh: 12}}");
        Metric mesh = MetricRegistry.of(base).require("metric", "neighboursMean");
        ExperimentResult result =
                Experiment.of(base).vary("options.d", 3, 9).seeds(1, 1).run();

        assertThat(result.where("options.d", 3).estimate(mesh).mean()).isLessThan(6);
        assertThat(result.where("options.d", 9).estimate(mesh).mean()).isBetween(6.0, 12.0);
        assertThat(((GossipsubOptions)
                                base.toBuilder().set("options.d", 3).build().options())
                        .dHigh())
                .isEqualTo(12);
    }

    @Test
    void aWriteAboveTheMaximumSizeFails() {
        String fields = "{protocol: gossipsub, duration: 10s, workload: {rate: 1, valueSize: 5MB}";
        RunResult rejected = Runner.run(Scenario.fromYaml(fields + "}"), 1);
        RunResult allowed = Runner.run(Scenario.fromYaml(fields + ", options: {maxMessageBytes: 6000000}}"), 1);

        assertThat(rejected.operations().failed())
                .isPositive()
                .isEqualTo(rejected.operations().invoked());
        assertThat(Scenario.fromYaml(fields + "}").notes())
                .anyMatch(note -> note.contains("options.maxMessageBytes=1048576"));
        assertThat(value(rejected, "messagesBroadcast")).isZero();
        assertThat(value(allowed, "reliability")).isEqualTo(1);
    }

    @Test
    void aGraphWithTooFewPeersSaysSo() {
        assertThat(Scenario.fromYaml("{protocol: gossipsub, nodes: 16, options: {graph: GRID}}")
                        .notes())
                .contains("the graph gives 12 of 16 nodes too few peers for a mesh of dLow=4");
    }

    @Tag("validation")
    @ParameterizedTest
    @CsvSource({"gossipsub-waku, 500, 10", "gossipsub-idontwant, 500, 20"})
    void thePublishedTimesAreReproduced(String experiment, int maxKilobytes, double percent) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printer = new PrintStream(out, true, StandardCharsets.UTF_8);
        assertThat(Lockstep.execute(new String[] {"run", experiment, "--json"}, printer, System.err))
                .isZero();
        JsonNode rows = LockstepMapper.json()
                .readTree(out.toString(StandardCharsets.UTF_8))
                .path("rows");

        assertThat(rows).hasSize(6);
        for (JsonNode row : rows) {
            if (row.path("kilobytes").asInt(0) <= maxKilobytes
                    && row.path("quantity").asString("").endsWith("(ms)")) {
                assertThat(row.path("simulated").asDouble(0))
                        .as("%s", row)
                        .isCloseTo(row.path("published").asDouble(0), withinPercentage(percent));
            }
        }
    }
}
