package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeyPrefixTest {

    private static final List<String> KEYS = List.of(
            "",
            "\0",
            "a",
            "a\0",
            "a\0b",
            "a\177",
            "a\177z",
            "aéz",
            "aüa",
            "b",
            "12345678",
            "123456789",
            "12345678Aa",
            "12345678BB");

    @Test
    void keysAreOrderedAsStringsAre() {
        for (String one : KEYS) {
            for (String other : KEYS) {
                int order = KeyPrefix.compare(one, KeyPrefix.of(one), other, KeyPrefix.of(other));
                assertThat(Integer.signum(order))
                        .as("%s and %s", one, other)
                        .isEqualTo(Integer.signum(one.compareTo(other)));
            }
        }
    }

    @Test
    void keysWithEqualPrefixesAndHashCodesGetDifferentNumbers() {
        KeyNumbers numbers = new KeyNumbers();
        for (String key : KEYS) {
            assertThat(numbers.find(key)).isEqualTo(KeyNumbers.ABSENT);
            assertThat(numbers.number(key)).isEqualTo(KEYS.indexOf(key));
        }
        KEYS.forEach(key -> assertThat(numbers.find(key)).isEqualTo(KEYS.indexOf(key)));
    }
}
