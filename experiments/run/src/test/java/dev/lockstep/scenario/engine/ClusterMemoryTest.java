package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterMemoryTest {
    private static final long HEAP = 2_500_000_000L;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pbft, nodes: 5000",
                "raft, nodes: 20000",
                "gossip, nodes: 1000000",
                "raft, nodes: 1000000, groups: 200000, clients: 200000"
            })
    void aClusterThatCannotFitIsRejectedWithASizeThatDoes(String fields) {
        ScenarioTree tree = ScenarioTree.parse("{protocol: " + fields + "}");
        ClusterMemory memory = new ClusterMemory(tree.bind(), HEAP);
        ClusterMemory smaller =
                new ClusterMemory(tree.with(memory.fittingSize()).bind(), HEAP);

        assertThatThrownBy(memory::require)
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("use --set nodes=");
        assertThat(smaller.minBytes()).isLessThan(HEAP / 2);
        assertThat(smaller.warning()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"clients: 0", "duration: 1001ms", "network: {loss: 0.9}, duration: 1m"})
    void aClusterThatMayFitOnlyGetsAWarning(String field) {
        ClusterMemory memory =
                new ClusterMemory(Scenario.fromYaml("{protocol: pbft, nodes: 5000, " + field + "}"), HEAP);

        assertThatCode(memory::require).doesNotThrowAnyException();
        assertThat(memory.warning()).isPresent();
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft, nodes: 5000 | partition: {at: 20s, lasts: 10s, groups: [30%, rest]} | true",
                "raft, nodes: 5000 | isolate: {at: 20s, node: 40%} | true",
                "swim, nodes: 8000 | partition: {at: 20s, groups: [50%, rest]} | true",
                "raft, nodes: 2000 | partition: {at: 20s, lasts: 10s, groups: [30%, rest]} | false",
                "raft, nodes: 5000 | partition: {at: 20s, groups: [1%, rest]} | false",
                "raft, nodes: 5000 | partition: {at: 20s, lasts: 100ms, groups: [50%, rest]} | false",
                "raft, nodes: 5000, groups: 1000, clients: 1000 | partition: {at: 20s, groups: [50%, rest]} | false",
                "raft, nodes: 5000, network: {ordering: DATAGRAM} | partition: {at: 20s, groups: [50%, rest]} | false",
                "rumor, nodes: 8000 | partition: {at: 20s, groups: [50%, rest]} | false"
            })
    void aPartitionThatMayNotFitIsNamedButNotRejected(String fields, String fault, boolean isNamed) {
        ClusterMemory memory =
                new ClusterMemory(Scenario.fromYaml("{protocol: " + fields + ", faults: [" + fault + "]}"), HEAP);

        assertThatCode(memory::require).doesNotThrowAnyException();
        assertThat(Stream.concat(memory.warning().stream(), memory.likelyCause().stream()))
                .hasSize(isNamed ? 2 : 0)
                .allMatch(text -> text.contains("the partition at 20s"));
    }

    @Test
    void aPartitionOfHalfASmallHeapMayNotFit() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: raft, nodes: 400, faults: [partition: {at: 4s, lasts: 10s, groups: [50%, rest]}]}");

        assertThat(new ClusterMemory(scenario, 48L << 20).warning()).isPresent();
        assertThat(new ClusterMemory(scenario, 80L << 20).warning()).isEmpty();
    }

    /** If a protocol has become smaller, lower the bounds in its {@code sizing} method. */
    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft, nodes: 3000, workload: {openLoop: {rate: 2}}",
                "raft, nodes: 5000, groups: 1000, clients: 1000, workload: {openLoop: {rate: 1500}}",
                "pbft, nodes: 500, workload: {openLoop: {rate: 2}}",
                "pbft, nodes: 1000, clients: 0, checks: {invariants: false}",
                "gossip, nodes: 10000",
                "swim, nodes: 20000",
                "rumor, nodes: 20000",
                "broadcast, nodes: 10000"
            })
    void theLowerBoundIsBelowTheLiveHeap(String fields) {
        Scenario scenario = Scenario.fromYaml("{duration: 5s, protocol: " + fields + "}");
        long before = liveBytes();
        Run run = Runner.prepare(scenario, 1);
        run.execute(ProgressListener.NONE);

        assertThat(new ClusterMemory(scenario).minBytes()).isLessThan(liveBytes() - before);
        Reference.reachabilityFence(run);
    }

    private static long liveBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
