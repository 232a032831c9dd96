package dev.lockstep.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredBytesTest {

    /** The data is 1,000 records of 1 kB, and the log adds at most 300 writes. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol=pbft",
                "protocol=pbft;duration=1.1s",
                "protocol=raft",
                "protocol=raft;options.snapshots={everyEntries: 100, incremental: true}"
            })
    void theStateCountsOnceHoweverItWasWritten(String variant) {
        Scenario base = Scenario.fromYaml("""
                protocol: raft
                nodes: 4
                preload: {size: 1MB, valueSize: 1kB}
                workload: {openLoop: {rate: 100, operations: {readShare: 0, keys: {count: 1000}, valueSize: 1kB}}}
                duration: 4s
                """);
        RunResult result = Runner.run(
                ScenarioTree.of(base).with(List.of(variant.split(";"))).bind(), 1);
        assertThat(result.measures().getOrDefault("storedBytesPerNode", 0).longValue())
                .isBetween(1_000_000L, 1_450_000L);
    }
}
