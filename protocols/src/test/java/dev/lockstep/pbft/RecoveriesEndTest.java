package dev.lockstep.pbft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.pbft.invariants.RecoveriesEnd;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecoveriesEndTest {
    private final RecoveriesEnd check = new RecoveriesEnd(
            4, new Synchrony(Duration.ofNanos(100), Duration.ofNanos(1)), Duration.ofNanos(10), Duration.ofNanos(50));

    @BeforeEach
    void beginRecovery() {
        check.observe(5, 1, new PbftEvent.RecoveryBegun(1));
    }

    @Test
    void aRecoveryIsAwaitedUntilItsDeadlineAndThenFails() {
        check.finish(160);
        assertThat(check.examined().isAwaiting()).isTrue();
        assertThatThrownBy(() -> check.finish(161)).hasMessageContaining("replica 1 is still recovering");
    }

    @Test
    void aCompletedRecoveryPasses() {
        check.observe(150, 1, new PbftEvent.RecoveryCompleted(8, 8, 5, 8));
        check.finish(1_000);
        assertThat(check.examined().count()).isOne();
    }

    @Test
    void nothingIsDueWhileAReplicaIsDown() {
        check.observe(6, 2, new NodeLifecycle.Crashed(DiskFate.KEEP));
        check.finish(1_000);
        assertThat(check.examined().reason()).contains("is down");
    }

    @Test
    void nothingIsDueAfterACompromise() {
        check.observe(6, 2, new NodeLifecycle.Compromised("silent"));
        check.finish(1_000);
        assertThat(check.examined().reason()).contains("was faulty");
    }
}
