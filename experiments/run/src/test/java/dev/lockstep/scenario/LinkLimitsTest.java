package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.BitRate;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.LinkTransport;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Link faults that apply to one transport, or limit bandwidth. */
class LinkLimitsTest {

    private static final String MEMBERLIST = "preset: memberlist-lan, nodes: 20, clients: 0, duration: 60s";
    private static final String LOAD =
            "clients: 2, workload: {openLoop: {rate: 5}}, duration: 30s, checks: {watchdog: 5s}";
    private static final String RAFT = "protocol: raft, nodes: 3, " + LOAD;

    private static Scenario scenario(String fields, String faults) {
        return Scenario.fromYaml("{" + fields + ", faults: [" + faults + "]}");
    }

    private static RunResult run(String fields, String faults) {
        return Runner.run(scenario(fields, faults), 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "isolate: {node: 2, at: 5s, transport: udp}",
                "isolate: {nodes: [2, 3], at: 5s, transport: UDP}",
                "isolate: {node: 2, at: 5s, transport: tcp}",
                "oneWay: {from: 2, at: 5s, transport: DATAGRAM}",
                "degrade: {to: 2, at: 5s, loss: 1, transport: udp}",
                "degrade: {from: 2, at: 5s, bandwidth: 1bps, transport: udp}",
                "dropMessages: {type: Ack, from: 2, at: 5s}",
                "trigger: {when: SEND, type: Ping, inject: [isolate: {node: self, transport: udp}]}"
            })
    void oneTransportKeepsAMemberAlive(String fault) {
        RunResult result = run(MEMBERLIST, fault);

        assertThat(result.measures()).containsEntry("falsePositives", 0L).containsEntry("falseSuspicions", 0L);
        assertThat(result.faults()).allMatch(FaultWindow::hadEffect);
    }

    @Test
    void aMemberWithNeitherUdpNorTheFallbackIsDeclaredDead() {
        String udp = "isolate: {node: 2, at: 5s, transport: udp}";

        assertThat(run(MEMBERLIST, udp + ", " + udp.replace("udp", "tcp"))
                        .measures()
                        .get("falsePositives"))
                .isNotNull()
                .isNotEqualTo(0L);
        assertThat(run(MEMBERLIST + ", settings: {DisableTcpPings: true}", udp)
                        .measures()
                        .get("falsePositives"))
                .isNotNull()
                .isNotEqualTo(0L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: raft | udp | transport=DATAGRAM must not be set with protocol=raft, which uses only streams",
                "protocol: pbft, network: {ordering: DATAGRAM} | tcp | only datagrams (UDP) with network.ordering=DATAGRAM",
                "protocol: swim, network: {ordering: IN_ORDER} | udp | set network.ordering=DATAGRAM",
                "protocol: raft | sctp | transport=sctp"
            })
    void anUnusedTransportIsRejected(String fields, String transport, String message) {
        assertThatThrownBy(() -> scenario(fields, "isolate: {node: 0, at: 1s, transport: " + transport + "}"))
                .hasMessageContainingAll("faults[0]", message);
    }

    @ParameterizedTest
    @CsvSource({"IN_ORDER, tcp", "DATAGRAM, udp"})
    void blockingTheOnlyTransportIsAFullPartition(String ordering, String transport) {
        String fields = "protocol: raft, nodes: 6, groups: 2, machines: {count: 3}, " + LOAD + ", network: {ordering: "
                + ordering + "}";
        RunResult full = run(fields, "isolate: {machine: leader, at: 5s, lasts: 5s}");
        RunResult named = run(fields, "isolate: {machine: leader, at: 5s, lasts: 5s, transport: " + transport + "}");

        assertThat(named.fingerprint()).isEqualTo(full.fingerprint());
        assertThat(named.measures()).isEqualTo(full.measures());
    }

    @Test
    void javaYamlAndTextAgree() {
        Fault fault = Faults.atStart()
                .bandwidth(BitRate.parse("1Mbps"))
                .onlyOver(LinkTransport.STREAM)
                .onlyFrom(0)
                .lasting(Duration.ofSeconds(2));

        assertThat(scenario(RAFT, "degrade: {at: 0s, lasts: 2s, from: 0, bandwidth: 1Mbps, transport: tcp}")
                        .faults()
                        .faults())
                .containsExactly(fault);
        assertThat(fault.text()).isEqualTo("degrade links from node 0 (only streams) at 0s for 2s: bandwidth 1Mbps");
    }

    @Test
    void aLimitThatMatchesNothingHasNoEffect() {
        assertThat(run(RAFT + ", network: {bandwidth: {rate: 10Mbps}}", "degrade: {at: 1s, bandwidth: 10Mbps}")
                        .faults()
                        .toString())
                .contains("not below the upload rate");
        assertThat(run(MEMBERLIST, "dropMessages: {type: Ping, at: 1s, transport: tcp}")
                        .faults()
                        .toString())
                .contains("counting only streams");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: raft, nodes: 3",
                "protocol: raft, nodes: 6, groups: 2",
                "protocol: raft, nodes: 6, groups: 2, machines: {count: 3}",
                "protocol: raft, nodes: 3, network: {congestionControl: CUBIC}",
                "protocol: pbft, nodes: 4, network: {ordering: DATAGRAM}"
            })
    void aLimitThatStopsProgressIsNoViolation(String system) {
        assertPassed(run(system + ", " + LOAD, "degrade: {at: 3s, lasts: 8s, bandwidth: 100bps}"));
        assertPassed(run(system + ", " + LOAD, "degrade: {at: 3s, bandwidth: 100bps}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bandwidth: 100Mbps", "bandwidth: 100bps, lasts: 8s"})
    void aLimitThatIsIdleOrOverExcusesNoStall(String limit) {
        RunResult result = run(
                "protocol: neglectful-raft, nodes: 3, options: {victims: ALL, from: 3s}, " + LOAD,
                "degrade: {at: 3s, " + limit + "}");

        assertThat(result.violations()).extracting(Violation::invariant).containsExactly("progress");
    }

    @Tag("ci")
    @Test
    void aThrottledFollowerDoesNotLetAStallOfTheOthersPass() {
        RunResult result = Runner.run(Scenario.fromYaml("""
    protocol: neglectful-raft
    nodes: 5
    options: {victims: ALL, from: 4s}
    workload: {openLoop: {rate: 20}}
    checks: {watchdog: 8s}
    faults:
      - degrade: {from: [4], bandwidth: 1kbps, at: 3s}
    duration: 40s
    """), 1);

        assertThat(result.violations()).extracting(Violation::invariant).containsExactly("progress");
    }
}
