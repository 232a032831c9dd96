package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WrittenValuesTest {

    private static List<String> found(String bytes, String... texts) {
        WrittenValues values = new WrittenValues();
        for (String text : texts) {
            KeyValueOperation put = new KeyValueOperation.Put("k", Value.of(text));
            values.add(put, new ObservedEvent(1, 1, 0, 0, new ClientEvent.Invoked(1, put)));
        }
        return values.find(bytes.getBytes(StandardCharsets.UTF_8), 0).stream()
                .map(match -> match.written().value.text())
                .toList();
    }

    @Test
    void aValueIsNotFoundInsideAnother() {
        assertThat(found("13-2; value2", "3-2;", "13-2;", "value", "value2")).containsExactly("13-2;", "value2");
    }

    @Test
    void appendedValuesAreFoundOneByOne() {
        assertThat(found("3-2;13-2;~~3-3;", "3-2;", "13-2;", "3-3;")).containsExactly("3-2;", "13-2;", "3-3;");
    }

    @Test
    void aShortValueIsFoundOnlyAfterItsLength() {
        assertThat(found("a b \0\0\0\1b", "a", "b")).containsExactly("b");
    }
}
