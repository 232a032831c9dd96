package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.Peers;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Answer;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Ask;
import dev.lockstep.gossip.antientropy.AntiEntropyOptions.Direction;
import dev.lockstep.gossip.antientropy.AntiEntropyOptions.Seeding;
import dev.lockstep.node.AutomaticFields;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.testing.Effect;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Two replicas and what they send each other, carried by hand. */
class ExchangeTest {

    private static final int CLIENT = 2;

    private final RecordingContext[] contexts = {new RecordingContext(0), new RecordingContext(1)};
    private final AntiEntropyNode[] nodes = new AntiEntropyNode[2];
    private final List<Message> carried = new ArrayList<>();

    @Property(tries = 200, seed = "1")
    void anExchangeBothWaysMakesTwoReplicasEqual(
            @ForAll @Size(max = 60) List<@IntRange(max = 399) Integer> writes,
            @ForAll @IntRange(min = 1, max = 3) int treeDepth) {
        start(options(Direction.PUSH_PULL, treeDepth, Certificates.FOR_EVER));
        for (int write : writes) {
            int node = write % 2;
            String key = "k" + write / 2 % 20;
            contexts[node].advance(Duration.ofMillis(1));
            ask(node, write % 5 == 0 ? new Delete(key) : new Put(key, Value.of("v" + write)));
        }
        exchange(0);
        for (int key = 0; key < 20; key++) {
            assertThat(ask(0, new Get("k" + key))).isEqualTo(ask(1, new Get("k" + key)));
        }
        carried.clear();
        exchange(1);
        assertThat(carried).hasSize(1);
    }

    @Test
    void aPushMovesWhatTheInitiatorHasAndAPullWhatTheOtherHas() {
        for (Direction direction : List.of(Direction.PUSH, Direction.PULL)) {
            start(options(direction, 2, Certificates.FOR_EVER));
            ask(0, new Put("a", Value.of("1")));
            ask(1, new Put("b", Value.of("2")));
            exchange(0);
            boolean isPush = direction == Direction.PUSH;
            assertThat(ask(1, new Get("a")).value()).isEqualTo(isPush ? Value.of("1") : null);
            assertThat(ask(0, new Get("b")).value()).isEqualTo(isPush ? null : Value.of("2"));
        }
    }

    @Test
    void theCostGrowsWithTheDifferenceAndNotWithTheMap() {
        int small = bytesFor(new Seeding(100, 1, 100));
        int large = bytesFor(new Seeding(10_000, 1, 100));
        int different = bytesFor(new Seeding(10_000, 100, 100));
        assertThat(large).isLessThan(small + 1_000);
        assertThat(different).isGreaterThan(10 * large);
    }

    @Test
    void aDeathCertificateBeatsAnOlderValueThatAnotherReplicaHas() {
        start(options(Direction.PUSH_PULL, 2, Certificates.FOR_EVER));
        ask(0, new Put("a", Value.of("1")));
        exchange(0);
        contexts[1].advance(Duration.ofSeconds(1));
        ask(1, new Delete("a"));
        exchange(0);
        assertThat(ask(0, new Get("a")).value()).isNull();
        assertThat(ask(1, new Get("a")).value()).isNull();
    }

    @Test
    void aCertificateIsForgottenWhenItsTimeIsOverAndNotTakenAgain() {
        start(options(Direction.PUSH_PULL, 2, new Certificates(Duration.ofSeconds(10), Duration.ZERO, 1)));
        ask(0, new Put("a", Value.of("1")));
        ask(0, new Delete("a"));
        exchange(0);
        contexts[0].advance(Duration.ofSeconds(11));
        nodes[0].timeout(contexts[0], AntiEntropyTimer.PERIOD);
        assertThat(contexts[0].emitted(AntiEntropyEvent.CertificatesForgotten.class))
                .hasSize(1);
        contexts[0].clearEffects();
        exchange(1);
        assertThat(contexts[0].emitted(AntiEntropyEvent.Obsolete.class)).hasSize(1);
        assertThat(contexts[0].emitted(AntiEntropyEvent.Stored.class)).isEmpty();
    }

