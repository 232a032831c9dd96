package dev.lockstep.coding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.Message;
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
                .hasMessageStartingWith("Asking cannot be serialized: it contains a function");
    }
}
