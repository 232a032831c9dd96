package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.RecordClass;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values as people, templates and editors write them. */
final class WrittenFormsTest {

    enum Disk {
        KEEP,
        LOSE_UNSYNCED
    }

    record Inner(Duration every, List<Integer> ids) {

        static Inner defaults() {
            return new Inner(Duration.ofSeconds(1), List.of(7));
        }
    }

    record All(
            int count,
            long limit,
            double factor,
            @Share double loss,
            boolean isOn,
            String name,
            Disk disk,
            Duration duration,
            ByteSize size,
            List<Double> numbers,
            Map<String, Integer> byName,
            Inner inner) {

        static All defaults() {
            return new All(
                    1,
                    1,
                    1,
                    0,
                    false,
                    "x",
                    Disk.KEEP,
                    Duration.ZERO,
                    new ByteSize(1),
                    List.of(1.0),
                    Map.of(),
                    Inner.defaults());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "count: '3' | count | 3",
                "count: \"3\" | count | 3",
                "count: ' 3 ' | count | 3",
                "count: +3 | count | 3",
                "count: 3.0 | count | 3",
                "count: 1_000 | count | 1000",
                "count: 1e3 | count | 1000",
                "count: 0x10 | count | 16",
                "count: 0o10 | count | 8",
                "count: 007 | count | 7",
                "limit: 1.0E7 | limit | 10000000",
                "limit: 9223372036854775807 | limit | 9223372036854775807",
                "factor: '0.5' | factor | 0.5",
                "factor: .5 | factor | 0.5",
                "factor: 1e-3 | factor | 0.001",
                "loss: 5% | loss | 0.05",
                "loss: '5 %' | loss | 0.05",
                "loss: '0.05' | loss | 0.05",
                "isOn: 'true' | isOn | true",
                "isOn: TRUE | isOn | true",
                "isOn: yes | isOn | true",
                "name: no | name | no",
                "name: '3' | name | 3",
                "name: 010 | name | 010",
                "name: !!str 3 | name | 3",
                "disk: lose-unsynced | disk | LOSE_UNSYNCED",
                "disk: Keep | disk | KEEP",
                "duration: 10 seconds | duration | PT10S",
                "duration: 0 | duration | PT0S",
                "size: '1500' | size | 1500B",
                "numbers: ['1', 2] | numbers | [1.0, 2.0]",
                "numbers: | numbers | []",
                "byName: {a: '5'} | byName | {a=5}",
                "inner: | inner | Inner[every=PT1S, ids=[7]]",
                "inner: {ids: } | inner | Inner[every=PT1S, ids=[]]",
                "`{\"count\": 3, // three\n\t\"isOn\": true,}` | count | 3",
            })
    void whatIsClearIsRead(String text, String field, String value) {
        All read = LockstepMapper.yaml().read(text, All.class);
        Object found = RecordType.of(All.class).components().stream()
                .filter(component -> component.getName().equals(field))
                .map(component -> RecordClass.value(read, component))
                .findFirst()
                .orElseThrow();
        assertThat(String.valueOf(found)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "count: 010 | count=010 must be an integer; write 10 or 8",
                "count: 1:30 | count=1:30 must be an integer",
                "count: 1,000 | count=1,000 must be an integer; write 1.000 or 1000",
                "count: '3.5' | count=3.5 must be an integer",
                "count: 3e10 | count=3.0E10 must be an integer of at most 2147483647",
                "count: three | count=three must be an integer",
                "count: | count=null must be an integer",
                "factor: 1,5 | factor=1,5 must be a number; write 1.5 or 15",
                "factor: 5% | factor=5% must be a number without %; write 0.05 or 5",
                "loss: '5' | loss=5 must be a percentage, such as 1%, or a number from 0 to 1; write 5%",
                "loss: 101% | loss=101% must be a percentage, such as 1%, or a number from 0 to 1",
                "isOn: y | isOn=y must be true or false",
                "isOn: '1' | isOn=1 must be true or false",
                "name: 3 | name=3 must be a string; write \"3\"",
                "disk: KEPT | disk=KEPT must be one of KEEP, LOSE_UNSYNCED",
                "duration: 10 | duration=10 must be a duration with units ns, us, ms, s, m, h or d,"
                        + " such as 250us, 1.5ms or 2m30s; write 10s or 10ms",
                "IS-ON: true | IS-ON=true is unknown, did you mean isOn? (known: count, limit, factor, loss, isOn,"
                        + " name, disk, duration, size, numbers, byName, inner)",
            })
    void whatIsUnclearIsRefusedWithTheRightSpelling(String text, String message) {
        assertThatThrownBy(() -> LockstepMapper.yaml().read(text, All.class))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\ufeffcount: 3",
                "count: 3\r\nlimit: 4\r\n",
                "---\ncount: 3\n...\n",
                "// three\n{\"count\": 3}",
                "# c\n\ncount: 3 # d"
            })
    void aTextMayBeSavedByAnyEditor(String text) {
        assertThat(LockstepMapper.yaml().read(text, All.class).count()).isEqualTo(3);
    }

    @Test
    void aMessageGetsTheLineOfItsField() {
        String yaml = "count: 1\ninner:\n  every: 1s\n  ids:\n    - 1\n    - x\n";
        assertThat(SourceLines.locate(yaml, "inner.ids[1]=x must be")).isEqualTo("line 6: inner.ids[1]=x must be");
        assertThat(SourceLines.locate(yaml, "inner.more is missing")).isEqualTo("line 2: inner.more is missing");
        assertThat(SourceLines.locate(yaml, "the input is empty")).isEqualTo("the input is empty");
        assertThat(SourceLines.locate("{\n\t\"count\": 1,\n\t\"inner\": {\"ids\": [1,\n2]}}", "inner.ids[1]=2 must be"))
                .isEqualTo("line 4: inner.ids[1]=2 must be");
    }
}
