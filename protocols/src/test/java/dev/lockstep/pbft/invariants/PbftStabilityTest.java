package dev.lockstep.pbft.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PbftStabilityTest {

    private static final long SECOND = 1_000_000_000;

    private final Invariant check = check(Duration.ZERO, Duration.ofMillis(10));

    static Stream<ProtocolEvent> symptoms() {
        return Stream.of(
                new PbftEvent.ViewChangeStarted(1),
                new PbftEvent.AskedAll(0, 1),
                new PbftEvent.StateTransferred(128, 0, 0, 0, 0, 0),
                new PbftEvent.Answered(1, 0, 1, true, Outcome.DONE));
    }

    @ParameterizedTest
    @MethodSource("symptoms")
    void aSymptomWithoutACauseFails(ProtocolEvent symptom) {
        assertThatThrownBy(() -> afterARequest(symptom)).hasMessageContaining("no fault or congestion");
    }

    @ParameterizedTest
    @MethodSource("symptoms")
    void aFullWindowExplainsASymptom(ProtocolEvent symptom) {
        check.observe(
                0,
                0,
                new PbftEvent.Accepted(0, PbftOptions.DEFAULTS.batching().concurrentBatches(), new Batch(List.of())));

        assertThatNoException().isThrownBy(() -> afterARequest(symptom));
        assertThat(check.undecided()).isEmpty();
    }

    @Test
    void theResultShowsWhenCongestionEndedTheCheck() {
        check.observe(0, 4, new PbftEvent.Asked(0, 1, 0));
        check.observe(1, 4, new PbftEvent.Answered(1, 0, 1, true, Outcome.DONE));
        check.observe(
                2,
                0,
                new PbftEvent.Accepted(0, PbftOptions.DEFAULTS.batching().concurrentBatches(), new Batch(List.of())));
        check.observe(SECOND, 1, new PbftEvent.ViewChangeStarted(1));

        assertThat(check.examined().count()).isOne();
        assertThat(check.examined().reason()).contains("stopped checking at 1.0 s", "congestion");
    }

    @Test
    void aByzantineNodeExplainsASymptom() {
        check.observe(0, 0, new NodeLifecycle.Compromised("silent"));

        assertThatNoException().isThrownBy(() -> afterARequest(new PbftEvent.ViewChangeStarted(1)));
    }

    @Test
    void theCheckDoesNotApplyAfterFaultsOrWithShortTimeouts() {
        assertThat(check(Duration.ofSeconds(1), Duration.ofMillis(10)).interests())
                .isEmpty();
        assertThat(check(Duration.ZERO, Duration.ofSeconds(1)).interests()).isEmpty();
    }

    private void afterARequest(ProtocolEvent symptom) {
        check.observe(0, 4, new PbftEvent.Asked(0, 1, 0));
        check.observe(SECOND, 4, symptom);
    }

    private static Invariant check(Duration since, Duration hop) {
        return PbftStability.of(PbftOptions.DEFAULTS, new Cluster(4, 1), new Synchrony(since, hop));
    }
}