    @Test
    void aCertificateThatSleepsWakesUpWhenItMeetsWhatItCancels() {
        start(options(Direction.PUSH_PULL, 2, new Certificates(Duration.ofSeconds(10), Duration.ofHours(1), 2)));
        ask(0, new Put("a", Value.of("1")));
        exchange(0);
        contexts[1].advance(Duration.ofSeconds(1));
        ask(1, new Delete("a"));
        pass(1, Duration.ofSeconds(11));
        assertThat(contexts[1].emitted(AntiEntropyEvent.CertificatesAsleep.class))
                .hasSize(1);
        // replica 0 has been away: all that it has is the old value
        contexts[0].advance(Duration.ofSeconds(12));
        exchange(0);
        assertThat(contexts[1].emitted(AntiEntropyEvent.CertificateAwakened.class))
                .hasSize(1);
        // from now on it is passed on like any other
        exchange(0);
        assertThat(ask(0, new Get("a")).value()).isNull();
        assertThat(ask(1, new Get("a")).value()).isNull();
        carried.clear();
        exchange(1);
        assertThat(carried).as("both have the certificate").hasSize(1);
    }

    @Test
    void aCertificateThatSleepsDoesNotCancelWhatWasWrittenAfterTheDeletion() {
        start(options(Direction.PUSH_PULL, 2, new Certificates(Duration.ofSeconds(10), Duration.ofHours(1), 2)));
        ask(1, new Put("a", Value.of("1")));
        ask(1, new Delete("a"));
        contexts[0].advance(Duration.ofSeconds(5));
        ask(0, new Put("a", Value.of("2")));
        pass(1, Duration.ofSeconds(11));
        exchange(0);
        assertThat(ask(0, new Get("a")).value()).isEqualTo(Value.of("2"));
        assertThat(ask(1, new Get("a")).value()).isEqualTo(Value.of("2"));
    }

    @Test
    void aCertificateThatHasSleptForLongEnoughIsForgotten() {
        start(options(Direction.PUSH_PULL, 2, new Certificates(Duration.ofSeconds(10), Duration.ofSeconds(20), 2)));
        ask(1, new Put("a", Value.of("1")));
        ask(1, new Delete("a"));
        pass(1, Duration.ofSeconds(11));
        pass(1, Duration.ofSeconds(18));
        assertThat(contexts[1].emitted(AntiEntropyEvent.CertificatesForgotten.class))
                .isEmpty();
        pass(1, Duration.ofSeconds(2));
        assertThat(contexts[1].emitted(AntiEntropyEvent.CertificatesForgotten.class))
                .hasSize(1);
    }

    @Test
    void aWriteIsNewerThanWhatItReplacesEvenIfTheClockWentBack() {
        start(options(Direction.PUSH_PULL, 2, Certificates.FOR_EVER));
        contexts[0].stepClock(Duration.ofHours(1));
        ask(0, new Put("a", Value.of("1")));
        contexts[0].stepClock(Duration.ofHours(-1));
        ask(0, new Put("a", Value.of("2")));
        exchange(0);
        assertThat(ask(1, new Get("a")).value()).isEqualTo(Value.of("2"));
    }

    @Test
    void operationsHoldAtTheReplicaThatIsAsked() {
        start(options(Direction.PUSH_PULL, 2, Certificates.FOR_EVER));
        assertThat(ask(0, new Append("a", Value.of("x")))).isEqualTo(Outcome.DONE);
        assertThat(ask(0, new Append("a", Value.of("y")))).isEqualTo(Outcome.DONE);
        assertThat(ask(0, new CompareAndSet("a", null, Value.of("z")))).isEqualTo(new Outcome(false, Value.of("xy")));
        assertThat(ask(0, new CompareAndSet("a", Value.of("xy"), Value.of("z"))).applied())
                .isTrue();
        assertThat(ask(0, new Get("a")).value()).isEqualTo(Value.of("z"));
        assertThat(ask(1, new Get("a")).value()).isNull();
    }

    @Test
    void aRestartRestoresDeletionsAndDormantCertificatesAlsoAfterCompaction() {
        for (int writes : new int[] {1, 20, 2_000}) {
            AntiEntropyOptions options = options(
                            Direction.PUSH_PULL, 2, new Certificates(Duration.ofSeconds(5), Duration.ofSeconds(100), 2))
                    .with(Direction.PUSH_PULL, new Seeding(2, 0, 16));
            start(options);
            ask(0, new Delete("seed0"));
            for (int i = 1; i <= writes; i++) {
                ask(0, new Put("a", Value.of("v" + i)));
            }
            pass(0, Duration.ofSeconds(6));
            contexts[0].storage().completeSync();
            assertThat(contexts[0].storage().firstPosition() > 0).isEqualTo(writes > 1);
            ask(0, new Put("a", Value.of("unsynced")));

            contexts[0] = new RecordingContext(0, contexts[0].storage().afterLosingUnsynced());
            nodes[0] = new AntiEntropyNode(options, new Cluster(2, 1), 0);
            nodes[0].start(contexts[0]);

            assertThat(ask(0, new Get("a")).value()).isEqualTo(Value.of("v" + writes));
            assertThat(ask(0, new Get("seed0")).value()).isNull();
            assertThat(ask(0, new Get("seed1")).value()).isNotNull();
            assertThat(nodes[0].map().dormantCertificates())
                    .extracting(Entry::key)
                    .containsExactly("seed0");
        }
    }

