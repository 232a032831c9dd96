package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.ClientMessage.Publish;
import dev.lockstep.gossip.ClientMessage.Published;
import dev.lockstep.gossip.swim.SwimMessage.Ack;
import dev.lockstep.gossip.swim.SwimMessage.Syn;
import dev.lockstep.gossip.swim.SwimMessage.SynAck;
import dev.lockstep.gossip.swim.SwimMessage.Sync;
import dev.lockstep.gossip.swim.SwimMessage.TcpPing;
import dev.lockstep.gossip.swim.SwimMessage.Tidings;
import dev.lockstep.gossip.swim.UserEvent.Delivered;
import dev.lockstep.gossip.swim.UserEvent.Source;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Shutdown;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SwimExtensionsTest {

    private static final int SELF = 3;
    private static final int CLIENT = 8;
    private static final int BUFFER = 4;
    private static final SwimExtensions SERF = new SwimExtensions(
            4,
            Duration.ofSeconds(30),
            Duration.ofSeconds(10),
            true,
            true,
            new SwimExtensions.UserEvents(true, BUFFER, 512, 1400),
            0);
    private static final SwimOptions OPTIONS =
            SwimOptions.DEFAULTS.withGossip(Gossip.MEMBERLIST).withExtensions(SERF);

    private final RecordingContext context = new RecordingContext(SELF);
    private SwimNode node = start(8);

    @Test
    void theRetransmissionLimitGrowsAtEachPowerOfTen() {
        assertThat(IntStream.of(1, 9, 10, 99, 100, 1000).map(OPTIONS::transmissions))
                .containsExactly(4, 4, 8, 8, 12, 16);
    }

    @Test
    void thePushPullIntervalGrowsAtEachDoublingAbove32Members() {
        assertThat(IntStream.of(1, 32, 33, 64, 65, 1000).mapToLong(n -> SERF.pushPullNanos(n) / 1_000_000_000))
                .containsExactly(30L, 30L, 60L, 60L, 90L, 180L);
    }

    @Test
    void aWriteIsAcknowledgedAndGossipedUpToTheLimit() {
        node.receive(context, CLIENT, new Publish(7, 100));
        node.receive(context, CLIENT, new Publish(7, 100));
        assertThat(context.sentTo(CLIENT)).containsExactly(new Published(7), new Published(7));
        assertThat(context.emitted(Delivered.class)).containsExactly(new Delivered(7, 0, Source.CLIENT));

        context.clearEffects();
        expire(SwimTimer.GOSSIP);
        expire(SwimTimer.GOSSIP);
        assertThat(context.sent()).hasSize(4).allMatch(sent -> sent.message().equals(new Tidings(events(7, 0))));
        assertThat(context.isSet(SwimTimer.GOSSIP)).isFalse();
    }

    @Test
    void eventsThatDoNotFitInAPacketGoFirstInTheNextOne() {
        IntStream.range(0, 3).forEach(item -> node.receive(context, CLIENT, new Publish(item, 500)));
        context.clearEffects();
        expire(SwimTimer.GOSSIP);

        assertThat(context.sent()).allMatch(sent -> sent.message().sizeBytes() <= 1400);
        assertThat(((Tidings) context.sent().get(1).message()).news().event(0).item())
                .isZero();
    }

    @Test
    void anEventFromAStateSyncIsDeliveredButNotGossiped() {
        node.receive(context, 1, new Sync(true, events(7, 0), 0));

        assertThat(context.emitted(Delivered.class)).containsExactly(new Delivered(7, 0, Source.SYNC));
        assertThat(context.sentTo(1)).containsExactly(new Sync(false, events(7, 0), 0));
        assertThat(context.isSet(SwimTimer.GOSSIP)).isFalse();
    }

    @Test
    void aStateSyncCanHaveTheSizeOfAllMembers() {
        SwimExtensions sized =
                new SwimExtensions(4, Duration.ZERO, SERF.pushPullTimeout(), true, true, SERF.userEvents(), 17);
        node = new SwimNode(OPTIONS.withExtensions(sized), new Cluster(2500, 1), SELF);
        node.start(context);
        node.receive(context, 1, new Sync(true, News.NONE, 0));

        assertThat(context.sentTo(1)).singleElement().matches(sync -> sync.sizeBytes() == 13 + 2500 * 17);
    }

    @Test
    void anEventOlderThanTheBufferIsDropped() {
        node.receive(context, 1, new Tidings(events(1, BUFFER)));
        node.receive(context, 1, new Tidings(events(2, 0)));
        node.receive(context, 1, new Tidings(events(3, 1)));

        assertThat(context.emitted(Delivered.class)).extracting(Delivered::item).containsExactly(1L, 3L);
    }

    @Test
    void theFallbackPingSavesATargetThatNoHelperReaches() {
        expire(SwimTimer.PROBE);
        int target = context.sent().get(0).to();
        context.clearEffects();
        expire(SwimTimer.PROBE);
        node.receive(context, target, new SynAck(SwimTimer.FALLBACK_RETRANSMIT));
        expire(SwimTimer.FALLBACK_RETRANSMIT);
        node.receive(context, target, new Ack(SELF, 1, News.NONE));

        assertThat(context.sentTo(target))
                .containsExactly(new Syn(SwimTimer.FALLBACK_RETRANSMIT), new TcpPing(1), new TcpPing(1));
        assertThat(context.isSet(SwimTimer.FALLBACK_RETRANSMIT)).isFalse();
        expire(SwimTimer.PROBE);
        assertThat(context.emitted(SwimEvent.ProbeFailed.class)).isEmpty();
    }

    @Test
    void poorHealthExtendsTheDeadlineOfAProbeButNotTheInterval() {
        expire(SwimTimer.PROBE);
        expire(SwimTimer.PROBE);
        node.receive(context, 1, new SwimMessage.Nack(1));
        expire(SwimTimer.PROBE);
        assertThat(Duration.ofNanos(context.remainingNanos(SwimTimer.PROBE))).hasMillis(500);

        // two nacks were missing, so the probe has three periods
        expire(SwimTimer.PROBE);
        assertThat(Duration.ofNanos(context.remainingNanos(SwimTimer.PROBE))).hasMillis(2500);

        node.receive(context, 1, new Ack(SELF, 2, News.NONE));
        assertThat(Duration.ofNanos(context.remainingNanos(SwimTimer.PROBE))).hasMillis(500);
    }

    @Test
    void aPushPullBacksOffUntilItsTimeout() {
        expire(SwimTimer.PUSH_PULL);
        while (context.isSet(SwimTimer.PUSH_PULL_RETRANSMIT)) {
            expire(SwimTimer.PUSH_PULL_RETRANSMIT);
        }

        // after 0, 1, 3 and 7 s
        assertThat(context.sent()).hasSize(4).allMatch(sent -> sent.message() instanceof Syn);
    }

    @Test
    void aStoppingMemberIsReadyOnceItsLeaveHasBeenGossiped() {
        node.receive(context, NodeContext.ENVIRONMENT, new Shutdown());
        expire(SwimTimer.GOSSIP);
        assertThat(context.emitted(Shutdown.Ready.class)).isEmpty();

        expire(SwimTimer.GOSSIP);
        Tidings leave = new Tidings(News.of(Update.of(SELF, Status.LEFT, 0, SELF)));
        assertThat(context.sent()).hasSize(4).allMatch(sent -> sent.message().equals(leave));
        assertThat(context.emitted()).endsWith(new SwimEvent.Departed(), new Shutdown.Ready());
    }

    @Test
    void aReplicaThatIsNoMemberIsReadyAtOnce() {
        node = start(SELF);
        node.receive(context, NodeContext.ENVIRONMENT, new Shutdown());

        assertThat(context.emitted()).containsExactly(new Shutdown.Ready());
    }

    private SwimNode start(int members) {
        SwimNode started = new SwimNode(OPTIONS.withInitialMembers(members), new Cluster(8, 1), SELF);
        started.start(context);
        context.clearEffects();
        return started;
    }

    private void expire(SwimTimer timer) {
        context.expire(timer);
        node.timeout(context, timer);
    }

    private static News events(long item, long time) {
        return News.NONE.with(new UserEvent(item, time, 100));
    }
}
