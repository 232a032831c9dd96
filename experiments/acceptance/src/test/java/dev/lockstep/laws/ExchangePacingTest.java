package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.stranger.ProtocolCopies;
import dev.lockstep.stranger.ProtocolCopies.Copy;
import dev.lockstep.stranger.ProtocolCopies.Edit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Anti-entropy postpones exchanges on slow links, but not on distant ones. */
@Tag("ci")
class ExchangePacingTest {

    private static final String DISTANT =
            "duration: 20s, workload: {openLoop: {rate: 50}}, network: {topology: {mesh: {delay: %dms}}}";

    @ParameterizedTest
    @ValueSource(ints = {190, 250, 490})
    void distanceAloneDelaysNoExchange(int oneWayMillis) {
        String fields = DISTANT.formatted(oneWayMillis);

        assertThat(deliverySeconds(run(fields)))
                .isCloseTo(deliverySeconds(runWithoutPacing(fields)), withinPercentage(1));
    }

    @Test
    void aSpikeOnSlowLinksTakesFarFewerBytesThanWithoutPacing() {
        String fields = "nodes: 16, clients: 16, network: {bandwidth: 2Mbps}, workload: {openLoop: {"
                + "rate: {spike: {base: 20, peak: 1000, at: 5s, lasts: 3s}}, operations: {readShare: 0, valueSize: 1KiB}}}";

        assertThat(bytes(run(fields))).isLessThan(0.75 * bytes(runWithoutPacing(fields)));
    }

    private static double deliverySeconds(RunResult result) {
        return result.value(Metrics.of("gossip", "deliveryP50Seconds")).orElseThrow();
    }

    private static double bytes(RunResult result) {
        return result.messages().values().stream()
                .mapToDouble(traffic -> traffic.bytes())
                .sum();
    }

    /** Runs a copy of the protocol in which no exchange is ever open, so that none is postponed. */
    private static RunResult runWithoutPacing(String fields) {
        String handled = "void handled(NodeContext context, int peer, int initiator, boolean hasReplied) {";
        Copy copy = ProtocolCopies.variant(
                "anti-entropy", "unpaced", new Edit("OpenExchanges.java", handled, handled + " if (true) return;"));
        return copy.call(() -> Runner.run(Scenario.fromYaml("{protocol: unpaced, " + fields + "}"), 1));
    }

    private static RunResult run(String fields) {
        return Runner.run(Scenario.fromYaml("{protocol: anti-entropy, " + fields + "}"), 1);
    }
}
