package dev.lockstep.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Treats the outputs in a notebook as a golden file. notebooks/README.md has the rules. */
final class StoredOutputs {

    /** A comment and not a cell tag, because GitHub shows no tags. */
    private static final Pattern NOT_STORED = Pattern.compile("// Output not stored: \\S");

    private static final Pattern ABSOLUTE_PATH = Pattern.compile("(?<![^\\s'\"(=])(/[\\w.-]+/|[A-Z]:\\\\|file:/)");
    private static final Pattern WALL_CLOCK_TIME = Pattern.compile("\\d m?s (wall-clock|of wall-clock|of CPU)");
    private static final Pattern REMOVED_BY_GITHUB = Pattern.compile("<(script|style|iframe|svg)\\b|<[^<>]+ style=");
    private static final long MAX_FILE_BYTES = 400_000;

    private StoredOutputs() {}

    /**
     * Executes every cell and compares its outputs with the stored ones.
     *
     * @param rewrite whether to replace the stored outputs that differ, instead of failing
     * @return the outputs of all cells, including those that are not stored
     */
    static List<Output> check(Path file, boolean rewrite) throws IOException {
        Notebook notebook = Notebook.read(file);
        List<Output> all = new ArrayList<>();
        try (NotebookShell shell = new NotebookShell()) {
            int number = 0;
            for (ObjectNode cell : notebook.codeCells()) {
                List<Output> outputs = shell.run(source(cell));
                all.addAll(outputs);
                List<Output> current = isMarked(cell) ? List.of() : outputs;
                number++;
                if (rewrite) {
                    store(cell, number, current);
                }
                assertThat(Output.content(current))
                        .as(
                                "code cell %d of %s is stale; update it with .ci/rewrite-golden NotebookTest",
                                number, file.getFileName())
                        .isEqualTo(Output.content(stored(cell)));
            }
        }
        if (rewrite) {
            notebook.write();
        }
        assertPublishable(file);
        return all;
    }

    /** Checks the rules that need no execution. */
    static void assertPublishable(Path file) throws IOException {
        assertThat(Files.size(file)).as("bytes of %s", file.getFileName()).isLessThanOrEqualTo(MAX_FILE_BYTES);
        int number = 0;
        for (ObjectNode cell : Notebook.read(file).codeCells()) {
            number++;
            String place = "code cell " + number + " of " + file.getFileName();
            String content = Output.content(stored(cell));
            if (isMarked(cell)) {
                assertThat(content).as("%s must store nothing", place).isEmpty();
            }
            assertThat(content).as("%s stores a path", place).doesNotContainPattern(ABSOLUTE_PATH);
            assertThat(content).as("%s stores a wall-clock time", place).doesNotContainPattern(WALL_CLOCK_TIME);
            assertThat(content)
                    .as("%s stores HTML that GitHub removes", place)
                    .doesNotContainPattern(REMOVED_BY_GITHUB);
        }
    }

    /** Leaves equal outputs alone, so that a machine with other fonts does not replace every chart. */
    private static void store(ObjectNode cell, int number, List<Output> current) {
        cell.put("execution_count", number);
        if (!Output.content(current).equals(Output.content(stored(cell)))) {
            cell.putArray("outputs").addAll(current.stream().map(Output::json).toList());
        }
    }

    private static List<Output> stored(JsonNode cell) {
        List<Output> outputs = new ArrayList<>();
        cell.path("outputs").forEach(json -> outputs.add(new Output(json)));
        return outputs;
    }

    private static boolean isMarked(JsonNode cell) {
        return NOT_STORED.matcher(source(cell)).lookingAt();
    }

    private static String source(JsonNode cell) {
        return Notebook.text(cell.get("source"));
    }
}
