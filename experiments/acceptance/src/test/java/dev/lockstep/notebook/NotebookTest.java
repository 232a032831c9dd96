package dev.lockstep.notebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.lockstep.golden.Golden;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Executes the notebooks and checks that their stored outputs are current. {@code .ci/rewrite-golden} updates them. */
@Tag("slow")
@Tag("full")
class NotebookTest {

    @Test
    void everyNotebookIsExecutedByATest() throws IOException {
        assertThat(Notebook.files().stream().map(file -> file.getFileName().toString()))
                .as("add a test that runs the new notebook, and then list it here")
                .containsExactly(
                        "cost-of-agreement.ipynb",
                        "failing-seed.ipynb",
                        "first-simulation.ipynb",
                        "real-threads.ipynb",
                        "sweep-pictures.ipynb",
                        "three-protocols.ipynb");
    }

    @Test
    void theCostOfAgreementReachesItsStoredConclusions() throws IOException {
        String content = Output.content(execute("cost-of-agreement.ipynb"));

        assertThat(content)
                .containsPattern("JVM cost: (On real threads|INVALID TIMINGS)")
                .doesNotContain("FAILED", "CONTRADICTS");
        assumeFalse(content.contains("JVM cost: INVALID TIMINGS"), "the claim on JVM cost needs an idle machine");
    }

    @Test
    void theThreeProtocolsHaveTheMessageDelaysThatTheTextStates() throws IOException {
        List<Output> outputs = execute("three-protocols.ipynb");

        assertThat(charts(outputs)).isEqualTo(1);
        assertThat(Output.content(outputs)).contains("leader crash", "gossip takes 2", "raft takes 4", "pbft takes 5");
    }

    @Test
    void aFailingSeedIsReplayedShrunkExplainedAndFixed() throws IOException {
        List<Output> outputs = execute("failing-seed.ipynb");

        assertThat(Output.content(outputs))
                .containsSubsequence(
                        "violation of reads-are-current",
                        "reproduced: true",
                        "3 faults left",
                        "the clock of node 0 runs 50 % slow",
                        "reads-are-current is violated",
                        "text/html <iframe",
                        "violations in the counterexample: 1 with leases, 0 with ReadIndex",
                        "10 runs with ReadIndex: PASSED");
    }

    @Test
    void aScenarioRunsInVirtualTimeAndOnRealThreads() throws IOException {
        List<Output> outputs = execute("real-threads.ipynb");

        assertThat(Output.content(outputs))
                .contains("simulated: checks PASSED", "real threads: checks", "latency p99", "latency p25")
                .containsPattern("allocation per replica, B/op +[1-9]")
                .containsPattern("heap per replica, MiB +\\d")
                .doesNotContain("FAILED");
    }

    @Test
    void theFirstSimulationRunsAndShowsItsPictures() throws IOException {
        List<Output> outputs = execute("first-simulation.ipynb");

        assertThat(charts(outputs)).isEqualTo(4);
        String printed = Output.content(outputs);
        assertThat(printed).contains("all checks held", "leads in term 1");
        List<String> fingerprints = printed.lines()
                .filter(line -> line.startsWith("seed "))
                .map(line -> line.replaceAll(".*fingerprint ", ""))
                .toList();
        assertThat(fingerprints).hasSize(3);
        assertThat(fingerprints.get(0)).isEqualTo(fingerprints.get(1)).isNotEqualTo(fingerprints.get(2));
    }

    @Test
    void thePicturesOfASweepAreDrawnFromItsTable() throws IOException {
        List<Output> outputs = execute("sweep-pictures.ipynb");

        assertThat(charts(outputs)).isEqualTo(3);
        assertThat(Output.content(outputs)).contains("all checks held").doesNotContain("unreliable");
    }

    @Test
    void cellsSeeWhatEarlierOnesDeclared() {
        List<Output> outputs = run("import java.util.*;\nint twice(int i) {\n    return 2 * i;\n}", "twice(21)");
        assertThat(Output.content(outputs)).isEqualTo("text/plain 42\n");
    }

    @Test
    void aSnippetThatIsRejectedIsFound() {
        assertThatThrownBy(() -> run("int one = 1;\nlong two = missing();"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("REJECTED", "missing()", "long two");
    }

    @Test
    void aSnippetThatThrowsIsFound() {
        assertThatThrownBy(() -> run("\"abc\".charAt(3);"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("IndexOutOfBounds", "charAt(3)");
    }

    @Test
    void aSnippetThatIsNotCompleteIsFound() {
        assertThatThrownBy(() -> run("for (int i = 0; i < 3; i++) {"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("REJECTED");
    }

    @Test
    void aMethodThatNeedsWhatNobodyDeclaresIsFound() {
        assertThatThrownBy(() -> run("int f() { return g(); }"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("RECOVERABLE");
    }

    @Test
    void anImageThatCannotBeComparedIsFound() {
        assertThatThrownBy(() -> run("new java.awt.image.BufferedImage(1, 1, 1)"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("an image must come from");
    }

    private static List<Output> execute(String name) throws IOException {
        return StoredOutputs.check(Notebook.DIRECTORY.resolve(name), Golden.isRewriting());
    }

    private static List<Output> run(String... cells) {
        try (NotebookShell shell = new NotebookShell()) {
            return Stream.of(cells).flatMap(cell -> shell.run(cell).stream()).toList();
        }
    }

    private static long charts(List<Output> outputs) {
        return outputs.stream().filter(Output::isChart).count();
    }
}
