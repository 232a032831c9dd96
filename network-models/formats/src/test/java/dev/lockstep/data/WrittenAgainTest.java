package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** What is written is read back as the same value, whatever texts and numbers are in it. */
final class WrittenAgainTest {

    enum Colour {
        RED,
        DARK_GREEN
    }

    record Value(
            String text,
            int count,
            long seed,
            double number,
            @Share double share,
            boolean isOn,
            Colour colour,
            Duration duration,
            ByteSize size,
            List<String> texts,
            Map<String, String> byName) {}

    @Tag("ci")
    @Property(seed = "1", tries = 500)
    void yamlAndJsonComeBack(@ForAll("values") Value value) {
        LockstepMapper yaml = LockstepMapper.yaml();
        LockstepMapper json = LockstepMapper.json();
        assertThat(yaml.read(yaml.write(value), Value.class)).isEqualTo(value);
        assertThat(json.read(json.write(value), Value.class)).isEqualTo(value);
        assertThat(yaml.read(json.write(value), Value.class)).isEqualTo(value);
    }

    @Provide
    Arbitrary<Value> values() {
        Arbitrary<String> texts = texts();
        Arbitrary<Value> plain = Combinators.combine(
                        texts,
                        Arbitraries.integers(),
                        Arbitraries.longs(),
                        Arbitraries.doubles(),
                        Arbitraries.doubles().between(0, 1),
                        Arbitraries.of(Colour.class),
                        Arbitraries.longs().greaterOrEqual(0),
                        texts.list().ofMaxSize(3))
                .as((text, count, seed, number, share, colour, amount, list) -> new Value(
                        text,
                        count,
                        seed,
                        number,
                        share,
                        count % 2 == 0,
                        colour,
                        Duration.ofNanos(amount),
                        new ByteSize(amount),
                        list,
                        Map.of(text, text)));
        return plain;
    }

    /** Any text, and often one that YAML may take for something else. */
    private static Arbitrary<String> texts() {
        return Arbitraries.oneOf(
                Arbitraries.strings().ofMaxLength(12),
                Arbitraries.strings()
                        .withChars("0123456789.-+_:eExo ~#'\"\\&*!|>%@`?,[]{}<=\n\r\t")
                        .ofMaxLength(6),
                Arbitraries.of(
                        "",
                        " ",
                        "~",
                        "null",
                        "Null",
                        "true",
                        "no",
                        "on",
                        "y",
                        "010",
                        "0x10",
                        "1_000",
                        "1e3",
                        "1:30",
                        ".5",
                        "+5",
                        ".inf",
                        ".nan",
                        "<<",
                        "=",
                        "---",
                        "...",
                        "- a",
                        "a: b",
                        "a #b",
                        "#a",
                        "2026-12-18",
                        "a\nb\n",
                        " a\n b",
                        "a\n\n",
                        "\n",
                        "\ta",
                        "a\t",
                        "a\r\nb",
                        "\u0085",
                        "\u2028",
                        "\ufeff",
                        "\ud83d\ude00"));
    }
}
