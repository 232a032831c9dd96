package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestsEndTest {
    @Test
    void laterInvocationsDoNotPostponeADeadline() {
        Duration tick = Duration.ofNanos(1);
        Invariant check =
                RequestsEnd.of(new Cluster(2, 1), new Synchrony(Duration.ZERO, tick), tick, Duration.ofNanos(100));
        check.observe(50, 2, new ClientEvent.Invoked(7, new KeyValueOperation.Get("k")));
        check.observe(150, 2, new ClientEvent.Invoked(8, new KeyValueOperation.Get("k")));

        assertThatThrownBy(() -> check.finish(151)).hasMessageContaining("operation 7 has not ended");
    }

    @Test
    void anOperationMustEndOnceAllReplicasAreUp() {
        Duration tick = Duration.ofNanos(1);
        Invariant check = RequestsEnd.of(new Cluster(2, 1), new Synchrony(Duration.ZERO, tick), tick, tick);
        check.observe(0, 0, new NodeLifecycle.Crashed(DiskFate.KEEP));
        check.observe(0, 2, new ClientEvent.Invoked(7, new KeyValueOperation.Get("k")));
        check.finish(100);
        assertThat(check.examined().reason()).isEqualTo("a replica is down");

        check.observe(100, 0, new NodeLifecycle.Started(true));
        check.finish(101);
        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().isAwaiting()).isTrue();
        assertThatThrownBy(() -> check.finish(200)).hasMessageContaining("operation 7 has not ended");
    }
}