    @Test
    void anExchangeThatMakesAStepInEachPeriodPostponesNothing() {
        start(AntiEntropyOptions.DEFAULTS);
        for (int period = 0; period < 3; period++) {
            step(1);
            pass(0, Duration.ofSeconds(1));
        }
        assertThat(contexts[0].emitted(AntiEntropyEvent.ExchangeBegun.class)).hasSize(3);
    }

    @Test
    void postponedExchangesBeginWhenTheLastStalledOneMakesAStep() {
        start(AntiEntropyOptions.DEFAULTS);
        List.of(5, 1, 3).forEach(this::step);
        pass(0, Duration.ofMillis(1001));
        List.of(3, 5).forEach(this::step);
        assertThat(contexts[0].emitted(AntiEntropyEvent.ExchangeBegun.class)).isEmpty();

        step(1);
        assertThat(contexts[0].emitted(AntiEntropyEvent.ExchangeBegun.class)).hasSize(1);
    }

    @Test
    void aStalledExchangePostponesTheNextUntilItEndsOrItsPeerStaysSilent() {
        for (boolean responds : new boolean[] {true, false}) {
            start(AntiEntropyOptions.DEFAULTS);
            step(1);
            pass(0, Duration.ofSeconds(10));
            assertThat(contexts[0].emitted(AntiEntropyEvent.ExchangeBegun.class))
                    .isEmpty();

            if (responds) {
                nodes[1].receive(
                        contexts[1],
                        0,
                        contexts[0].sentTo(1, AntiEntropyMessage.Done.class).get(0));
                nodes[0].receive(contexts[0], 1, contexts[1].sentTo(0).get(0));
            } else {
                pass(0, Duration.ofSeconds(1));
            }
            assertThat(contexts[0].emitted(AntiEntropyEvent.ExchangeBegun.class))
                    .hasSize(1);
        }
    }

    private int bytesFor(Seeding seeding) {
        start(AntiEntropyOptions.DEFAULTS.with(Direction.PUSH_PULL, seeding));
        exchange(0);
        return carried.stream().mapToInt(Message::sizeBytes).sum();
    }

    private static AntiEntropyOptions options(Direction direction, int treeDepth, Certificates certificates) {
        return new AntiEntropyOptions(
                direction,
                Duration.ofSeconds(1),
                1,
                Peers.UNIFORM,
                treeDepth,
                certificates,
                Duration.ofSeconds(5),
                Seeding.EMPTY,
                AntiEntropyOptions.Persistence.PERIODIC,
                null,
                AutomaticFields.NONE);
    }

    /** Gives replica 0 a response in its own exchange with a peer, which it must continue. */
    private void step(int peer) {
        nodes[0].receive(contexts[0], peer, new AntiEntropyMessage.Compare(0, 1, new int[] {0}, new long[] {7}));
    }

    /** Lets time pass at one replica, whose exchange then gets lost. */
    private void pass(int node, Duration time) {
        contexts[node].advance(time);
        nodes[node].timeout(contexts[node], AntiEntropyTimer.PERIOD);
    }

    private void start(AntiEntropyOptions options) {
        carried.clear();
        for (int i = 0; i < 2; i++) {
            contexts[i] = new RecordingContext(i);
            nodes[i] = new AntiEntropyNode(options, new Cluster(2, 1), i);
            nodes[i].start(contexts[i]);
            contexts[i].clearEffects();
        }
    }

    private Outcome ask(int node, KeyValueOperation operation) {
        nodes[node].receive(contexts[node], CLIENT, new Ask(1, operation));
        List<Message> answers = contexts[node].sentTo(CLIENT);
        return ((Answer) answers.getLast()).outcome();
    }

    private void exchange(int initiator) {
        contexts[0].clearEffects();
        contexts[1].clearEffects();
        contexts[initiator].expire(AntiEntropyTimer.PERIOD);
        nodes[initiator].timeout(contexts[initiator], AntiEntropyTimer.PERIOD);
        int[] read = new int[2];
        boolean moved = true;
        while (moved) {
            moved = false;
            for (int i = 0; i < 2; i++) {
                List<Effect.Sent> sent = contexts[i].sent();
                while (read[i] < sent.size()) {
                    Effect.Sent next = sent.get(read[i]++);
                    carried.add(next.message());
                    nodes[next.to()].receive(contexts[next.to()], i, next.message());
                    moved = true;
                }
            }
        }
    }
}
