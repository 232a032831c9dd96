package dev.lockstep.experiment;

import static dev.lockstep.metric.Metrics.CPU_UTILIZATION;
import static dev.lockstep.metric.Metrics.DISK_BYTES;
import static dev.lockstep.metric.Metrics.DISK_UTILIZATION;
import static dev.lockstep.metric.Metrics.MESSAGES;
import static dev.lockstep.metric.Metrics.NIC_UTILIZATION;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares utilization over time with values that follow from the scenario. */
@Tag("ci")
class UtilizationQueryTest {
    private static final String JOBS =
            "protocol: one-job\nnodes: 3\nclients: 0\ndisk: {fsync: 1500ms, writeByteNanos: 0}\n"
                    + "network: {bandwidth: {rate: 8kbps, header: 0B}, latency: 100ms, congestionControl: NONE}\n";

    private final ClassLoader original = Thread.currentThread().getContextClassLoader();

    /** Nodes 0 and 1 each begin one job that takes 1.5 s. Messages go to node 2. */
    public static final class OneJob implements Protocol<OneJob.Options>, ExternalSystem<OneJob.Options> {
        public enum Job implements Timer {
            COMPUTE,
            SYNC,
            SEND,
            STREAM
        }

        public record Options(Job job, Duration at, Duration finalPhase) {}

        record Data(int sizeBytes) implements Message {}

        @Override
        public String name() {
            return "one-job";
        }

        @Override
        public Options defaultOptions() {
            return new Options(Job.SYNC, ofMillis(800), Duration.ZERO);
        }

        @Override
        public Options simplest(Options options) {
            return options;
        }

        @Override
        public Duration finalPhase(Options options) {
            return options.finalPhase;
        }

        @Override
        public List<String> notes(Options options, String overrides) {
            return List.of();
        }

        @Override
        public Node replica(Options options, Cluster cluster, NodeContext ignored) {
            return new Node() {
                @Override
                public void start(NodeContext context) {
                    if (context.id() < 2) {
                        context.setTimer(options.job, options.at);
                    }
                }

                @Override
                public void receive(NodeContext context, int from, Message message) {}

                @Override
                public void timeout(NodeContext context, Timer timer) {
                    switch (options.job) {
                        case COMPUTE -> context.charge(CpuWork.NANOSECOND, 1_500_000_000);
                        case SEND -> context.send(2, new Data(1500));
                        case STREAM -> IntStream.range(0, 150).forEach(piece -> context.send(2, new Data(10)));
                        case SYNC -> {
                            context.storage().append("entry", 700);
                            context.storage().sync(new Data(0));
                        }
                    }
                }
            };
        }
    }

