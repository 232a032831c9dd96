package dev.lockstep.byzantine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Deviation;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.protocol.Value;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Byzantine node can use any signed value that it has seen or can sign itself, and no other. */
class SignatureRuleTest {

    private static final Cluster CLUSTER = new Cluster(4, 1);
    private static final int CLIENT = 4;
    private static final Value WRITTEN = Value.of("written");

    private static final StructuralMutation SCHEMA = StructuralMutation.of(MessageSchema.EMPTY
            .signed(Vote.class, Vote::voter)
            .signed(Checked.class, Checked::voter, Checked::signed)
            .unsigned(Proof.class));

    private final RecordingContext context = new RecordingContext(0);

    record Vote(long view, int voter, Value value) implements RecordMessage {}

    record Proof(long view, List<Vote> votes) implements RecordMessage {}

    /** A vote whose signature its receivers verify. */
    record Checked(long view, int voter, long signature) implements RecordMessage {
        Checked signed() {
            return new Checked(view, voter, 31 * view + voter);
        }
    }

    /** Forwards each message to a replica and to a client, and adds its own vote to a proof. */
    private static final class Relay implements Node {
        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            Message sent = message instanceof Vote vote
                    ? new Proof(vote.view, List.of(vote, new Vote(vote.view, 0, vote.value)))
                    : message;
            context.send(2, sent);
            context.send(CLIENT, sent);
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    private record Sending(Message message) implements ByzantineBehaviour, Deviation {
        @Override
        public String name() {
            return "sending";
        }

        @Override
        public String description() {
            return "sends one message instead of all others";
        }

        @Override
        public Deviation begin(NodeContext context, Cluster cluster) {
            return this;
        }

        @Override
        public void onSend(Outbox outbox, int to, Message original) {
            outbox.send(to, message);
        }
    }

    private Node byzantine(Behaviours behaviours, String... names) {
        Compromises compromises = new Compromises(CLUSTER, behaviours, new RoundSchedule(1, 1, 1));
        for (String name : names) {
            compromises.begin(0, new Misbehaviour(behaviours.named(name), 1, new BitSet(), 1, 2));
        }
        return compromises.over(unused -> new Relay()).create(context);
    }

    private void sendAfterVoteOfNode1(Message message) {
        byzantine(new Behaviours(List.of(SCHEMA, new Sending(message)), true), "sending")
                .receive(context, 1, new Vote(1, 1, WRITTEN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"forged-values", "structural", "equivocation"})
    void aGenericBehaviourAltersOnlyItsOwnVotes(String name) {
        Node node = byzantine(new Behaviours(List.of(SCHEMA), true), name);
        Set<Long> seen = new TreeSet<>();
        Set<Boolean> isOwnAltered = new TreeSet<>();
        for (int view = 0; view < 300; view++) {
            Vote received = new Vote(view, 1, Value.of("v" + view));
            seen.add(received.contentHash());
            context.clearEffects();
            context.advance(Duration.ofNanos(1));
            node.receive(context, 1, received);

            for (Proof proof : context.sentTo(2, Proof.class)) {
                assertThat(proof.votes).allMatch(vote -> vote.voter == 0 || seen.contains(vote.contentHash()));
                proof.votes.stream()
                        .filter(vote -> vote.voter == 0)
                        .forEach(own -> isOwnAltered.add(!own.value.text().equals("v" + own.view)));
            }
        }
        assertThat(isOwnAltered).contains(true);
    }

    @Test
    void withoutASchemaAProtocolThatToleratesByzantineNodesHasOnlyItsResultsForged() {
        record Reply(Outcome outcome, Value signedByWriter) implements RecordMessage {}

        Reply reply = new Reply(new Outcome(true, WRITTEN), WRITTEN);

        byzantine(new Behaviours(List.of(), true), "forged-values").receive(context, 1, reply);

        assertThat(context.sentTo(2)).containsExactly(reply);
        assertThat(context.sentTo(CLIENT))
                .containsExactly(new Reply(new Outcome(true, new Value("forged", 7)), WRITTEN));
    }

    @Test
    void aProtocolThatTrustsItsReplicasSignsNothing() {
        byzantine(new Behaviours(List.of(), false), "forged-values").receive(context, 1, new Vote(1, 1, WRITTEN));

        assertThat(context.sentTo(2, Proof.class).get(0).votes)
                .extracting(vote -> vote.value.text())
                .containsExactly("forged", "forged");
    }

    @Test
    void aBehaviourMayRecombineSeenStoredAndOwnVotes() {
        context.storage().append(new Vote(0, 3, WRITTEN), 1);
        Proof proof = new Proof(9, List.of(new Vote(1, 1, WRITTEN), new Vote(0, 3, WRITTEN), new Vote(9, 0, WRITTEN)));

        sendAfterVoteOfNode1(proof);

        assertThat(context.sentTo(2)).containsExactly(proof);
    }

    @Test
    void aForgedVoteIsTheBehavioursError() {
        assertThatThrownBy(() -> sendAfterVoteOfNode1(new Proof(1, List.of(new Vote(1, 3, WRITTEN)))))
                .isInstanceOfSatisfying(InvariantViolation.class, violation -> {
                    assertThat(violation.invariant()).isEqualTo(FailedCode.BEHAVIOUR);
                    assertThat(violation.detail())
                            .startsWith("the behaviour sending of node 0 forged the signature of node 3 in a Vote");
                    assertThat(FailedCode.isCrash(violation))
                            .as("checks.nodeFailures cannot hide it")
                            .isFalse();
                });
        assertThat(context.sent()).isEmpty();
    }

    @Test
    void anInvalidSignatureIsNoForgeryButAValidOneIs() {
        sendAfterVoteOfNode1(new Checked(1, 3, 0));
        assertThat(context.sentTo(2)).containsExactly(new Checked(1, 3, 0));

        assertThatThrownBy(() -> sendAfterVoteOfNode1(new Checked(1, 3, 0).signed()))
                .hasMessageContaining("forged the signature of node 3");
    }

    @Test
    void aBehaviourMayUseAVoteThatWasOnTheDiskWhenItBegan() {
        Vote stored = new Vote(0, 3, WRITTEN);
        context.storage().put("lock", stored, 1);
        Node node = byzantine(new Behaviours(List.of(SCHEMA, new Sending(stored)), true), "sending");
        node.start(context);
        context.storage().remove("lock");

        node.receive(context, 1, new Vote(1, 1, WRITTEN));

        assertThat(context.sentTo(2)).containsExactly(stored);
    }

    @Test
    void splicingNeverReplacesAFixedValue() {
        record Token(int owner) {}
        record Claim(long view, String text, Token token) implements RecordMessage {}
        Splicer splicer = new Splicer(MessageSchema.EMPTY.fixed(Token.class).unsigned(Claim.class), 0);

        assertThat(splicer.spliced(new Claim(2, "new", new Token(0)), new Claim(1, "old", new Token(3)), 0))
                .isEqualTo(new Claim(2, "old", new Token(0)));
    }

    @Test
    void equivocationDoesNotHideAForgeryOfAnotherBehaviour() {
        Behaviours behaviours = new Behaviours(List.of(SCHEMA, new Sending(new Vote(1, 3, WRITTEN))), true);
        Node node = byzantine(behaviours, "equivocation", "sending");

        assertThatThrownBy(() -> node.receive(context, 0, new Vote(1, 0, WRITTEN)))
                .hasMessageContaining("forged the signature of node 3");
    }
}
