package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StabilityTest {
    @Test
    void aTimeoutWithoutAFaultIsAViolation() {
        assertThatThrownBy(() -> stability(0, 4).observe(9, 1, FaultSymptom.PING_TIMEOUT))
                .hasMessageContaining("node 1 reports PING_TIMEOUT in a run without faults");
    }

    @Test
    void aCrashAtTheStartExplainsLaterTimeouts() {
        Invariant check = stability(0, 4);
        check.observe(0, 0, new NodeLifecycle.Crashed(DiskFate.KEEP));
        check.observe(9, 1, FaultSymptom.PING_TIMEOUT);

        assertThat(check.examined().count()).isZero();
    }

    @Test
    void theCheckSaysWhyItDoesNotApply() {
        assertThat(stability(1, 4).examined().reason()).contains("has faults");
        assertThat(stability(0, 3).examined().reason()).contains("shorter than 4 hops");
    }

    private static Invariant stability(long sinceNanos, long timeoutNanos) {
        return Stability.of(
                new Synchrony(Duration.ofNanos(sinceNanos), Duration.ofNanos(1)),
                Duration.ofNanos(timeoutNanos),
                Duration.ZERO,
                FaultSymptom.class::isInstance);
    }
}
