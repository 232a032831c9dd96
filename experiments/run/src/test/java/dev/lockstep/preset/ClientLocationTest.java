package dev.lockstep.preset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientLocationTest {
    private static final String SITES = "from,to,rtt_ms\\na,a,0.5\\nb,b,0.5\\nc,c,0.5\\nd,d,0.5"
            + "\\na,b,80\\na,c,80\\na,d,80\\nb,c,80\\nb,d,80\\nc,d,80\\n";

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: pbft, nodes: 4 | a, b, c, d",
                "protocol: raft, nodes: 4 | a, b, c, d",
                "protocol: raft, nodes: 4, options: {requests: {forwarding: true, timeout: 5s}} | a, b, c, d",
                "protocol: raft, nodes: 4, options: {requests: {forwarding: true, timeout: 5s, members: [3, 1]}} | d, b",
                "protocol: raft, nodes: 8, groups: 2, options: {requests: {forwarding: true, timeout: 5s}} | a, a, b, b"
            })
    void theRoundTripAgreesWithTheEquivalentTable(String fields, String clientSites) {
        String common = "{clients: 4, duration: 6s, workload: {openLoop: {rate: 20, start: 3s}}, " + fields;
        Scenario mesh = Scenario.fromYaml(common + "}").toBuilder()
                .network(Scenario.fromYaml("{preset: etcd, rtt: 80ms}").network())
                .build();
        Scenario table = Scenario.fromYaml(common + ", network: {topology: {regions: {names: [a, b, c, d], clients: ["
                + clientSites + "], csv: \"" + SITES + "\"}}}}");

        assertThat(Runner.run(mesh, 1).wholeRunLatency().meanMillis())
                .isCloseTo(Runner.run(table, 1).wholeRunLatency().meanMillis(), withinPercentage(5));
    }
}
