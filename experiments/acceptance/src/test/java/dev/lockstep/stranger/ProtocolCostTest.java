package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.experiment.DataTable;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.Query;
import dev.lockstep.metric.Metrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import org.example.journal.JournalProtocol;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The allocation and heap of a protocol's own code, as metrics of a simulated run. */
@Tag("ci")
class ProtocolCostTest {
    private static final Metric ALLOCATION = Metrics.PROTOCOL_ALLOCATION;
    private static final Metric[] COSTS = {ALLOCATION, Metrics.PROTOCOL_ALLOCATION_RATE, Metrics.PROTOCOL_HEAP};
    private static final String WASTEFUL =
            "{protocol: wasteful, nodes: 1, duration: 3s, workload: {openLoop: {rate: 500}}}";
    private static final String RAFT =
            "{protocol: raft, nodes: 4, duration: 5s, workload: {openLoop: {rate: 100}, readShare: 0}}";
    private static final ClassLoader USUAL = Thread.currentThread().getContextClassLoader();

    @TempDir
    private static Path directory;

    @BeforeAll
    static void addProtocols() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.write(
                services.resolve(Protocol.class.getName()),
                List.of(WastefulEcho.class.getName(), JournalProtocol.class.getName()));
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, USUAL));
    }

    @AfterAll
    static void removeProtocols() {
        Thread.currentThread().setContextClassLoader(USUAL);
    }

    @Test
    void theBytesFollowTheArithmeticOfTheObjects() {
        DataTable table = Experiment.of(Scenario.fromYaml(WASTEFUL))
                .vary("options", "{wasted: 45, kept: 0}", "{wasted: 46, kept: 1000}")
                .measure(COSTS)
                .seeds(1, 1)
                .run()
                .table(COSTS);

        // an array of 16 + 45 * 8 bytes, and a response of 24
        assertThat(table.column(ALLOCATION)).containsExactly(new double[] {400, 408}, within(1.0));
        assertThat(table.column(Metrics.PROTOCOL_ALLOCATION_RATE)[0]).isCloseTo(500 * 400, withinPercentage(10));
        assertThat(table.column(Metrics.PROTOCOL_HEAP)[1] - table.column(Metrics.PROTOCOL_HEAP)[0])
                .isEqualTo(8_000);
    }

    @Test
    void theMeasuredRunHasTheCurrentSystemProperties() {
        Query query = Query.of(Scenario.fromYaml(WASTEFUL), 1);
        DoubleSupplier heap = () -> query.table(COSTS).column(Metrics.PROTOCOL_HEAP)[0];
        double usual = heap.getAsDouble();

        System.setProperty(WastefulEcho.FURTHER_KEPT, "1000");
        try {
            assertThat(heap.getAsDouble()).isEqualTo(usual + 8_000);
        } finally {
            System.clearProperty(WastefulEcho.FURTHER_KEPT);
        }
        assertThat(heap.getAsDouble()).isEqualTo(usual);
    }

    @Test
    void aBaselineCatchesEightBytesMoreAndIsNotComparedOnAnotherJdk() throws IOException {
        Path file = directory.resolve("allocation.json");
        Experiment gate = Experiment.of(Scenario.fromYaml(WASTEFUL)).measure(ALLOCATION);
        gate.saveBaseline(file).assertPassed();

        assertThat(gate.compareWithBaseline(file, 0).assertPassed().differences())
                .isEmpty();
        assertThatThrownBy(gate.vary("options.wasted", 46).compareWithBaseline(file, 0.01)::assertPassed)
                .hasMessageContaining("REGRESSION");
        Files.writeString(file, Files.readString(file).replaceFirst("on JDK \\d+", "on JDK 21"));
        assertThatThrownBy(() -> gate.compareWithBaseline(file))
                .hasMessageContainingAll("JDK 21", "save the baseline again");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: raft, faults: [{crash: {node: leader, at: 3s, restartAfter: 1s}}]",
                "protocol: raft, nodes: 6, groups: 2",
                "protocol: pbft, faults: [{byzantine: {node: 1, behaviour: silent, at: 2s}}]",
                "protocol: gossip, nodes: 5",
                "protocol: gossipsub, nodes: 12",
                "protocol: swim, nodes: 12",
                "protocol: rumor, nodes: 12"
            })
    void theValuesRepeatExactlyAndLeaveTheRunUnchanged(String fields) {
        Scenario scenario = Scenario.fromYaml("{%s, duration: 6s, workload: {openLoop: {rate: 20}}}".formatted(fields));
        Query query = Query.of(scenario, Runner.run(scenario, 1));

        DataTable first = query.table(COSTS);
        DataTable second = query.table(COSTS);

        for (Metric metric : List.of(Metrics.PROTOCOL_ALLOCATION_RATE, Metrics.PROTOCOL_HEAP)) {
            assertThat(first.column(metric)[0]).isPositive().isFinite().isEqualTo(second.column(metric)[0]);
        }
    }

    @Test
    void rolesKindsAndPeriodsAddUp() {
        Query query = Query.of(Scenario.fromYaml(RAFT), 1);
        DataTable whole = query.table(COSTS);
        DataTable byRole = query.byRole().table(COSTS);

        for (Metric metric : COSTS) {
            double leader = byRole.where("role", "leader").column(metric)[0];
            double follower = byRole.where("role", "follower").column(metric)[0];
            assertThat((leader + 3 * follower) / 4).isCloseTo(whole.column(metric)[0], withinPercentage(1e-6));
        }
        assertThat(DoubleStream.of(query.byKind().table(ALLOCATION).column(ALLOCATION))
                        .sum())
                .isCloseTo(whole.column(ALLOCATION)[0], withinPercentage(1e-6));
        DataTable timeline = query.every(Duration.ofSeconds(1)).table(COSTS);
        assertThat(timeline.column(Metrics.PROTOCOL_HEAP)).isSorted().endsWith(whole.column(Metrics.PROTOCOL_HEAP));
        assertThat(DoubleStream.of(timeline.column(Metrics.PROTOCOL_ALLOCATION_RATE))
                        .average()
                        .orElseThrow())
                .isCloseTo(
                        query.between(Duration.ZERO, Duration.ofSeconds(5))
                                .table(COSTS)
                                .column(Metrics.PROTOCOL_ALLOCATION_RATE)[0],
                        withinPercentage(1e-6));
    }

    @Test
    void realThreadsAndThreadedLibrariesAreRejected() {
        Scenario threaded = Scenario.fromYaml("{protocol: journal, nodes: 1, clients: 1, duration: 2s}");

        assertThatThrownBy(Experiment.of(Scenario.fromYaml(RAFT)).measure(ALLOCATION)::runOnThreads)
                .hasMessageContaining("only in a simulation");
        assertThatThrownBy(Experiment.of(threaded).measure(ALLOCATION)::run)
                .hasMessageContaining("threads of their own");
    }
}
