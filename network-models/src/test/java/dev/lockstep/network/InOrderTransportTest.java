package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.DropReason;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InOrderTransportTest {

    private static final long MILLI_NANOS = 1_000_000;
    private static final long DELAY = 10 * MILLI_NANOS;
    private static final Cluster CLUSTER = new Cluster(3, 0);
    private final ActiveRule cut =
            new ActiveRule(new LinkRule.Block(LinkSet.across(3, List.of(List.of(0), List.of(1)))), null);
    /** The first timeout is 220 ms: the round trip and the margin. */
    private static final Retransmission RETRANSMISSION =
            new Retransmission(Duration.ofMillis(200), Duration.ofSeconds(1), 4);

    private static final NetworkConfig IN_ORDER = NetworkConfig.defaults()
            .withTopology(Topology.mesh(Duration.ofNanos(DELAY)))
            .withRetransmission(RETRANSMISSION);

    private final FakeTime time = new FakeTime();
    private final ModeledNetwork network = new ModeledNetwork(IN_ORDER, CLUSTER, 1);

    @Property(tries = 200, seed = "1")
    void whateverTheLineDoesMessagesArriveOnceUndamagedAndInOrder(
            @ForAll @DoubleRange(max = 0.4) double trouble,
            @ForAll long seed,
            @ForAll @Size(max = 100) List<@IntRange(max = 30_000_000) Integer> gaps) {
        ModeledNetwork bad = new ModeledNetwork(
                IN_ORDER.withTopology(Topology.mesh(DurationDistribution.exponential(Duration.ofMillis(10))))
                        // so many that no connection breaks
                        .withRetransmission(new Retransmission(Duration.ofMillis(200), Duration.ofSeconds(1), 30))
                        .withLoss(trouble)
                        .withCorruption(trouble)
                        .withDuplication(trouble, DurationDistribution.constant(Duration.ofMillis(1)))
                        .withReordering(trouble, DurationDistribution.exponential(Duration.ofMillis(30))),
                CLUSTER,
                seed);
        FakeTime passing = new FakeTime();
        List<FakeTransmission> messages = new ArrayList<>();
        long sent = 0;
        for (int gap : gaps) {
            sent += gap;
            passing.passUntil(sent);
            messages.add(new FakeTransmission(seed, 0, 1, sent, 100, passing));
            bad.transmit(messages.getLast());
        }
        passing.pass();
        long last = -1;
        for (FakeTransmission message : messages) {
            assertThat(message.damagedCopies()).isZero();
            assertThat(message.arrival()).isGreaterThan(last);
            last = message.arrival();
        }
    }

    /** The closed form: timeouts of 220, 440, 880 ms and, by the bound, 1 s follow each other until the outage is over. */
    @ParameterizedTest
    @ValueSource(longs = {1, 100, 219, 220, 221, 500, 660, 661, 1_539, 1_541, 2_540})
    void whatWasSentIntoAnOutageArrivesWithTheFirstRepetitionAfterIt(long outageMillis) {
        long repetition = 0;
        long timeout = 220;
        while (repetition < outageMillis) {
            repetition += timeout;
            timeout = Math.min(2 * timeout, 1_000);
        }
        network.activate(cut);
        FakeTransmission message = send(0, 1, 0);
        time.passUntil(outageMillis * MILLI_NANOS - 1);
        network.deactivate(cut);
        time.pass();
        assertThat(message.delay()).isEqualTo(repetition * MILLI_NANOS + DELAY);
        long waited = (repetition - outageMillis) * MILLI_NANOS;
        assertThat(waited)
                .isLessThanOrEqualTo(
                        network.settling(Duration.ofMillis(outageMillis)).toNanos());
    }

    @Test
    void aSenderThatHearsOfLaterMessagesRepeatsAllThatIsMissingAtOnce() {
        network.activate(cut);
        FakeTransmission first = send(0, 1, 0);
        FakeTransmission second = send(0, 1, 50);
        time.passUntil(100 * MILLI_NANOS);
        network.deactivate(cut);
        FakeTransmission third = send(0, 1, 100);
        time.pass();
        // the third arrives at 110 ms, which the sender knows at 120 ms
        assertThat(first.arrival()).isEqualTo(130 * MILLI_NANOS);
        assertThat(second.arrival()).isEqualTo(130 * MILLI_NANOS + 1);
        assertThat(third.arrival()).isEqualTo(130 * MILLI_NANOS + 2);
    }

    @Test
    void afterATimeoutNothingLeavesBeforeTheOldestMessageHasArrived() {
        network.activate(cut);
        FakeTransmission first = send(0, 1, 0);
        time.passUntil(300 * MILLI_NANOS);
        network.deactivate(cut);
        FakeTransmission second = send(0, 1, 300);
        time.pass();
        assertThat(first.arrival()).isEqualTo(670 * MILLI_NANOS);
        assertThat(second.arrival()).isEqualTo(690 * MILLI_NANOS);
    }

    @Test
    void theTimeoutIsShortAgainOnceSomethingHasArrived() {
        network.activate(cut);
        send(0, 1, 0);
        time.passUntil(500 * MILLI_NANOS);
        network.deactivate(cut);
        time.passUntil(5_000 * MILLI_NANOS);
        network.activate(cut);
        FakeTransmission later = send(0, 1, 5_000);
        time.passUntil(5_100 * MILLI_NANOS);
        network.deactivate(cut);
        time.pass();
        assertThat(later.delay()).isEqualTo(230 * MILLI_NANOS);
    }

    @Test
    void aConnectionBreaksAtBothEndsWhenItsAttemptsAreUsedUp() {
        network.activate(cut);
        FakeTransmission there = send(0, 1, 0);
        FakeTransmission back = send(1, 0, 2_000);
        // timeouts at 220, 660, 1540 and 2540 ms; nobody answers to the last repetition until 3540 ms
        time.passUntil(3_540 * MILLI_NANOS - 1);
        assertThat(there.isLost()).isFalse();
        time.passUntil(3_540 * MILLI_NANOS);
        assertThat(there.dropped()).isEqualTo(DropReason.PARTITION);
        assertThat(back.dropped()).isEqualTo(DropReason.PARTITION);
        network.deactivate(cut);
        assertThat(send(0, 1, 3_541).delay()).isEqualTo(DELAY);
        assertThat(send(1, 0, 3_541).delay()).isEqualTo(DELAY);
        time.pass();
        assertThat(there.arrivals()).isEmpty();
    }

    @Test
    void aConnectionEndsWithTheProcessAtEitherEnd() {
        for (int end : new int[] {0, 1}) {
            long start = end * 10_000L;
            FakeTransmission before = send(0, 1, start);
            network.activate(cut);
            FakeTransmission lost = send(0, 1, start + 1);
            network.deactivate(cut);
            FakeTransmission behind = send(0, 1, start + 2);
            network.disconnect(2);
            assertThat(behind.isLost()).isFalse();
            network.disconnect(end);
            DropReason reason = end == 0 ? DropReason.PARTITION : DropReason.RECEIVER_DOWN;
            assertThat(lost.dropped()).isEqualTo(reason);
            assertThat(behind.dropped()).isEqualTo(reason);
            assertThat(send(0, 1, start + 3).delay()).isEqualTo(DELAY);
            time.pass();
            assertThat(before.delay()).isEqualTo(DELAY);
            assertThat(behind.arrivals()).isEmpty();
        }
    }

    @Test
    void withoutAttemptsWhatIsLostIsLostForItself() {
        ModeledNetwork careless = new ModeledNetwork(
                IN_ORDER.withRetransmission(new Retransmission(Duration.ofMillis(200), Duration.ofSeconds(1), 0)),
                CLUSTER,
                1);
        careless.activate(cut);
        FakeTransmission message = new FakeTransmission(7, 0, 1, 0, 100, time);
        careless.transmit(message);
        assertThat(message.dropped()).isEqualTo(DropReason.PARTITION);
        careless.deactivate(cut);
        assertThat(FakeTransmission.send(careless, MILLI_NANOS).delay()).isEqualTo(DELAY);
    }

    @Test
    void aHostThatHasToKnowAtOnceLosesWhatIsLost() {
        network.activate(cut);
        assertThat(FakeTransmission.send(network, 0).dropped()).isEqualTo(DropReason.PARTITION);
    }

    @Test
    void otherPairsDoNotWait() {
        network.activate(cut);
        send(0, 1, 0);
        assertThat(send(0, 2, 0).delay()).isEqualTo(DELAY);
        assertThat(send(2, 1, 0).delay()).isEqualTo(DELAY);
        assertThat(send(2, 1, 0).delay()).isEqualTo(DELAY + 1);
    }

    private FakeTransmission send(int from, int to, long atMillis) {
        time.passUntil(atMillis * MILLI_NANOS);
        FakeTransmission message = new FakeTransmission(7, from, to, atMillis * MILLI_NANOS, 100, time);
        network.transmit(message);
        return message;
    }
}
