package dev.lockstep.cluster;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.bft.Digest;
import dev.lockstep.bft.SignatureScheme;
import dev.lockstep.bft.Signed;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.SequencerProtocol.Proposal;
import dev.lockstep.scenario.SequencerProtocol.Vote;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that selects messages knows a signed one by its value. */
class SignedMessagesTest {

    private static Scenario sequencer(String fields) {
        return Scenario.fromYaml(
                "{protocol: sequencer, nodes: 4, duration: 1s, workload: {openLoop: {rate: 20, start: 0s}}, " + fields
                        + "}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dropMessages: {type: Vote, from: 1, at: 0s}",
                "delayMessages: {type: Proposal, at: 0s, lasts: 300ms, delay: 1ms}",
                "trigger: {when: SEND, type: Vote, lasts: 300ms, inject: [pause: {node: self, lasts: 1ms}]}",
                "trigger: {when: RECEIVE, type: Proposal, lasts: 300ms, inject: [pause: {node: self, lasts: 1ms}]}",
                "trigger: {when: WRITE, type: Vote, lasts: 300ms, inject: [pause: {node: self, lasts: 1ms}]}"
            })
    void aFaultNamesTheValue(String fault) {
        RunResult result = Runner.run(sequencer("faults: [" + fault + "]"), 1);

        assertThat(result.faults()).isNotEmpty().allMatch(window -> window.hadEffect());
    }

    @Test
    void aMisspelledTypeIsRejectedWithASuggestion() {
        assertThatThrownBy(() -> sequencer("faults: [dropMessages: {type: Votes, at: 0s}]"))
                .hasMessageContaining("did you mean Vote?");
    }

    @Test
    void anUnknownTypeListsNeitherTheEnvelopeNorThePartsOfMessages() {
        assertThatThrownBy(() -> sequencer("faults: [dropMessages: {type: Signed, at: 0s}]"))
                .hasMessageContainingAll("type=Signed is unknown", "Decision")
                .message()
                .doesNotContain("Digest", "Batch", "QuorumCertificate", "Hashed");
    }

    @Test
    void aCertificateMayBeAMessageOfItsOwn() {
        assertThat(sequencer("faults: [dropMessages: {type: QuorumCertificate, at: 0s}]")
                        .faults()
                        .size())
                .isOne();
    }

    @Test
    void trafficAndCostsAreByTheTypeOfTheValue() {
        RunResult plain = Runner.run(sequencer("clients: 1"), 1);
        RunResult slow = Runner.run(sequencer("clients: 1, costs: {handle: {Proposal: 5ms}}"), 1);

        assertPassed(plain);
        assertThat(plain.messages()).containsKeys("Request", "Proposal", "Vote").doesNotContainKey("Signed");
        assertThat(slow.wholeRunLatency().meanMillis())
                .isGreaterThan(plain.wholeRunLatency().meanMillis() + 4);
    }

    @Test
    void aStepTestSelectsByTheValueOrByTheSignature() {
        try (TestCluster cluster = TestCluster.start("sequencer", 4)) {
            MessageRule byValue = cluster.messages()
                    .from(2)
                    .ofType(Vote.class, vote -> vote.round() == 1)
                    .hold();
            MessageRule bySigner = cluster.messages()
                    .ofKind("Vote")
                    .ofType(Signed.class, vote -> vote.signer() == 2)
                    .hold();
            Messages second =
                    cluster.messages().where(sent -> sent.message() instanceof Vote vote && vote.round() == 2);

            cluster.put("x", "1");
            cluster.put("x", "2");

            assertThat(byValue.held()).singleElement().matches(sent -> sent.message() instanceof Vote);
            assertThat(bySigner.matched()).isEqualTo(2);
            assertThat(second.held()).hasSize(1);
        }
    }

    @Test
    void aRecordingContextFindsTheValue() {
        RecordingContext context = new RecordingContext(2);
        Vote vote = new Vote(1, new Digest(7));

        context.send(0, SignatureScheme.BLS.sign(context, vote));

        assertThat(context.sentTo(0, Vote.class)).containsExactly(vote);
        assertThat(context.sentTo(0, Proposal.class)).isEmpty();
    }
}
