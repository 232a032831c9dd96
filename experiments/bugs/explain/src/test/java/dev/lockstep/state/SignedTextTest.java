package dev.lockstep.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bft.Batch;
import dev.lockstep.bft.Digest;
import dev.lockstep.bft.QuorumCertificate;
import dev.lockstep.bft.SignatureScheme;
import dev.lockstep.bft.Signed;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.replication.ClientMessage.Request;
import dev.lockstep.testing.RecordingContext;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignedTextTest {

    private static final Vote VOTE = new Vote(3, new Digest(0xa1b2c3));

    private record Vote(long height, Digest block) implements RecordMessage {}

    @Test
    void aSignedValueIsFollowedByItsSignerEvenIfItIsShortened() {
        assertThat(ContentText.of(signedBy(2))).isEqualTo("Vote[height=3, block=#a1b2c3] signed by 2");
        assertThat(ContentText.of(signedBy(2), 30)).hasSize(30).endsWith("… signed by 2");
    }

    @Test
    void aSignatureOfAnotherNodeOrValueIsInvalid() {
        assertThat(ContentText.of(new Signed<>(VOTE, 1, signedBy(2).signature())))
                .endsWith("signed by 1 (INVALID: the signature is by 2)");
        assertThat(ContentText.of(
                        new Signed<>(new Vote(4, VOTE.block()), 2, signedBy(2).signature())))
                .endsWith("(INVALID: the signature is of another value)");
    }

    @Test
    void aCertificateShowsItsValueAndSigners() {
        assertThat(ContentText.of(certificate(0, 2))).isEqualTo("Vote[height=3, block=#a1b2c3] certified by [0, 2]");
        assertThat(Differences.between(certificate(0, 2), certificate(2, 2), new Digests(List::of)))
                .hasToString("[signature: certified by [0, 2] → certified by [2, 2] (INVALID: a signer is repeated)]");
    }

    @Test
    void aBatchShowsWhoSignedEachRequest() {
        Signed<Request> request = SignatureScheme.ED25519.sign(
                new RecordingContext(3), new Request(1, 1, 1, new KeyValueOperation.Get("k")));

        assertThat(ContentText.of(new Batch(List.of(request)))).isEqualTo("[get k signed by 3]");
    }

    private static QuorumCertificate<Vote> certificate(int first, int second) {
        return new QuorumCertificate<>(
                VOTE, List.of(signedBy(first).signature(), signedBy(second).signature()));
    }

    private static Signed<Vote> signedBy(int node) {
        return SignatureScheme.ED25519.sign(new RecordingContext(node), VOTE);
    }
}
