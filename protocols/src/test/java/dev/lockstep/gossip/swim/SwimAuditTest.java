package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.gossip.FaultSymptom;
import dev.lockstep.gossip.swim.SwimMessage.Ping;
import dev.lockstep.gossip.swim.SwimMessage.PingRequest;
import dev.lockstep.gossip.swim.SwimMessage.Request;
import dev.lockstep.gossip.swim.SwimMessage.Sync;
import dev.lockstep.gossip.swim.SwimOptions.Lifeguard;
import dev.lockstep.node.Node;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A broken member is one that runs with other options than its audit. */
class SwimAuditTest {
    private static final Cluster CLUSTER = new Cluster(4, 1);
    private static final SwimOptions OPTIONS = SwimOptions.DEFAULTS;
    private static final int CLIENT = 4;

    private final RecordingContext context = new RecordingContext(0);

    @Test
    void aMissingTimerIsFound() {
        assertThatThrownBy(() -> start(OPTIONS.withReconnectInterval(Duration.ZERO)))
                .hasMessageContaining("keeps reconnecting");
    }

    @Test
    void aFailedProbeMustWorsenLocalHealth() {
        Node node = start(OPTIONS.withLifeguard(Lifeguard.NONE));
        node.timeout(context, SwimTimer.PROBE);
        node.timeout(context, SwimTimer.PROBE);

        assertThatThrownBy(() -> node.timeout(context, SwimTimer.PROBE)).hasMessageContaining("local health follows");
        assertThat(context.emitted()).contains(FaultSymptom.PING_TIMEOUT);
    }

    @Test
    void anUpdateMustNotBeDroppedEarly() {
        Node node = start(OPTIONS.withExtensions(new SwimExtensions(
                1, Duration.ZERO, Duration.ofSeconds(1), false, false, SwimExtensions.NONE.userEvents(), 0)));

        assertThatThrownBy(() -> node.receive(context, 1, new Ping(1, 1, News.of(Update.of(2, Status.DEAD, 0, 1)))))
                .hasMessageContaining("stays queued");
    }

    @Test
    void aHelperThatLeftDuringAnIndirectProbeSendsNacksAfterItRejoins() {
        Node node = start(OPTIONS);
        node.receive(context, 1, new PingRequest(2, 1, News.NONE));
        node.receive(context, CLIENT, new Request(0, new MembershipChange.Leave(0)));
        for (int i = 0; i < OPTIONS.transmissions(CLUSTER.replicas()); i++) {
            node.receive(context, 1, new Ping(1, i, News.NONE));
        }
        node.timeout(context, SwimTimer.PROBE);
        node.receive(context, CLIENT, new Request(1, new MembershipChange.Join(0, 1)));
        node.receive(context, 1, new Sync(false, News.NONE, 0));

        node.receive(context, 1, new PingRequest(2, 9, News.NONE));

        assertThat(context.isSet(SwimTimer.NACK)).isTrue();
    }

    private Node start(SwimOptions actual) {
        Node node = new SwimAudit(new SwimNode(actual, CLUSTER, 0), OPTIONS, CLUSTER);
        node.start(context);
        return node;
    }
}
