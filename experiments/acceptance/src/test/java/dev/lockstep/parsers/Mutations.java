package dev.lockstep.parsers;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generates text for parsers: valid samples with a few edits, and now and then arbitrary characters. */
public final class Mutations {

    private static final List<String> TOKENS = List.of(
            "",
            " ",
            "\n",
            "\r",
            "\t",
            "\0",
            "\uFEFF",
            "\u00a0",
            "\u0663",
            "\ud83d",
            "(",
            ")",
            "[",
            "]",
            "{",
            "}",
            "\"",
            "'",
            "\\",
            "\\u",
            "#",
            "#_",
            ",",
            ";",
            ":",
            "|",
            ".",
            "..",
            "-",
            "+",
            "*",
            "/",
            "%",
            "=",
            "=~",
            "<",
            ">",
            "!",
            "&",
            "?",
            "0",
            "-1",
            "1.5",
            "e",
            "e999",
            "e-999999999",
            "e2147483648",
            "2147483648",
            "9223372036854775807",
            "99999999999999999999",
            "NaN",
            ".inf",
            "null",
            "nil",
            "true",
            "[]",
            "{}",
            "ms",
            "d",
            "GiB");

    private record Edit(int position, int removed, String inserted) {

        String applyTo(String text) {
            int from = position % (text.length() + 1);
            return text.substring(0, from) + inserted + text.substring(Math.min(text.length(), from + removed));
        }
    }

    private Mutations() {}

    /** Mostly mutations of the samples. */
    public static Arbitrary<String> of(String... samples) {
        Arbitrary<Edit> edit = Combinators.combine(
                        Arbitraries.randomValue(random -> random.nextInt(Integer.MAX_VALUE)),
                        Arbitraries.of(0, 0, 1, 1, 2, 5),
                        Arbitraries.of(TOKENS))
                .as(Edit::new);
        Arbitrary<String> mutated = Combinators.combine(
                        Arbitraries.of(samples), edit.list().ofMinSize(1).ofMaxSize(3))
                .as(Mutations::apply);
        return Arbitraries.oneOf(
                mutated, mutated, mutated, Arbitraries.strings().ofMaxLength(30));
    }

    private static String apply(String sample, List<Edit> edits) {
        String text = sample;
        for (Edit edit : edits) {
            text = edit.applyTo(text);
        }
        return text;
    }
}
