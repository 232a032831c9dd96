package dev.lockstep.gossip.broadcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Nodes 0, 1 and 2 in a row, and 3 that is alone. */
class BroadcastPromisesTest {

    private static final Cluster CLUSTER = new Cluster(4, 0);

    private final ReachesNeighbours reaches =
            new ReachesNeighbours(CLUSTER, new Synchrony(Duration.ZERO, Duration.ofNanos(1)), Duration.ofNanos(100));

    @Test
    void aMessageGoesAsFarAsLinksLead() {
        link(0, 1);
        link(1, 2);
        send(10, 0, 1, 2);
        reaches.observe(200, 0, new BroadcastEvent.Redundant(1));
    }

    @Test
    void whoIsConnectedAndHearsNothingIsFound() {
        link(0, 1);
        link(1, 2);
        send(10, 0, 1);

        assertThatThrownBy(() -> reaches.observe(200, 0, new BroadcastEvent.Redundant(1)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("has not reached nodes {2}");
    }

    @Test
    void aLinkThatDidNotStayProvesNothing() {
        link(0, 1);
        link(1, 2);
        send(10, 0, 1);
        reaches.observe(20, 2, new BroadcastEvent.Unlinked(1));
        reaches.observe(200, 0, new BroadcastEvent.Redundant(1));
    }

    @Test
    void aNodeWhoseNeighboursAreDownIsAlone() {
        HasNeighbours agreement = new HasNeighbours(CLUSTER);
        for (int node = 0; node < 3; node++) {
            assertThat(agreement.observe(node, new NodeLifecycle.Started(false)))
                    .isTrue();
        }
        agreement.observe(0, new BroadcastEvent.Linked(1));
        agreement.observe(1, new BroadcastEvent.Linked(0));
        agreement.observe(2, new BroadcastEvent.Linked(1));
        assertThat(agreement.holds()).isTrue();

        agreement.observe(1, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(agreement.holds()).isFalse();
        assertThat(agreement.problem()).isEqualTo("nodes {0, 2} have no live neighbours");
    }

    @Test
    void aBroadcastIsAwaitedOnlyUntilItIsComplete() {
        link(0, 1);
        send(10, 0);
        reaches.finish(11);
        assertThat(reaches.undecided()).hasSize(1);

        reaches.observe(12, 1, new BroadcastEvent.Delivered(1, 1));
        reaches.finish(13);
        reaches.finish(14);
        assertThat(reaches.undecided()).isEmpty();
        assertThat(reaches.examined().count()).isOne();
    }

    @Test
    void aLostBroadcastIsFoundWithoutALaterEvent() {
        link(0, 1);
        send(10, 0);

        assertThatThrownBy(() -> reaches.finish(200)).hasMessageContaining("has not reached nodes {1}");
    }

    @Test
    void aRecentOneSidedLinkIsAwaitedAfterTheFirstDeadline() {
        LinksAreMutual check = new LinksAreMutual(
                CLUSTER, new Synchrony(Duration.ZERO, Duration.ofNanos(1)), Duration.ZERO, Duration.ofNanos(100));
        check.observe(0, 0, new NodeLifecycle.Started(false));
        check.observe(0, 1, new NodeLifecycle.Started(false));
        check.observe(500, 0, new BroadcastEvent.Linked(1));
        check.finish(501);

        assertThat(check.undecided()).isEmpty();
        assertThat(check.examined().isAwaiting()).isTrue();
    }

    private void link(int one, int other) {
        reaches.observe(1, one, new BroadcastEvent.Linked(other));
        reaches.observe(1, other, new BroadcastEvent.Linked(one));
    }

    private void send(long timeNanos, int... reached) {
        reaches.observe(timeNanos, reached[0], new BroadcastEvent.Broadcast(1));
        for (int node : reached) {
            reaches.observe(timeNanos, node, new BroadcastEvent.Delivered(1, 0));
        }
    }
}
