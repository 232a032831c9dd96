package dev.lockstep.recorded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryCheckTest {

    private static final String STALE = """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 0, :type :invoke, :f :write, :value 2}
        {:process 0, :type :ok, :f :write, :value 2}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value 1}
        """;
    private static final String CURRENT = STALE.replace(":read, :value 1", ":read, :value 2");

    @TempDir
    private Path folder;

    @Test
    void theCheckedOperationsAreReportedAsWork() {
        ConsoleProgress progress = new ConsoleProgress("check");

        HistoryCheck.of(save(CURRENT), null, null, 1_000, progress);

        assertThat(progress.work().total()).isEqualTo(3);
        assertThat(progress.work().done()).isEqualTo(3);
    }

    @Test
    void aStaleReadIsNamedWithItsLinesAndWhatItContradicts() {
        assertThat(check(STALE).contradiction())
                .isEqualTo(
                        "no order of the operations explains \"read\" of process 1, which returned 1 (lines 5 and 6):"
                                + " it observes what \"write 1\" of process 0 (lines 1 and 2) wrote,"
                                + " but that value had been overwritten, as \"write 2\" of process 0 (lines 3 and 4) shows");
        assertThat(check(CURRENT).contradiction()).isNull();
    }

    @Test
    void aHistoryThatRecordsClientsNamesThemAsTheRunDid() {
        assertThat(check(STALE.replace(":process 1,", ":process 1, :client 4,")).contradiction())
                .contains("\"read\" of client 4,")
                .contains("\"write 1\" of process 0");
    }

    @Test
    void bracketsAroundAllBlankLinesCommentsAndOtherFieldsMakeNoDifference() {
        for (String text : List.of(STALE, CURRENT)) {
            String all = "; saved by hand\r\n[" + text.replace("\n", "\r\n\r\n").replace(",", "") + "]";
            String more = text.replace("}", ", :time 12, :index 3, :error nil, :node #tag \"n1\"}");
            String printed = text.replace("}", ", :note #object[java.net.SocketException 0x2f \"reset\"] :share 1/2}");
            String nemesis = "{:process :nemesis, :type :info, :f :start, :value \"cut\"}\n" + text;
            for (String form : List.of(all, more, printed, nemesis, "#_{:a 1} " + text.replace("\n", " "))) {
                assertThat(isLinearizable(form)).isEqualTo(text.equals(CURRENT));
            }
        }
    }

    @Test
    void resultsUnderAnotherNameAreNotReadAsNil() {
        assertThatThrownBy(() -> check(STALE.replace(":value", ":val")))
                .hasMessageContainingAll("no completed read has the field value", "of: val");
    }

    @Test
    void whatStandsAroundAHistoryIsPassedOver() {
        String json = STALE.replaceAll(":(\\w+) :?(\\w+)", "\"$1\": \"$2\"").replace("}", ",}");
        for (String text : List.of(STALE, json)) {
            for (String above : List.of("# from the lab\n\n", "// copied\n", "```edn\n")) {
                assertThat(check(above + text + "```\n").contradiction()).contains("(lines");
            }
            assertThat(check(text.replace("invoke", "INVOKE").replace("ok", "Ok"))
                            .contradiction())
                    .contains("(lines 5 and 6)");
        }
    }

    @Test
    void theSameHistoryIsReadFromJsonAndFromLogs() {
        for (String text : List.of(STALE, CURRENT)) {
            String json = text.replaceAll(":(\\w+) :?(\\w+)", "\"$1\": \"$2\"")
                    .replace("\"nil\"", "null")
                    .replaceAll("\"(\\d)\"", "$1");
            String old = text.replaceAll(
                    "\\{:process (\\d), :type (:\\w+), :f (:\\w+), :value (\\w+)}",
                    "INFO  jepsen.util - $1\t$2\t$3\t$4");
            String recent = "2024-05-01 10:00:00,123{GMT}\tINFO\t[main] jepsen.core: Running\n"
                    + old.replace("INFO  jepsen.util - ", "2024-05-01 10:00:01,5{GMT}\tINFO\t[worker 3] jepsen.util: ");
            String array = "[" + json.strip().replace("\n", ",\n") + "]";
            for (String form : List.of(json, array, old, recent, old.replace("\n", "\r"))) {
                assertThat(isLinearizable(form)).as(form).isEqualTo(text.equals(CURRENT));
            }
        }
    }

    @Test
    void filesAreReadInTheEncodingsThatPeopleSaveThemIn() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(STALE.getBytes(StandardCharsets.UTF_8));
        }
        for (byte[] bytes : List.of(
                ("\uFEFF" + STALE).getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + STALE).getBytes(StandardCharsets.UTF_16LE),
                STALE.getBytes(StandardCharsets.UTF_16),
                packed.toByteArray())) {
            Path file = Files.write(folder.resolve("history"), bytes);
            assertThat(HistoryCheck.of(file, null, null, 1_000, new ConsoleProgress("check"))
                            .contradiction())
                    .isNotNull();
        }
    }

    @Test
    void aHistoryInALegacyEncodingIsRejectedBecauseItsValuesCouldMerge() throws IOException {
        String history = """
            {:process 0 :type :invoke :f :write :value "\u0164"}
            {:process 0 :type :ok :f :write :value "\u0164"}
            {:process 1 :type :invoke :f :read :value nil}
            {:process 1 :type :ok :f :read :value "\u0179"}
            """;
        Path file = Files.writeString(folder.resolve("history"), history, Charset.forName("windows-1250"));
        assertThatThrownBy(() -> HistoryCheck.of(file, null, null, 1_000, new ConsoleProgress("check")))
                .hasMessageContainingAll(file.toString(), "save it as UTF-8");

        Files.writeString(file, history);
        assertThat(HistoryCheck.of(file, null, null, 1_000, new ConsoleProgress("check"))
                        .contradiction())
                .isNotNull();
    }

    @Test
    void keysInPairsAreIndependent() {
        String keyed = """
            {:process 0 :type :invoke :f :write :value [x 1]}
            {:process 0 :type :ok :f :write :value [x 1]}
            {:process 1 :type :invoke :f :cas :value [x [1 2]]}
            {:process 1 :type :ok :f :cas :value [x [1 2]]}
            {:process 1 :type :invoke :f :read :value [y nil]}
            {:process 1 :type :ok :f :read :value [y nil]}
            {:process 1 :type :invoke :f :read :value [x nil]}
            {:process 1 :type :ok :f :read :value [x 2]}
            """;
        assertThat(isLinearizable(keyed)).isTrue();
        assertThat(isLinearizable(keyed.replace("[x 2]", "[x 1]"))).isFalse();
    }

    @Test
    void stepsThatBelongTogetherAreNoKeys() {
        String steps = """
            {:process 0 :type :invoke :f :txn :value [[:w x 1] [:w y 1]]}
            {:process 0 :type :ok :f :txn :value [[:w x 1] [:w y 1]]}
            {:process 1 :type :invoke :f :txn :value [[:r x nil] [:r y nil]]}
            {:process 1 :type :ok :f :txn :value [[:r x 1] [:r y 1]]}
            """;
        assertThat(isLinearizable(steps)).isTrue();
        assertThat(isLinearizable(steps.replace("[:r y 1]", "[:r y 2]"))).isFalse();
        assertThat(HistoryCheck.of(
                                save(steps.replace(":txn", ":read")),
                                "multi-register",
                                null,
                                100,
                                new ConsoleProgress("check"))
                        .contradiction())
                .isNull();
    }

    @Test
    void aStoreThatAppendsIsAModelWhereEmptyAndAbsentAreTheSame() {
        String store = """
            {:process 0, :type :invoke, :f :get, :key "5", :value nil}
            {:process 0, :type :ok, :f :get, :key "5", :value ""}
            {:process 0, :type :invoke, :f :append, :key "5", :value "x 0 1 y"}
            {:process 0, :type :ok, :f :append, :key "5", :value "x 0 1 y"}
            {:process 1, :type :invoke, :f :get, :key "5", :value nil}
            {:process 1, :type :ok, :f :get, :key "5", :value "x 0 1 y"}
            """;
        assertThat(check(store).model()).isEqualTo("key-value");
        assertThat(isLinearizable(store)).isTrue();
        assertThat(isLinearizable(store.substring(0, store.lastIndexOf("\"x")) + "\"\"}"))
                .isFalse();
    }

    @Test
    void whatIsWrongIsNamedWithFileLineAndWhatIsAllowed() {
        refused(
                STALE + "{:process 1, :type :ok, :f :read, :value 1}",
                "line 7: process=1 must have a pending invocation");
        refused(
                STALE.replace(":process 1, :type :invoke", ":process 0, :type :perhaps"),
                "line 5: type=perhaps must be");
        refused(STALE + "{:process 1, :type :invoke", "line 7: missing closing }");
        refused("{\"process\": 1, \"type\": \"invoke\", \"f\": }", "line 1: ");
        refused("nothing\nof the kind", "no operations found");
        refused("", "no operations found");
        assertThatThrownBy(() -> HistoryCheck.of(save(STALE), "mutex", null, 10, new ConsoleProgress("check")))
                .hasMessageContaining("line 1: f=write must be one of acquire, release with model mutex");
        assertThatThrownBy(() -> HistoryCheck.of(save(STALE), "lock", null, 10, new ConsoleProgress("check")))
                .hasMessageContaining("--model lock must be one of cas-register, register, key-value");
    }

    @Test
    void longHistoriesWithManyUnknownOperationsAreDecided() {
        for (int seed = 1; seed <= 3; seed++) {
            List<String> lines = MadeHistory.lines(seed, 8, 1_000, 5, 0.2, 0);
            assertThat(check(String.join("\n", lines)))
                    .extracting(HistoryCheck::contradiction, HistoryCheck::undecided)
                    .containsExactly(null, List.of());
            lines = MadeHistory.lines(seed, 8, 1_000, 5, 0.2, 100);
            assertThat(isLinearizable(String.join("\n", lines))).isFalse();
        }
    }

    @Test
    void onlyTheNemesisIsIgnoredAndThatIsNoted() {
        String named = STALE.replace(":process 1", ":process :reader");
        String log =
                named.replaceAll("\\{:process (\\S+), :type (\\S+), :f (\\S+), :value (\\w+)}", "INFO - $1 $2 $3 $4");
        assertThat(check(named).contradiction()).contains("process reader");
        assertThat(check(log).contradiction()).contains("process reader");
        String faults = "{:process :nemesis :type :info :f :start}\n{:process :chaos :type :info :f :kill}\n";
        assertThat(check(faults + CURRENT).notes())
                .contains(
                        "ignored an event of the nemesis (line 1)",
                        "ignored an info event without an invocation (line 2)");
    }

    @Test
    void valuesDecideBetweenModelsWithTheSameFunctions() {
        assertVerdicts("counter", null, "add 3 3; add 3 3; read nil %s", "6", "3");
        assertVerdicts("counter", null, "add [k 3] [k 3]; read [j nil] [j nil]; read [k nil] [k %s]", "3.0", "4");
        assertVerdicts("counter", null, "inc 5 5; dec 2 2; inc nil nil; read nil %s", "4", "1");
        assertVerdicts("set", null, "add 3 3; add 3 3; read nil %s", "#{3}", "#{}");
        assertVerdicts("multi-register", null, "write {x,1} nil; write {y,2} nil; read nil %s", "{x,1,y,2}", "{x,2}");
        assertVerdicts("key-value", null, "get nil \"\"; put a a; get nil %s", "a", "\"\"");
    }

    @Test
    void aTransactionThatReadsNilAfterAWriteIsAViolation() {
        assertVerdicts("multi-register", null, "txn [[w,x,1]] [[w,x,1]]; txn [[r,%1$s,nil]] [[r,%1$s,nil]]", "y", "x");
    }

    @Test
    void everyKeyStartsWithTheInitialValue() {
        assertVerdicts("cas-register", "7", "read [a nil] [a 7]; read [b nil] [b %s]", "7", "nil");
        assertVerdicts("cas-register", "7", "write 1 1; read nil %s", "1", "7");
        assertVerdicts("key-value", "a", "append b b; get nil %s", "ab", "b");
        assertVerdicts("counter", "10", "add 1 1; read nil %s", "11", "1");
        assertVerdicts("set", "[1 2]", "add 3 3; read nil %s", "[3,2,1]", "[3]");
        assertVerdicts("queue", "[1, 2]", "enqueue 3 3; dequeue nil %s", "1", "2");
        assertVerdicts("multi-register", "{\"x\": 4}", "txn [[r,x,nil]] [[r,x,%s]]", "4", "nil");
        assertThat(check(sequential("read nil 7")).notes()).anyMatch(note -> note.contains("--initial"));
        assertThatThrownBy(() ->
                        HistoryCheck.of(save(sequential("inc nil nil")), null, "x", 10, new ConsoleProgress("check")))
                .hasMessageContaining("--initial x must be an integer with model counter");
        assertThatThrownBy(() -> HistoryCheck.of(save(STALE), null, "[1", 10, new ConsoleProgress("check")))
                .hasMessageContaining("--initial [1 must be one EDN or JSON value");
    }

    @Test
    void timesThatContradictTheLinesDefineTheOrder() {
        String joined = """
            {:process 0 :type :invoke :f :read :time %d}
            {:process 0 :type :ok :f :read :value nil :time %d}
            {:process 1 :type :invoke :f :write :value 1 :time 10}
            {:process 1 :type :ok :f :write :value 1 :time 20}
            """;
        HistoryCheck stale = check(joined.formatted(21, 30));
        assertThat(stale.contradiction()).isNotNull();
        assertThat(stale.notes()).anyMatch(note -> note.contains("ordered by time"));
        assertThat(isLinearizable(joined.formatted(20, 30))).isTrue();
        refused(joined.formatted(30, 21), "line 2: time must not be before that on line 1");
        refused(joined.formatted(21, 30).replace(":time 20", ""), "line 4: time must be present");
    }

    @Test
    void aHistoryOfFailedComparisonsIsUndecided() {
        assertThat(check(sequential("cas [1,2] [1,2]").replace(":ok", ":fail")).undecided())
                .isNotEmpty();
        assertThat(isLinearizable(sequential("write 1 1; cas [2,3] false; read nil 1")))
                .isTrue();
    }

    @Test
    void malformedOperationsAreRejectedWithTheirLine() {
        refused(sequential("cas [4] [4]"), "line 1: argument=[4] of cas must be a list of two values");
        refused(sequential("read [a nil] [b 1]"), "line 2: key=b must be a");
        refused(sequential("read [a nil] [a nil]; write 1 1"), "line 3: value=1 must be [key value]");
        refused(sequential("txn [[r,x,nil]] [[r,x]]"), "line 2: argument=[[r, x]] of txn must be a list of steps");
        refused(sequential("inc 1.5 1.5"), "line 1: value=1.5 of inc must be an integer");
        refused(sequential("add 1 1; read nil x"), "line 4: value=x of read must be a collection");
        refused(STALE.replace(":ok, :f :read", ":ok, :f :write"), "line 6: f=write must be read");
        refused("{:value " + "[".repeat(50_000), "line 1: values must not be nested");
        refused("{\"value\": " + "[".repeat(50_000), "line 1: ");
    }

    private void assertVerdicts(String model, @Nullable String initial, String operations, String right, String wrong) {
        HistoryCheck valid = HistoryCheck.of(
                save(sequential(operations.formatted(right))), null, initial, 1_000, new ConsoleProgress("check"));
        assertThat(valid)
                .extracting(HistoryCheck::model, HistoryCheck::contradiction, HistoryCheck::operations)
                .containsExactly(model, null, operations.split(";", -1).length);
        assertThat(HistoryCheck.of(
                                save(sequential(operations.formatted(wrong))),
                                null,
                                initial,
                                1_000,
                                new ConsoleProgress("check"))
                        .contradiction())
                .as(operations)
                .isNotNull();
    }

    /** One process that runs operations of the form {@code function argument result}, separated by semicolons. */
    private static String sequential(String operations) {
        return operations.replaceAll(
                "(\\w+) (\\[\\w \\S+]|\\S+) ([^;]+);? ?",
                "{:process 0 :type :invoke :f :$1 :value $2}\n{:process 0 :type :ok :f :$1 :value $3}\n");
    }

    private void refused(String text, String message) {
        assertThatThrownBy(() -> check(text))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith(folder.resolve("history") + ": ")
                .hasMessageContaining(message);
    }

    private boolean isLinearizable(String text) {
        return check(text).contradiction() == null;
    }

    private HistoryCheck check(String text) {
        return HistoryCheck.of(save(text), null, null, 1_000_000, new ConsoleProgress("check"));
    }

    private Path save(String text) {
        try {
            return Files.writeString(folder.resolve("history"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
