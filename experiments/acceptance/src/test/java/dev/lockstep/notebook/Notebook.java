package dev.lockstep.notebook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Jupyter notebook in format 4: cells with text or code, and the outputs of the code. */
record Notebook(Path file, JsonNode root) {

    static final Path DIRECTORY = Path.of("../..", "notebooks");

    /** The notebooks of the project. */
    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.filter(file -> file.toString().endsWith(".ipynb"))
                    .sorted()
                    .toList();
        }
    }

    static Notebook read(Path file) throws IOException {
        return new Notebook(file, new ObjectMapper().readTree(file.toFile()));
    }

    /** Writes the file in Jupyter's layout, so that saving it there changes no other lines. */
    void write() throws IOException {
        var indenter = new DefaultIndenter(" ", "\n");
        Separators separators = Separators.createDefaultInstance()
                .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        var layout = new DefaultPrettyPrinter(separators)
                .withObjectIndenter(indenter)
                .withArrayIndenter(indenter);
        Files.writeString(file, new ObjectMapper().writer().with(layout).writeValueAsString(root) + "\n");
    }

    List<ObjectNode> codeCells() {
        List<ObjectNode> cells = new ArrayList<>();
        for (JsonNode cell : root.get("cells")) {
            if (cell.get("cell_type").stringValue(null).equals("code")) {
                cells.add((ObjectNode) cell);
            }
        }
        return cells;
    }

    /** Reads a multi-line field, which is either a string or a list of lines. */
    static String text(JsonNode field) {
        StringBuilder text = new StringBuilder(field.asString(""));
        field.forEach(line -> text.append(line.asString("")));
        return text.toString();
    }
}
