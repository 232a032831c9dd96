package dev.lockstep.notebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.notebook.NotebookShell.Output;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
@Tag("full")
class NotebookTest {

    static Stream<Notebook> notebooks() throws IOException {
        return Notebook.all();
    }

    @ParameterizedTest
    @MethodSource("notebooks")
    void aNotebookIsKeptWithoutOutputs(Notebook notebook) {
        assertThat(notebook.codeCells()).isNotEmpty().allSatisfy(cell -> {
            assertThat(cell.get("outputs")).isEmpty();
            assertThat(cell.get("execution_count").isNull()).isTrue();
        });
    }

    /** The worked study takes minutes, so only the build of the site executes it, and {@code .ci/site} checks its conclusions. */
    @Test
    void everyNotebookIsExecutedByATest() throws IOException {
        assertThat(notebooks().map(Notebook::name))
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
    void theThreeProtocolsHaveTheMessageDelaysThatTheTextStates() {
        String delaysPerOperation = """
                for (String protocol : protocols) {
                    var median = result.where("protocol", protocol).where("delay", 50).estimate(Metrics.LATENCY_P50);
                    System.out.println(protocol + " takes " + Math.round(median.mean() / 50));
                }""";

        List<Output> outputs = NotebookShell.run(
                Notebook.named("three-protocols.ipynb").withCellBehind("XYChart chart =", delaysPerOperation));

        assertThat(charts(outputs)).isEqualTo(1);
        assertThat(printed(outputs)).contains("leader crash", "gossip takes 2", "raft takes 4", "pbft takes 5");
    }

    @Test
    void aFailingSeedIsReplayedShrunkExplainedAndFixed() {
        List<Output> outputs = NotebookShell.run(Notebook.named("failing-seed.ipynb"));

        assertThat(printed(outputs))
                .containsSubsequence(
                        "violation of reads-are-current",
                        "reproduced: true",
                        "steps left",
                        "the clock of node 0 runs 50 % slow",
                        "reads-are-current is violated",
                        "text/html <iframe",
                        "violations in the counterexample: 0",
                        "10 runs with ReadIndex: PASSED");
    }

    @Test
    void aScenarioRunsInVirtualTimeAndOnRealThreads() {
        List<Output> outputs = NotebookShell.run(Notebook.named("real-threads.ipynb"));

        assertThat(charts(outputs)).isEqualTo(1);
        assertThat(printed(outputs))
                .contains("simulated: checks PASSED", "real threads: checks", "latency p99")
                .doesNotContain("FAILED");
    }

    @Test
    void theFirstSimulationRunsAndShowsItsPictures() {
        Notebook notebook = Notebook.named("first-simulation.ipynb");
        // a tenth of the load makes it quick
        String fewerOperations =
                "scenario = ScenarioTree.of(scenario).with(List.of(\"workload.openLoop.rate=100\")).bind();";

        List<Output> outputs = NotebookShell.run(notebook.withCellBehind("Scenario scenario =", fewerOperations));

        assertThat(charts(outputs)).isEqualTo(4);
        String printed = printed(outputs);
        assertThat(printed).contains("all checks held", "leads in term 1");
        List<String> fingerprints = printed.lines()
                .filter(line -> line.startsWith("seed "))
                .map(line -> line.replaceAll(".*fingerprint ", ""))
                .toList();
        assertThat(fingerprints).hasSize(3);
        assertThat(fingerprints.get(0)).isEqualTo(fingerprints.get(1)).isNotEqualTo(fingerprints.get(2));
    }

    @Test
    void thePicturesOfASweepAreDrawnFromItsFile() {
        Notebook notebook = Notebook.named("sweep-pictures.ipynb");

        List<Output> outputs = NotebookShell.run(notebook.withCellBehind("String seeds =", "seeds = \"1..2\";"));

        assertThat(charts(outputs)).isEqualTo(3);
        assertThat(outputs).extracting(Output::printed).contains("24 runs\n");
    }

    @Test
    void cellsSeeWhatEarlierOnesDeclared() {
        List<Output> outputs = NotebookShell.run(
                Notebook.ofCells("import java.util.*;\nint twice(int i) {\n    return 2 * i;\n}", "twice(21)"));
        assertThat(outputs).extracting(Output::value).containsExactly("", "42");
    }

    @Test
    void aSnippetThatIsRejectedIsFound() {
        assertThatThrownBy(() -> NotebookShell.run(Notebook.ofCells("int one = 1;\nlong two = missing();")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("REJECTED", "missing()", "long two");
    }

    @Test
    void aSnippetThatThrowsIsFound() {
        assertThatThrownBy(() -> NotebookShell.run(Notebook.ofCells("\"abc\".charAt(3);")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("IndexOutOfBounds", "charAt(3)");
    }

    @Test
    void aSnippetThatIsNotCompleteIsFound() {
        assertThatThrownBy(() -> NotebookShell.run(Notebook.ofCells("for (int i = 0; i < 3; i++) {")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("REJECTED");
    }

    @Test
    void aMethodThatNeedsWhatNobodyDeclaresIsFound() {
        assertThatThrownBy(() -> NotebookShell.run(Notebook.ofCells("int f() { return g(); }")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("RECOVERABLE");
    }

    private static long charts(List<Output> outputs) {
        return outputs.stream()
                .filter(output -> output.value().startsWith("BufferedImage@"))
                .count();
    }

    private static String printed(List<Output> outputs) {
        return outputs.stream().map(Output::printed).collect(Collectors.joining());
    }
}
