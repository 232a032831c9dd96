package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredInputTest {

    @ParameterizedTest
    @CsvSource({"9, 20", "10, 40"})
    void aOneWayTableEqualsTwiceItsRoundTripsFromRevisionTen(int revision, int roundTripMillis) {
        Scenario oneWay = regions(revision, "one-way (ms)", 20);
        Scenario roundTrips = regions(revision, "RTT (ms)", roundTripMillis);
        assertThat(Runner.run(oneWay, 1).fingerprint())
                .isEqualTo(Runner.run(roundTrips, 1).fingerprint());
        assertThat(oneWay.toYaml()).contains("one-way (ms)").doesNotContain("read as");
    }

    @Test
    void aDescriptionMayBeEmpty() {
        assertThat(Scenario.fromYaml("protocol: raft\ndescription:\n")).isEqualTo(Scenario.fromYaml("protocol: raft"));
    }

    private static Scenario regions(int revision, String corner, int millis) {
        return Scenario.fromYaml(
                "{protocol: raft, nodes: 3, duration: 3s, workload: {openLoop: {rate: 20}}, runtimeRevision: "
                        + revision + ", network: {topology: {regions: {names: [a, b], csv: \"" + corner + ",a,b\\na,,"
                        + millis
                        + "\\nb," + millis + ",\"}}}}");
    }
}
