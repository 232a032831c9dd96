package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.KeyField;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.scenario.TwoLiars;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.Digests;
import dev.lockstep.trace.Dispatch;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeviationTextTest {

    private final DeviationLog log = new DeviationLog();
    private final Digests digests = new Digests(List::of);
    private final DeviationText text =
            new DeviationText(log, TwoLiars.scenario().cluster(), digests);
    private long event;

    private enum Phase {
        PREPARE,
        COMMIT
    }

    private record Vote(Phase phase, long round, int value) implements RecordMessage {}

    private record Justify(long view) implements RecordMessage {}

    private record Proposal(String text, @KeyField long round, Justify justify) implements RecordMessage {}

    private record Ping(int value) implements RecordMessage {}

    private record Claimed(Message value, int signer) implements Envelope, RecordMessage {
        @Override
        public String remark() {
            return "signed by " + signer;
        }
    }

    @BeforeEach
    void compromiseNodeZero() {
        log.observe(0, 0, new NodeLifecycle.Compromised("twins"));
        begin();
    }

    @Test
    void anAlteredMessageIsShownWithItsDifferencesAndItsOriginal() {
        Message sent = new Proposal("a", 8, new Justify(4));
        log.altered(0, "structural", 1, new Proposal("a", 8, new Justify(7)), List.of(sent));

        assertThat(text.notes(deliver(1, sent)))
                .containsExactly(
                        "altered by structural: justify.view: 7 → 4",
                        "  original: Proposal[round=8, text=a, justify=Justify[view=7]]");
    }

    @Test
    void anAlterationThatATwinSendsLaterIsStillMarked() {
        log.handledByTwin(0, 1);
        log.altered(0, "equivocation", 1, vote(1), List.of(vote(2)));
        begin();
        log.sentByTwin(0, 1, 1, vote(2));

        assertThat(text.sender(deliver(1, vote(2)))).isEqualTo("Byzantine node 0 (second twin, altered)");
    }

    @Test
    void withheldAndInjectedMessagesAreMarked() {
        log.altered(0, "silent", 1, new Ping(1), List.of());
        log.altered(0, "replay", 2, new Ping(1), List.of(new Ping(1), new Ping(0)));

        assertThat(marks()).containsExactly("withheld", "injected");
    }

    @Test
    void messagesThatDifferOnlyInTheirSignersAreShownSeparately() {
        log.altered(0, "structural", 1, null, List.of(new Claimed(new Ping(1), 1), new Claimed(new Ping(1), -1)));

        assertThat(text.sent(log.sentBy(1)))
                .contains("sends Ping[value=1] signed by 1 to node 1", "sends Ping[value=1] signed by -1 to node 1");
    }

    @Test
    void differentVotesOfTwinsInOneRoundConflict() {
        log.sentByTwin(0, 0, 1, vote(7));
        log.sentByTwin(0, 1, 2, vote(8));

        assertThat(text.notes(deliver(2, vote(8))))
                .containsExactly(
                        "conflicts with the one sent to node 1 at #1 (first twin): value: 7 → 8",
                        "  that one: Vote[phase=PREPARE, round=3, value=7]");
    }

    @Test
    void eachOfSeveralConflictingMessagesIsListedOnce() {
        log.sentByTwin(0, 0, 1, vote(7));
        log.sentByTwin(0, 0, 2, vote(7));
        log.altered(0, "equivocation", 3, vote(7), List.of(vote(8)));

        assertThat(text.versions(log.sentBy(1)))
                .containsExactly(
                        "sends 2 conflicting messages:",
                        "  Vote[phase=PREPARE, round=3, value=7] to node 1 and node 2 (first twin)",
                        "  Vote[phase=PREPARE, round=3, value=8] to node 3 (altered)",
                        "    differs from its original: value: 7 → 8");
    }

    @Test
    void anAlteredMessageConflictsWithTheOriginalThatAnotherNodeReceived() {
        log.altered(0, "equivocate", 1, vote(7), List.of(vote(8)));
        deliver(2, vote(7));

        assertThat(marks()).containsExactly("altered, conflicting", "conflicting");
    }

    @Test
    void messagesOfOtherPhasesOrRoundsOrWithoutARoundDoNotConflict() {
        log.sentByTwin(0, 0, 1, vote(7));
        log.sentByTwin(0, 1, 1, new Vote(Phase.COMMIT, 3, 8));
        log.sentByTwin(0, 1, 1, new Vote(Phase.PREPARE, 4, 8));
        log.sentByTwin(0, 0, 1, new Ping(1));
        log.sentByTwin(0, 1, 1, new Ping(2));

        assertThat(marks()).containsOnly("");
    }

    @Test
    void messagesThatAreWrittenForEachReceiverDoNotConflict() {
        log.sentByTwin(0, 0, 1, vote(7));
        log.sentByTwin(0, 0, 2, vote(8));
        log.sentByTwin(0, 1, 3, vote(9));

        assertThat(marks()).containsOnly("");
    }

    @Test
    void messagesThatOnlyNameTheirReceiversDoNotConflict() {
        log.sentByTwin(0, 0, 1, vote(1));
        log.sentByTwin(0, 1, 2, vote(2));

        assertThat(marks()).containsOnly("");
    }

    @Test
    void theSummaryOfAMessageHasItsKeyFields() {
        assertThat(ContentText.summary(new Proposal("a", 8, new Justify(4)), digests))
                .isEqualTo("Proposal[round=8]");
    }

    private static Vote vote(int value) {
        return new Vote(Phase.PREPARE, 3, value);
    }

    private List<String> marks() {
        return log.sentBy(1).stream().map(text::marks).toList();
    }

    private void begin() {
        log.dispatched(new Dispatch(++event, 0, 0, Dispatch.Kind.TIMER, 0, "timer", 0, 0));
    }

    private Dispatch deliver(int to, Message message) {
        Dispatch delivery = new Dispatch(event + 1, 0, to, Dispatch.Kind.MESSAGE, 0, message, 0, event);
        log.dispatched(delivery);
        return delivery;
    }
}