    @BeforeEach
    void register(@TempDir Path directory) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), OneJob.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, original));
    }

    @AfterEach
    void unregister() {
        Thread.currentThread().setContextClassLoader(original);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            job: COMPUTE | ''                                                | cpuMaxShare         | 0 | .2 1 .3 0
            job: COMPUTE | crash: {node: 0, at: 1500ms}                      | cpuMaxShare         | 0 | .2 .5 0 0
            job: COMPUTE | crash: {node: 0, at: 1s, restartAfter: 1s}        | cpuMaxShare         | 0 | .2 0 .2 1
            job: COMPUTE | pause: {node: 0, at: 1s, lasts: 1s}               | cpuMaxShare         | 0 | .2 0 1 .3
            job: COMPUTE | slow: {node: 0, at: 0s, lasts: 2s, cpuFactor: 3}  | cpuMaxShare         | 0 | .2 1 1 .1
            job: SYNC    | ''                                                | diskMaxShare        | 0 | .2 1 .3 0
            job: SYNC    | crash: {node: 0, at: 1s, restartAfter: 1s}        | diskMaxShare        | 0 | .2 1 .5 1
            job: SYNC    | crash: {node: 0, at: 1500ms, disk: LOSE_UNSYNCED} | diskMaxShare        | 0 | .2 .5 0 0
            job: SYNC    | slow: {node: 0, at: 0s, lasts: 2s, diskFactor: 3} | diskMaxShare        | 0 | .2 1 1 .1
            job: SYNC    | crash: {node: 0, at: 1s, restartAfter: 1s}        | diskBytes           | 0 | 700 0 700 0
            at: 1s       | ''                                                | diskBytes           | 0 | 0 700 0 0
            at: 4s       | ''                                                | diskBytes           | 0 | 0 0 0 700
            job: SEND    | ''                                                | networkCardMaxShare | 0 | .2 1 .3 0
            job: STREAM  | ''                                                | networkCardMaxShare | 0 | .2 1 .3 0
            job: STREAM  | ''                                                | networkCardMaxShare | 2 | .1 1 1 .9
            job: SEND    | ''                                                | networkCardMaxShare | 2 | .1 1 1 .9
            """)
    void workCountsWhileItTakesPlace(String options, String fault, String name, int node, String expected) {
        Scenario scenario =
                Scenario.fromYaml(JOBS + "duration: 4s\noptions: {" + options + "}\nfaults: [" + fault + "]");
        var metric = MetricRegistry.of(scenario).require(name);

        double[] rows =
                Query.of(scenario, 1).every(ofSeconds(1)).byNode().table(metric).column(metric);

        assertThat(IntStream.range(0, 4)
                        .mapToDouble(second -> rows[3 * second + node])
                        .toArray())
                .containsExactly(
                        Stream.of(expected.split(" "))
                                .mapToDouble(Double::parseDouble)
                                .toArray(),
                        within(1e-3));
    }

    @Test
    void aFinalPhaseHasValuesAndIsNotProlonged() {
        Scenario scenario = Scenario.fromYaml(JOBS + "duration: 1s\noptions: {at: 1800ms, finalPhase: 9s}");

        DataTable table =
                Query.of(scenario, Runner.run(scenario, 1)).every(ofSeconds(1)).table(DISK_UTILIZATION, DISK_BYTES);

        assertThat(table.column(DISK_UTILIZATION)).containsExactly(new double[] {0, 0.2, 1, 1}, within(1e-3));
        assertThat(table.column(DISK_BYTES)).containsExactly(0, 1400, 0, 0);
    }

    @Test
    void aPartOfARunIncludesWorkThatBeganBeforeIt() {
        Query part = Query.of(Scenario.fromYaml(JOBS + "duration: 4s"), 1).between(ofSeconds(2), ofSeconds(3));

        assertThat(part.table(DISK_UTILIZATION).column(DISK_UTILIZATION))
                .containsExactly(new double[] {0.3}, within(1e-3));
    }

    /** The last bytes are sent at 2.3 s. */
    @Test
    void aPartOfARunIncludesMessagesThatAreCompleteOnlyAfterIt() {
        Query part = Query.of(Scenario.fromYaml(JOBS + "duration: 4s\noptions: {job: SEND}"), 1)
                .between(ofMillis(500), ofMillis(1500));

        assertThat(part.byNode().table(NIC_UTILIZATION).column(NIC_UTILIZATION))
                .containsExactly(new double[] {0.7, 0.7, 0.6}, within(1e-3));
    }

    @Test
    void clientsAndUnlimitedNicsHaveNoValuesAndKindsAreRejected() {
        Query query = Query.of(
                Scenario.fromYaml(
                        "{protocol: raft, nodes: 3, clients: 1, duration: 3s, workload: {openLoop: {rate: 20}}}"),
                1);

        DataTable table = query.byNode().table(MESSAGES, CPU_UTILIZATION, NIC_UTILIZATION);

        assertThat(table.column(CPU_UTILIZATION)[2]).isPositive();
        assertThat(table.column(CPU_UTILIZATION)[3]).isNaN();
        assertThat(table.column(NIC_UTILIZATION)[0]).isNaN();
        assertThatThrownBy(() -> query.byKind().table(DISK_BYTES)).hasMessageContainingAll("diskBytes", "by kind");
    }

    /** Writes load one direction before the window. In it, 10 reads of 10 kB per second take a tenth of the other. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            networkCardMaxShare | bandwidth: 8Mbps
            regionLinkMaxShare  | topology: {regions: {names: [us-east-1, us-east-2], clients: [us-east-2], links: [{rate: 8Mbps}]}}
            """)
    void theWindowHasItsOwnBusierDirection(String name, String network) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 1
                workload:
                  phases:
                    - openLoop: {rate: 40, stop: 4s, operations: {readShare: 0, valueSize: 10000B, keys: {count: 1}}}
                    - openLoop: {rate: 10, arrivals: CONSTANT, start: 4s, operations: {readShare: 1, keys: {count: 1}}}
                window: {from: 5s}
                duration: 10s
                """ + "network: {" + network + "}");

        RunResult result = Runner.run(scenario, 1);

        assertThat(Metrics.value(result, MetricRegistry.of(scenario).require(name))
                        .orElseThrow())
                .isCloseTo(0.1, within(0.005));
    }
}
