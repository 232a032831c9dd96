package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class YamlTreeTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{a: &n three servers, b: *n} | {\"a\":\"three servers\",\"b\":\"three servers\"}",
                "{a: &n {x: 1}, b: *n} | {\"a\":{\"x\":1},\"b\":{\"x\":1}}",
                "{a: &n 1, b: &n 2, c: *n} | {\"a\":1,\"b\":2,\"c\":2}",
                "{a: &n {x: 1, y: 2}, b: {<<: *n, y: 3}} | {\"a\":{\"x\":1,\"y\":2},\"b\":{\"y\":3,\"x\":1}}",
                "{a: &n {x: 1}, c: &m {x: 2, z: 4}, b: {<<: [*n, *m]}} |"
                        + " {\"a\":{\"x\":1},\"c\":{\"x\":2,\"z\":4},\"b\":{\"x\":1,\"z\":4}}",
                "{'<<': 1} | {\"<<\":1}",
                "[~, null, '', '~', no, 12:30, 1.10, 0x1F] | [null,null,\"\",\"~\",\"no\",\"12:30\",1.1,\"0x1F\"]",
                "{1: a, true: b} | {\"1\":\"a\",\"true\":\"b\"}",
            })
    void aTreeIsComposed(String yaml, String json) {
        assertThat(LockstepMapper.yaml().readTree(yaml)).hasToString(json);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "a: *n | line 1, column 4: alias *n refers to anchor &n, but &n is not defined above it",
                "a: &n {b: *n} | line 1, column 11: alias *n is inside its own anchor &n",
                "{a: {<<: 1}} | line 1, column 6: << must be followed by an object, such as *name, or by a list of"
                        + " them",
                "a: !env HOME | line 1, column 4: the tag !env is not supported: remove it",
                "{[a]: 1} | line 1, column 2: a field name must be a string",
                "`a: 1\n---\na: 2` | line 2, column 1: only one value is allowed, but a second document begins",
                "`a: 1\nb: 1\na: 2` | line 3, column 1: Duplicate field 'a': it must appear only once",
                "`a:\n\tb: 1` | line 2, column 1: the line is indented with a tab, but YAML allows only spaces",
                "`# nothing\n` | the input is empty",
                "`a:\u00a01\nb: 2` | line 1, column 3: YAML does not treat a non-breaking space as whitespace:"
                        + " replace it with a regular space",
            })
    void whatHasNoMeaningIsRefusedWithItsLine(String yaml, String message) {
        assertThatThrownBy(() -> LockstepMapper.yaml().readTree(yaml))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage(message);
    }

    @Test
    void theFenceOfACodeBlockIsNamed() {
        assertThatThrownBy(() -> LockstepMapper.yaml().readTree("```yaml\na: 1\n```\n"))
                .hasMessageStartingWith("line 1, column 1: the line is a Markdown code fence");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: {b: ${id}}", "a: [x, --id=${id}]", "a: [$[${each.host}]]"})
    void anUnquotedPlaceholderInBracketsIsNamed(String yaml) {
        assertThatThrownBy(() -> LockstepMapper.yaml().readTree(yaml)).hasMessageEndingWith("must be in quotes");
    }

    @Test
    void whatWouldGrowWithoutEndIsRefused() {
        StringBuilder laughs = new StringBuilder("a0: &a0 [1, 1, 1, 1, 1, 1, 1, 1, 1]\n");
        for (int i = 1; i < 20; i++) {
            laughs.append("a").append(i).append(": &a").append(i).append(" [");
            laughs.append("*a")
                    .append(i - 1)
                    .append(", ")
                    .append(("*a" + (i - 1) + ", ").repeat(8))
                    .append("]\n");
        }
        assertThatThrownBy(() -> LockstepMapper.yaml().readTree(laughs.toString()))
                .hasMessageContaining("expand to more than 1000000 values in total");
        assertThatThrownBy(() -> LockstepMapper.yaml().readTree("[".repeat(5_000) + "]".repeat(5_000)))
                .hasMessageContaining("100");
        assertThatThrownBy(() -> LockstepMapper.yaml().readTree("a: " + "[".repeat(5_000)))
                .hasMessageContaining("nested more than 100 deep, which is the limit");
    }

    @Tag("ci")
    @Test
    void aTextIsAsLongAsTheLimitAndNoLonger() {
        String comment = " ".repeat(TextLimits.MAX_CHARACTERS - 4);
        assertThatThrownBy(() -> LockstepMapper.yaml().readTree("a: 1" + comment + "!"))
                .hasMessage("the input has 100000001 characters, but must have at most 100000000");
        // the parser's own limit would be three million; it takes quadratic time in the length of one word
        String letters = ("x".repeat(99) + " ").repeat(40_000) + "x";
        assertThat(LockstepMapper.yaml().readTree("a: " + letters).path("a").stringValue(null))
                .isEqualTo(letters);
    }
}
