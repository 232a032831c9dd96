package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordMessageTest {

    private record Ballot(long round, int node, boolean isFast) {}

    private record Box(Object content) implements RecordMessage {}

    @Test
    void theSizeIsATypeBytePlusTheComponents() {
        assertThat(new Box(null).sizeBytes()).isEqualTo(1 + 1);
        assertThat(new Box(new Ballot(1, 2, true)).sizeBytes()).isEqualTo(1 + 8 + 4 + 1);
        assertThat(new Box(List.of("é", "abc")).sizeBytes()).isEqualTo(1 + 4 + (4 + 2) + (4 + 3));
        assertThat(new Box(Map.of(1, new long[3])).sizeBytes()).isEqualTo(1 + 4 + 4 + (4 + 24));
    }

    @Test
    void valuesOperationsAndMessagesCountWithTheirModeledSize() {
        Value value = new Value("v", 1000);
        assertThat(new Box(new Box(value)).sizeBytes()).isEqualTo(1002);
        assertThat(new Box(new KeyValueOperation.Put("key", value)).sizeBytes()).isEqualTo(1004);
    }

    @Test
    void aComponentOfUnknownSizeIsRejected() {
        assertThatIllegalStateException()
                .isThrownBy(new Box(new StringBuilder())::sizeBytes)
                .withMessageContaining("StringBuilder: override sizeBytes()");
    }
}
