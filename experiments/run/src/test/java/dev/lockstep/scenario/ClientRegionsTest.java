package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.LocalReplicas;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientRegionsTest {
    private static Scenario inRegions(String fields) {
        return Scenario.fromYaml(
                "{clients: 30, duration: 4s, network: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}, "
                        + fields + "}");
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: gossip, nodes: 5",
                "protocol: rumor, nodes: 5",
                "protocol: broadcast, nodes: 5",
                "preset: memberlist-wan, nodes: 5",
                "protocol: anti-entropy, nodes: 10, groups: 2",
                "protocol: gossip, nodes: 10, groups: 2, machines: {count: 6}"
            })
    void requestsStayInTheirRegion(String fields) {
        String loaded = fields + ", workload: {openLoop: {rate: 30}}";

        assertThat(Runner.run(inRegions(loaded), 1).wholeRunLatency().p90Millis())
                .isBetween(0.1, 20.0);
    }

    @Test
    void theClientsOfARegionAlternateBetweenItsEligibleReplicas() {
        LocalReplicas local = inRegions("protocol: raft, nodes: 5")
                .deployment()
                .cluster()
                .places()
                .localReplicas();

        assertThat(IntStream.range(5, 12).map(client -> local.homeOf(client, any -> true, -1)))
                .containsExactly(0, 1, 2, 3, 4, 2, 0);
        assertThat(IntStream.range(5, 8).map(client -> local.homeOf(client, replica -> replica > 2, -1)))
                .containsExactly(3, 4, -1);
    }

    @Test
    void aClientFailsOverWithinItsRegionFirst() {
        Scenario scenario = inRegions(
                "protocol: gossip, nodes: 6, faults: [{crash: {at: 0.5s, node: 0}}], workload: {openLoop: {rate: 200, operations: {readShare: 0}}}");

        assertThat(Runner.run(scenario, 1).wholeRunLatency().p99Millis()).isLessThan(30);
    }
}
