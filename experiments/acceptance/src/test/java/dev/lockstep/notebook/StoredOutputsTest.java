package dev.lockstep.notebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.JsonNodeFactory;

@Tag("ci")
class StoredOutputsTest {

    private static final String MARK = "// Output not stored: it varies.\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource("dev.lockstep.notebook.Notebook#files")
    void theProjectStoresOnlyPublishableOutputs(Path file) throws IOException {
        StoredOutputs.assertPublishable(file);
    }

    @Test
    void aStaleOutputFailsUntilItIsRewritten() throws IOException {
        Path file = notebook("System.out.println(6 * 7);", Output.printed("41\n"));

        assertThatThrownBy(() -> StoredOutputs.check(file, false))
                .hasMessageContainingAll("code cell 1 of a.ipynb is stale", ".ci/rewrite-golden", "41", "42");

        StoredOutputs.check(file, true);
        assertThat(Output.content(StoredOutputs.check(file, false))).isEqualTo("42\n");
    }

    @Test
    void aMissingOutputFails() throws IOException {
        Path file = notebook("import java.util.*; display(\"text/html\", \"<table></table>\");");

        assertThatThrownBy(() -> StoredOutputs.check(file, false)).hasMessageContaining("is stale");
    }

    @Test
    void aFigureIsComparedByItsDataAndNotByItsPixels() throws IOException {
        Path file = notebook("""
                import dev.lockstep.experiment.Query;
                import dev.lockstep.scenario.Scenario;
                Scenario scenario = Scenario.fromYaml("{protocol: raft, duration: 4s, workload: {openLoop: {rate: 10}}}");
                Query.of(scenario, 1).latencies().cdf().image();""");
        StoredOutputs.check(file, true);
        String otherPixels = Files.readString(file).replaceFirst("iVBOR[^\"]+", "otherPixels");
        Files.writeString(file, otherPixels);

        assertThat(StoredOutputs.check(file, true)).singleElement().matches(Output::isChart);
        assertThat(Files.readString(file)).contains("otherPixels");

        Files.writeString(file, otherPixels.replace("(scenario, 1)", "(scenario, 2)"));
        assertThatThrownBy(() -> StoredOutputs.check(file, false)).hasMessageContainingAll("is stale", "figure");
    }

    @Test
    void aMarkedCellIsExecutedButStoresNothing() throws IOException {
        Path file = notebook(MARK + "System.out.print(6 * 7);", Output.printed("42"));
        assertThatThrownBy(() -> StoredOutputs.assertPublishable(file)).hasMessageContaining("must store nothing");

        assertThat(Output.content(StoredOutputs.check(file, true))).isEqualTo("42");
        assertThat(Files.readString(file)).contains("\"outputs\": []");
    }

    @ParameterizedTest
    @CsvSource({
        "saved in /home/ada/run.json, stores a path",
        "saved in C:\\runs, stores a path",
        "40 runs in 3.2 s wall-clock, stores a wall-clock time",
        "<script>draw()</script>, GitHub removes",
        "<td style=\"color: red\">, GitHub removes"
    })
    void anOutputThatCannotBePublishedFails(String output, String reason) throws IOException {
        Path file = notebook("", Output.displayed("text/html", output));

        assertThatThrownBy(() -> StoredOutputs.assertPublishable(file)).hasMessageContaining(reason);
    }

    @Test
    void aLargeNotebookFails() throws IOException {
        Path file = notebook("", Output.chart("large", new byte[300_000]));

        assertThatThrownBy(() -> StoredOutputs.assertPublishable(file)).hasMessageContaining("bytes of a.ipynb");
    }

    private Path notebook(String source, Output... outputs) throws IOException {
        var root = JsonNodeFactory.instance.objectNode();
        var stored = root.putArray("cells")
                .addObject()
                .put("cell_type", "code")
                .put("source", source)
                .putArray("outputs");
        for (Output output : outputs) {
            stored.add(output.json());
        }
        Path file = directory.resolve("a.ipynb");
        new Notebook(file, root).write();
        return file;
    }
}
