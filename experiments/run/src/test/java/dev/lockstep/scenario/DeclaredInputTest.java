package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeclaredInputTest {

    @Test
    void aOneWayTableEqualsTwiceItsRoundTrips() {
        Scenario oneWay = regions("one-way (ms)", 20);
        Scenario roundTrips = regions("RTT (ms)", 40);
        assertThat(Runner.run(oneWay, 1).fingerprint())
                .isEqualTo(Runner.run(roundTrips, 1).fingerprint());
        assertThat(oneWay.toYaml()).contains("one-way (ms)").doesNotContain("read as");
    }

    @Test
    void aDescriptionMayBeEmpty() {
        assertThat(Scenario.fromYaml("protocol: raft\ndescription:\n")).isEqualTo(Scenario.fromYaml("protocol: raft"));
    }

    private static Scenario regions(String corner, int millis) {
        return Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 3s, workload: {openLoop: {rate: 20}},"
                + " network: {topology: {regions: {names: [a, b], csv: \"%s,a,b\\na,,%d\\nb,%d,\"}}}}"
                        .formatted(corner, millis, millis));
    }
}
