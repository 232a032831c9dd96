package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A correct server is not blamed for the connections that a fault has broken or delayed. */
@Tag("ci")
final class BrokenConnectionsTest {
    private static final String TOY = """
            protocol: server
            nodes: 1
            clients: 1
            options:
              mainClass: org.example.toyserver.ToyServer
              arguments: [/etc/toy.cfg, "${id}"]
              files: {/etc/toy.cfg: "server=${each.host}"}
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}, timeout: 300ms}
              finalReads: 0s
            faults: [resetConnection: {node: 0, at: 2s}]
            duration: 6s
            """;

    private static RunResult run(String... assignments) {
        return Runner.prepare(ScenarioTree.parse(TOY).with(List.of(assignments)).bind(), 1)
                .execute(ProgressListener.NONE);
    }

    private static String reads(int count, String at) {
        return "{at: %s, client: 0, kind: GET}, ".formatted(at).repeat(count);
    }

    @Test
    void aResetFailsOneRequestHoweverManyConnectionsWereIdle() {
        RunResult result =
                run("workload={script: [" + reads(4, "1s") + reads(1, "3s") + reads(1, "4s") + reads(4, "5s") + "]}");

        assertThat(result.operations().abandoned()).isEqualTo(1);
        assertThat(result.operations().succeeded()).isEqualTo(9);
    }

    @Test
    void aDirectReadReplacesItsBrokenConnection() {
        RunResult result = run(
                "workload={script: [{at: 1s, client: 0, kind: GET, server: 0}, {at: 3s, client: 0, kind: GET, server: 0}]}");

        assertThat(result.operations().succeeded()).isEqualTo(2);
    }

    @Test
    void theRequestsThatTimeOutOnADelayedLinkAreNoMissesOfProgress() {
        RunResult result = run("workload={rate: 10}", "faults=[degrade: {at: 2s, lasts: 1s, delay: 400ms}]");

        assertThat(result.operations().abandoned()).isPositive();
        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void theRequestsThatResetsInterruptAreNoMissesOfProgress() {
        RunResult result = run(
                "workload={openLoop: {rate: 10, arrivals: CONSTANT, start: 550ms}}",
                "faults=[resetConnection: {node: 0, at: 1s}, resetConnection: {node: 0, at: 2s}, resetConnection: {node: 0, at: 3s}]");

        assertThat(result.operations().abandoned()).isEqualTo(3);
        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
    }
}
