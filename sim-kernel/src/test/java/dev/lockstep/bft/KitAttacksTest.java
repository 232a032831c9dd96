package dev.lockstep.bft;

import static dev.lockstep.bft.SignatureScheme.ED25519;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.byzantine.Compromises;
import dev.lockstep.byzantine.Misbehaviour;
import dev.lockstep.byzantine.RoundSchedule;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What equivocation does with the schema that the kit derives. */
class KitAttacksTest {

    private static final Cluster CLUSTER = new Cluster(4, 0);
    private static final int ROUNDS = 1_500;

    private static final List<Signature> SEEN = new ArrayList<>();
    private static final List<Signed<Proposal>> SENT = proposalsOfAnEquivocator();

    private final RecordingContext receiver = new RecordingContext(1);

    record Block(int content) implements RecordMessage {}

    record Vote(long round, Digest block) implements RecordMessage {}

    record Certified(Block block, QuorumCertificate<Vote> votes) implements RecordMessage {}

    record Proposal(long round, Block block, QuorumCertificate<Vote> votes) implements RecordMessage {

        boolean matches() {
            return votes.value().block.equals(Digest.of(block));
        }
    }

    record Options() {}

    /** Proposes each certified block in the round after that of its votes. */
    private static final class Proposer extends BftProtocol<Options> implements Node {
        @Override
        public String name() {
            return "proposer";
        }

        @Override
        public Options defaultOptions() {
            return new Options();
        }

        @Override
        protected Duration electionTimeout(Options options) {
            return Duration.ofSeconds(1);
        }

        @Override
        public Node replica(Options options, Cluster cluster, NodeContext context) {
            return this;
        }

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            Certified certified = (Certified) message;
            Proposal proposal = new Proposal(certified.votes.value().round + 1, certified.block, certified.votes);
            CLUSTER.broadcastToOthers(context, ED25519.sign(context, proposal));
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    private static List<Signed<Proposal>> proposalsOfAnEquivocator() {
        RecordingContext context = new RecordingContext(0);
        Behaviours behaviours = new Behaviours(new Proposer().behaviours(), true);
        Compromises compromises = new Compromises(CLUSTER, behaviours, new RoundSchedule(1, 1, 1));
        compromises.begin(0, new Misbehaviour(behaviours.named("equivocation"), 1, new BitSet(), 1, 2));
        Node node = compromises.over(unused -> new Proposer()).create(context);
        for (int round = 0; round < ROUNDS; round++) {
            Block block = new Block(round);
            Vote vote = new Vote(round, Digest.of(block));
            List<Signature> signatures = IntStream.of(1, 2, 3)
                    .mapToObj(voter -> ED25519.signAs(voter, vote).signature())
                    .toList();
            SEEN.addAll(signatures);
            context.advance(Duration.ofNanos(1));
            node.receive(context, 2, new Certified(block, new QuorumCertificate<>(vote, signatures)));
        }
        return context.sentTo(1).stream()
                .map(message -> Objects.requireNonNull(Signed.as(Proposal.class, message)))
                .toList();
    }

    private List<Proposal> validlySigned() {
        return SENT.stream()
                .filter(signed -> signed.verify(receiver, CLUSTER))
                .map(Signed::value)
                .toList();
    }

    @Tag("ci")
    @Test
    void everySignatureOfAnotherReplicaIsOneThatWasSeen() {
        assertThat(SENT).allMatch(signed -> signed.signature().signer() == 0);
        assertThat(SENT.stream()
                        .flatMap(signed -> signed.value().votes.signatures().stream())
                        .filter(signature -> signature.signer() != 0)
                        .distinct())
                .isNotEmpty()
                .isSubsetOf(SEEN);
    }

    @Test
    void anOldBlockIsProposedWithItsValidCertificate() {
        assertThat(validlySigned())
                .anyMatch(proposal -> proposal.matches()
                        && proposal.votes.verify(receiver, CLUSTER, 3)
                        && proposal.round <= ROUNDS
                        && proposal.votes.value().round < proposal.round - 1);
    }

    @Test
    void aChangedBlockGetsAMatchingCertificateWithOldOrRepeatedSignatures() {
        assertThat(validlySigned())
                .filteredOn(proposal -> proposal.matches() && !proposal.votes.verify(receiver, CLUSTER, 1))
                .extracting(proposal -> proposal.votes.signatures().stream()
                        .map(Signature::signer)
                        .toList())
                .contains(List.of(1, 2, 3), List.of(0, 0, 0));
    }

    @Test
    void decoysHaveOtherNamesWrongSignaturesOrExtremeNumbers() {
        assertThat(SENT)
                .filteredOn(signed -> !signed.verify(receiver, CLUSTER))
                .extracting(Signed::signer)
                .contains(0, 1, 2, 3);
        assertThat(validlySigned()).extracting(Proposal::round).contains(Long.MAX_VALUE, -1L);
    }
}
