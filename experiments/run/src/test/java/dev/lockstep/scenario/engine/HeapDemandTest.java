package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.OperationCounts;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapDemandTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5    | 100      | 1000    | 200000 | the load, of which 200,000 requests were unanswered after 1m
            5    | 10000000 | 1000000 | 10     | the number of keys
            5    | 10000000 | 100     | 200000 | the load
            5000 | 10       | 100     | 10     | nodes=5000
            5    | 100      | 1000000 | 10     | 1,000,010 requests in 1m of duration=1h
            """)
    void theLargestUserOfTheHeapIsNamed(int nodes, int keys, long succeeded, long pending, String cause) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, duration: 1h, nodes: " + nodes
                + ", workload: {openLoop: {rate: 1, operations: {keys: {count: " + keys + "}}}}}");
        OperationCounts operations = new OperationCounts(succeeded + pending, succeeded, 0, 0, pending);

        assertThat(new HeapDemand(scenario, 100_000_000).causeAt(60_000_000_000L, operations))
                .contains(cause);
    }

    @Test
    void preloadedRecordsCanExhaustTheHeapInTheSetUp() {
        assertThat(demandOf("preload: {records: 10000000}").causeInSetUp()).contains("preloaded records, 10,000,000");
    }

    @Test
    void preloadedRecordsCountOnceForAllReplicas() {
        HeapDemand demand = demandOf("workload: {openLoop: {operations: {preloaded: true, keys: {count: 1000000}}}}");

        assertThat(demand.causeAt(1, new OperationCounts(200_100, 100, 0, 0, 200_000)))
                .startsWith("the load");
    }

    @Test
    void aLargeClusterIsNamedWithItsSize() {
        assertThat(demandOf("nodes: 2000").causeInSetUp()).endsWith("nodes=2000 and clients=5");
    }

    @Test
    void keysTakeMemoryBeforeTheyAreWritten() {
        HeapDemand demand = demandOf("workload: {openLoop: {operations: {keys: {count: 10000000, choice: ZIPFIAN}}}}");

        assertThat(demand.causeInSetUp()).contains("keys.count=10000000");
    }

    @Test
    void aSmallClusterIsNotBlamedForTheSetUp() {
        assertThat(demandOf("nodes: 5").causeInSetUp()).doesNotContain("nodes=5");
    }

    private static HeapDemand demandOf(String fields) {
        return new HeapDemand(Scenario.fromYaml("{protocol: raft, " + fields + "}"), 100_000_000);
    }
}
