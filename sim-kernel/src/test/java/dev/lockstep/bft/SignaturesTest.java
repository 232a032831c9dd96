package dev.lockstep.bft;

import static dev.lockstep.bft.SignatureScheme.BLS;
import static dev.lockstep.bft.SignatureScheme.ED25519;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.CpuWork;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.testing.Effect;
import dev.lockstep.testing.RecordingContext;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignaturesTest {

    private static final Cluster CLUSTER = new Cluster(4, 1);
    private static final Vote VOTE = new Vote(7);

    private final RecordingContext context = new RecordingContext(0);

    record Vote(long round) implements RecordMessage {}

    private static Signed<Vote> vote(SignatureScheme scheme, int signer, Vote value) {
        return scheme.sign(new RecordingContext(signer), value);
    }

    private static QuorumCertificate<Vote> certificate(SignatureScheme scheme, int... signers) {
        return new QuorumCertificate<>(
                VOTE,
                Arrays.stream(signers)
                        .mapToObj(signer -> vote(scheme, signer, VOTE).signature())
                        .toList());
    }

    @Test
    void aSignatureIsValidOnlyForItsValueAndItsReplica() {
        Signed<Vote> vote = vote(ED25519, 1, VOTE);

        assertThat(vote.verify(context, CLUSTER)).isTrue();
        assertThat(new Signed<>(new Vote(8), 1, vote.signature()).verify(context, CLUSTER))
                .isFalse();
        assertThat(new Signed<>(VOTE, 2, vote.signature()).verify(context, CLUSTER))
                .isFalse();
        assertThat(vote(ED25519, 4, VOTE).verify(context, CLUSTER))
                .as("a client")
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "0 1 2, true",
        "3 1 0 2, true",
        "0 1, false",
        "0 1 1, false",
        "0 1 2 2, false",
        "0 1 4, false",
        "0 1 2 9, false"
    })
    void aCertificateNeedsEnoughDistinctReplicasAndNoOtherSigner(String signers, boolean isValid) {
        int[] ids =
                Arrays.stream(signers.split(" ")).mapToInt(Integer::parseInt).toArray();

        assertThat(certificate(ED25519, ids).verify(context, CLUSTER, 3)).isEqualTo(isValid);
        assertThat(certificate(BLS, ids).verify(context, CLUSTER, 3)).isEqualTo(isValid);
    }

    @Test
    void aCertificateProvesNoOtherValue() {
        QuorumCertificate<Vote> relabelled = new QuorumCertificate<>(
                new Vote(8), certificate(ED25519, 0, 1, 2).signatures());

        assertThat(relabelled.verify(context, CLUSTER, 3)).isFalse();
        assertThatThrownBy(() -> certificate(ED25519).verify(context, CLUSTER, 0))
                .hasMessage("required=0 must be at least 1");
    }

    @Test
    void anAggregateHasTheSizeAndCostOfOneSignature() {
        certificate(ED25519, 0, 1, 2).verify(context, CLUSTER, 3);
        certificate(BLS, 0, 1, 2).verify(context, CLUSTER, 3);

        assertThat(context.effects())
                .containsExactly(
                        new Effect.Charged(CpuWork.CHECK_SIGNATURE, 3),
                        new Effect.Charged(CpuWork.CHECK_SIGNATURE, 15));
        assertThat(certificate(ED25519, 0, 1, 2).sizeBytes()).isEqualTo(VOTE.sizeBytes() + 3 * (64 + 2));
        assertThat(certificate(BLS, 0, 1, 2).sizeBytes()).isEqualTo(VOTE.sizeBytes() + 96 + 1);
    }

    @Test
    void aReplicaCountsOnceForEachValue() {
        Votes<Vote> votes = new Votes<>();

        assertThat(votes.add(vote(ED25519, 1, VOTE))).isTrue();
        assertThat(votes.add(vote(ED25519, 1, VOTE))).isFalse();
        assertThat(votes.add(vote(ED25519, 1, new Vote(8)))).isTrue();
        votes.add(vote(ED25519, 2, VOTE));

        assertThat(votes.count(VOTE)).isEqualTo(2);
        assertThat(votes.voters()).isEqualTo(2);
        assertThat(votes.hasVoted(3)).isFalse();
        assertThat(votes.certificate(VOTE)).isEqualTo(certificate(ED25519, 1, 2));
    }

    @Test
    void twoQuorumsShareACorrectReplicaAndTheCorrectOnesFormOne() {
        for (int n = 1; n <= 100; n++) {
            QuorumSizes sizes = QuorumSizes.of(new Cluster(n, 0));

            assertThat(2 * sizes.quorum() - n).isGreaterThan(sizes.faulty());
            assertThat(sizes.quorum()).isLessThanOrEqualTo(n - sizes.faulty());
        }
        assertThatThrownBy(() -> new QuorumSizes(6, 2)).hasMessageStartingWith("faulty=2 must be from 0 to 1");
    }
}
