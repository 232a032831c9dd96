package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ConnectionNotice.Reconnect;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailoverTest {

    private static final int HOME = 1;
    private static final int NEIGHBOUR = 3;

    private final Failover failover =
            new Failover(5, HOME, any -> true, server -> server == HOME || server == NEIGHBOUR);
    private final List<ProtocolEvent> events = new ArrayList<>();

    @Test
    void aClientTriesItsOwnRegionFirstAndEveryServerOnce() {
        assertThat(IntStream.iterate(HOME, failover::after).limit(6)).containsExactly(HOME, NEIGHBOUR, 2, 4, 0, HOME);
    }

    @Test
    void closedAndSilentServersAreSkippedWhileAnotherIsLeft() {
        failover.onNotice(new ConnectionNotice(NEIGHBOUR, false));
        timeOut(2);
        timeOut(HOME);
        assertThat(failover.server()).isEqualTo(4);

        timeOut(4);
        timeOut(0);
        assertThat(failover.nearest(HOME)).isEqualTo(Failover.NONE);
        assertThat(failover.server()).isEqualTo(HOME);
    }

    @Test
    void onlyTheResponseToALaterRequestReopensAClosedServer() {
        failover.onRequest(HOME);
        failover.onNotice(new ConnectionNotice(HOME, false));
        failover.onResponse(HOME);
        assertThat(failover.isUsable(HOME)).isFalse();

        failover.onRequest(HOME);
        failover.onResponse(HOME);
        assertThat(failover.isUsable(HOME)).isTrue();
    }

    @Test
    void aClientReturnsToItsRegionAndThenToItsHome() {
        timeOut(HOME);
        timeOut(NEIGHBOUR);

        reconnect(NEIGHBOUR);
        assertThat(failover.server()).isEqualTo(NEIGHBOUR);
        reconnect(HOME);
        assertThat(failover.server()).isEqualTo(HOME);
    }

    @Test
    void reconnectionsBackOffUntilTheServerRespondsInTime() {
        for (int i = 0; i < 8; i++) {
            timeOut(HOME);
            timeOut(HOME);
            reconnect(HOME);
        }
        failover.onResponse(HOME);
        timeOut(HOME);

        assertThat(events.stream().map(event -> ((Reconnect) event).waitNanos()))
                .containsExactly(0L, 10L, 20L, 40L, 80L, 160L, 320L, 320L, 0L);
    }

    private void timeOut(int server) {
        failover.onTimeout(server, 10, events::add);
        failover.leave(server);
    }

    private void reconnect(int server) {
        failover.onReconnection(new ConnectionNotice(server, true));
        failover.returnHome();
    }
}
