package dev.lockstep.coding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.bft.Digest;
import dev.lockstep.bft.QuorumCertificate;
import dev.lockstep.bft.SignatureScheme;
import dev.lockstep.bft.Signed;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.testing.RecordingContext;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ObjectCoderTest {

    private final ObjectCoder writer = new ObjectCoder();
    private final ObjectCoder reader = new ObjectCoder();

    private record Part(String name, double share, List<Long> numbers) {}

    private record Whole(int id, long term, boolean isGranted, Part part, byte[] bytes, Kind kind) implements Message {

        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    private enum Kind {
        ONE,
        OTHER
    }

    private record Asking(Supplier<String> question) implements Message {

        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    private static Whole whole(long term) {
        return new Whole(-3, term, true, new Part("ä", 0.5, List.of(1L, -2L)), new byte[] {1, 2}, Kind.OTHER);
    }

    @Test
    void aMessageComesBackAsItWas() {
        Whole sent = whole(Long.MIN_VALUE);
        Whole read = (Whole) reader.read(writer.write(sent));
        assertThat(read).usingRecursiveComparison().isEqualTo(sent);
        assertThat(read.contentHash()).isEqualTo(sent.contentHash());
    }

    @Test
    void signaturesAndCertificatesStayValid() {
        RecordingContext context = new RecordingContext(0);
        Signed<Digest> vote = SignatureScheme.BLS.sign(context, new Digest(7));
        Signed<QuorumCertificate<Digest>> sent =
                SignatureScheme.ED25519.sign(context, new QuorumCertificate<>(vote.value(), List.of(vote.signature())));

        Signed<?> read = (Signed<?>) reader.read(writer.write(sent));

        assertThat(read).isEqualTo(sent);
        assertThat(read.verify(context, new Cluster(4, 0))).isTrue();
    }

    @Test
    void aClassIsNamedOnceOnly() {
        byte[] first = writer.write(whole(1));
        byte[] second = writer.write(whole(2));
        assertThat(second.length).isLessThan(40).isLessThan(first.length / 2);
        reader.read(first);
        assertThat(((Whole) reader.read(second)).term()).isEqualTo(2);
    }

    @Test
    void whatIsMoreThanItsFieldsIsRefusedByName() {
        assertThatThrownBy(() -> writer.write(new Asking(() -> "what?")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Asking cannot be serialized: it contains a function");
    }
}
