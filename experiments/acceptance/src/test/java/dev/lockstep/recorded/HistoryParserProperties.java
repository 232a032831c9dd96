package dev.lockstep.recorded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.parsers.Mutations;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@PropertyDefaults(tries = 150)
class HistoryParserProperties {

    private static final String SEED = "1";
    private static final String INVOKE = "{:process 0, :type :invoke, :f :write, :value ";

    @Tag("ci")
    @Property(seed = SEED)
    void ednValuesRoundTrip(@ForAll("values") Object value) {
        EdnReader reader = new EdnReader(edn(value), 1);
        assertThat(reader.next()).isEqualTo(value);
        assertThat(reader.hasNext()).isFalse();
    }

    @Provide
    Arbitrary<Object> values() {
        Arbitrary<String> strings =
                Arbitraries.strings().withChars("a \n\"\\;#[}\u00e9").ofMaxLength(6);
        Arbitrary<Object> atoms = Arbitraries.<Object>oneOf(
                strings, Arbitraries.longs(), Arbitraries.doubles(), Arbitraries.of(true, false));
        return Arbitraries.recursive(
                () -> atoms,
                inner -> Arbitraries.<Object>oneOf(
                        inner.list().ofMaxSize(3),
                        Arbitraries.maps(strings, inner).ofMaxSize(3)),
                0,
                3);
    }

    @Property(seed = SEED)
    void anyFileGivesAVerdictOrAnInputError(@ForAll("histories") String text) throws IOException {
        Path file = Files.createTempFile("history", ".txt");
        try {
            Files.write(file, text.getBytes(StandardCharsets.UTF_8));
            Throwable thrown =
                    catchThrowable(() -> HistoryCheck.of(file, null, null, 1_000, new ConsoleProgress("check")));
            if (thrown != null) {
                assertThat(thrown).isInstanceOf(InvalidInputException.class);
            }
        } finally {
            Files.delete(file);
        }
    }

    @Provide
    Arbitrary<String> histories() {
        return Mutations.of(
                INVOKE + "[1 \"a\"] :time 1}\n{:process 0 :type :ok :f :write :value [1 \"a\"] :time 2}",
                "{:process 0 :type :invoke :f :add :value 1}{:process 0 :type :ok :f :add :value 1}",
                "{:process 0 :type :invoke :f :txn :value [[:r 1 nil] [:w 1 2]]}",
                "[{\"process\":0,\"type\":\"invoke\",\"f\":\"cas\",\"value\":[1,2],\"time\":1}]",
                "INFO jepsen.util - 3 :invoke :cas [1 2]\nINFO jepsen.util - 3 :ok :cas [1 2]");
    }

    @Example
    void deepNestingIsRejected() {
        for (String opening : List.of("[", "{", "#{", "#tag ", "#_")) {
            assertThatThrownBy(() -> HistoryText.events(INVOKE + opening.repeat(50_000), new HistoryNotes()))
                    .hasMessage("line 1: values must not be nested more than 200 levels deep");
        }
        assertThatThrownBy(() -> HistoryText.events("{\"value\":" + "[".repeat(50_000), new HistoryNotes()))
                .hasMessageEndingWith("exceeds the maximum allowed (200)");
    }

    @Example
    void anyNumberOfCommentsMayPrecedeAHistory() {
        assertThat(HistoryText.events("// note\n\n".repeat(20_000) + INVOKE + "1}", new HistoryNotes()))
                .hasSize(1);
    }

    private static String edn(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(HistoryParserProperties::edn).collect(Collectors.joining(" ", "[", "]"));
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> edn(entry.getKey()) + " " + edn(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof String string) {
            return '"' + string.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        }
        return value.toString();
    }
}
