package dev.lockstep.gossip.rumor;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.gossip.NoDuplicateDelivery;
import dev.lockstep.gossip.Peers;
import dev.lockstep.gossip.Peers.Selection;
import dev.lockstep.gossip.rumor.RumorOptions.Exchange;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.gossip.rumor.RumorOptions.Response;
import dev.lockstep.gossip.rumor.RumorOptions.Seeding;
import dev.lockstep.gossip.rumor.RumorOptions.Timing;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class RumorProtocolTest {

    private final RumorProtocol protocol = new RumorProtocol();

    @Test
    void aKThatIsNotPositiveIsRefused() {
        refused(
                () -> RumorOptions.DEFAULTS.withVariation(Exchange.PUSH, Response.BLIND, Removal.COIN, 0),
                "k=0 must be at least 1");
    }

    @Test
    void aPeriodOfZeroIsRefused() {
        refused(
                () -> RumorOptions.DEFAULTS.withTiming(Timing.PERIODIC, Duration.ZERO, 0),
                "period=PT0S must be above zero");
    }

    @Test
    void jitterIsRefusedWhereItWouldDoNothing() {
        refused(
                () -> RumorOptions.DEFAULTS.withTiming(Timing.SYNCHRONOUS, Duration.ofSeconds(1), 0.1),
                "jitter=0.1 must be 0 with timing=SYNCHRONOUS");
    }

    @Test
    void huntingWithoutALimitIsRefused() {
        refused(
                () -> RumorOptions.DEFAULTS.withContacts(1, 0, 1, Peers.UNIFORM),
                "hunting=1 must be 0 without a connectionLimit, because no connection is ever rejected");
    }

    @Test
    void anOriginBeyondTheMembersIsRefused() {
        refused(
                () -> protocol.validate(RumorOptions.DEFAULTS.withSeeding(new Seeding(1, 5, 1)), new Cluster(5, 5)),
                "seeding.origin=5 must be a replica, between 0 and 4");
    }

    @Test
    void aViewThatIsTooSmallForTheFanOutIsRefused() {
        Peers peers = new Peers(Selection.PARTIAL, 2, 5);
        refused(
                () -> protocol.validate(RumorOptions.DEFAULTS.withContacts(6, 0, 0, peers), new Cluster(9, 0)),
                "fanOut=6 must be at most the number of members that a node knows, peers.viewSize=5");
        refused(() -> new Peers(Selection.PARTIAL, 2, 0), "peers.viewSize=0 must be at least 1");
    }

    @Test
    void choiceByDistanceIsRefusedWhereAllAreAtTheSameDistance() {
        Peers peers = Peers.UNIFORM.with(Selection.SPATIAL);
        assertThatThrownBy(
                        () -> protocol.validate(RumorOptions.DEFAULTS.withContacts(1, 0, 0, peers), new Cluster(5, 0)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("peers.selection=SPATIAL must have a topology with at least two regions");
    }

    @Test
    void aSecondDeliveryIsAViolationUnlessTheNodeCrashedBetween() {
        NoDuplicateDelivery invariant = new NoDuplicateDelivery();
        invariant.observe(0, 4, new RumorEvent.Delivered(9, 0));
        invariant.observe(1, 5, new RumorEvent.Delivered(9, 0));
        invariant.observe(2, 4, new NodeLifecycle.Crashed(DiskFate.KEEP));
        invariant.observe(3, 4, new RumorEvent.Delivered(9, 0));
        assertThatThrownBy(() -> invariant.observe(4, 5, new RumorEvent.Delivered(9, 0)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("node 5 delivered 9 twice");
    }

    private static void refused(ThrowingCallable call, String message) {
        assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class).hasMessage(message);
    }
}
