package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ValueTest {

    @Test
    void aValueThatGrewIsWhatItWouldBeInOnePiece() {
        Random random = new Random(7);
        for (int round = 0; round < 200; round++) {
            Value grown = Value.of("x".repeat(random.nextInt(400)));
            StringBuilder text = new StringBuilder(grown.text());
            for (int step = 0; step < 30; step++) {
                Value added = Value.of((char) ('a' + random.nextInt(26)) + "-".repeat(random.nextInt(90)));
                grown = grown.append(added);
                text.append(added.text());
                Value whole = Value.of(text.toString());
                assertThat(grown.text()).isEqualTo(whole.text());
                assertThat(grown).isEqualTo(whole).hasSameHashCodeAs(whole).hasToString(whole.toString());
                assertThat(whole).isEqualTo(grown);
                assertThat(grown.contentHash()).isEqualTo(whole.contentHash());
                assertThat(grown.componentHash()).isEqualTo(whole.componentHash());
                assertThat(grown.textHash()).isEqualTo(text.toString().hashCode());
            }
        }
    }

    @Test
    void valuesThatGrewDifferWhereTheirTextsDo() {
        for (int different = 0; different < 100; different += 9) {
            Value one = Value.of("0");
            Value other = Value.of("0");
            for (int i = 0; i < 100; i++) {
                one = one.append(Value.of("piece " + i));
                other = other.append(Value.of(i == different ? "peice " + i : "piece " + i));
            }
            assertThat(one).isNotEqualTo(other);
            assertThat(one.append(Value.of("z"))).isNotEqualTo(other.append(Value.of("z")));
        }
    }

    /** If every append copied the text, this test would copy 300 GB. */
    @Tag("ci")
    @Test
    void aHundredThousandStepsOfTwoCopiesAreComparedOneByOne() {
        Value one = Value.of("");
        Value other = Value.of("");
        List<Value> versions = new ArrayList<>();
        for (int i = 0; i < 100_000; i++) {
            Value added = Value.of("some sixty characters that stand for what a client writes " + i);
            one = one.append(added);
            other = other.append(added);
            versions.add(other);
            assertThat(one.equals(other)).isTrue();
        }
        assertThat(versions.get(99_998)).isNotEqualTo(one);
    }

    @Test
    void inAMessageOfRecordsItCountsAsTheRecordOfItsTextAndSize() {
        record Text(Value value) implements Message {
            @Override
            public int sizeBytes() {
                return value.sizeBytes();
            }
        }
        long component =
                ContentHash.of("Value").add(ContentHash.hash("ab")).add(5).value();
        assertThat(new Text(new Value("ab", 5)).contentHash())
                .isEqualTo(ContentHash.of("Text").add(component).value());
    }

    @Test
    void theSizeIsAtLeastThatOfTheText() {
        assertThat(new Value("ab", 2)).isNotEqualTo(new Value("ab", 3));
        assertThatThrownBy(() -> new Value("ab", 1))
                .hasMessage("sizeBytes=1 must be at least the length of the text, 2");
    }
}
