package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Resolves the data files that a document refers to, first in the working directory and then next to the document. This
 * applies to the {@code csv} field of {@code trace} and {@code regions} and the {@code edgeList} of {@code graph}, at any depth.
 */
@Internal
public final class RelativeFiles {

    private final Path document;

    private final boolean isEmbedding;

    private RelativeFiles(Path document, boolean isEmbedding) {
        this.isEmbedding = isEmbedding;
        this.document = document;
    }

    /**
     * Rewrites the names of files found next to the document so that they resolve from the working directory.
     *
     * @param tree the parsed document, which is modified in place
     * @param document the file that it was read from
     * @throws InvalidInputException if a file is in neither directory; the message names the field and both directories
     */
    public static void resolve(JsonNode tree, Path document) {
        new RelativeFiles(document, false).resolve("", "", tree);
    }

    /** Resolves only the edge lists below a path, because other fields of a protocol's options may mean anything. */
    public static void resolveGraphs(String path, JsonNode tree, Path document) {
        new RelativeFiles(document, false).resolve(path + ".graph", "graph", tree.path("graph"));
        tree.properties().forEach(field -> resolveGraphs(path + "." + field.getKey(), field.getValue(), document));
    }

    /** Like {@link #resolve(JsonNode, Path)}, but replaces the name of each file with its contents. */
    public static void embed(JsonNode tree, Path document) {
        new RelativeFiles(document, true).resolve("", "", tree);
    }

    /** Reads the file that any field names, from the working directory or next to the document, if there is one. */
    public static String read(String field, String name, @Nullable Path document) {
        return TextFiles.read(field, locate(field, name, document));
    }

    /** Returns the path of the file that {@link #read} reads. */
    public static String locate(String field, String name, @Nullable Path document) {
        return document == null ? name : new RelativeFiles(document, true).find(field, name);
    }

    private void resolve(String path, String name, JsonNode tree) {
        if (tree instanceof ObjectNode object) {
            String key = fileFieldOf(name);
            JsonNode file = object.path(key);
            if (!key.isEmpty() && file.isString() && !TextFiles.isLines(file.stringValue(null))) {
                String found = find(path + "." + key, file.stringValue(null));
                object.put(key, isEmbedding ? TextFiles.read(key, found) : found);
            }
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                resolve(
                        path.isEmpty() ? field.getKey() : path + "." + field.getKey(),
                        field.getKey(),
                        field.getValue());
            }
        }
        for (int i = 0; tree.isArray() && i < tree.size(); i++) {
            resolve(path + "[" + i + "]", "", tree.get(i));
        }
    }

    private static String fileFieldOf(String owner) {
        return switch (owner) {
            case "trace", "regions" -> "csv";
            case "graph" -> "edgeList";
            default -> "";
        };
    }

    private String find(String path, String name) {
        try {
            Path sibling = document.resolveSibling(name);
            if (Path.of(name).isAbsolute() || TextFiles.exists(Path.of(name))) {
                return name;
            } else if (TextFiles.exists(sibling)) {
                return sibling.toString();
            }
        } catch (InvalidPathException e) {
            throw new InvalidInputException(path + "=" + name + " must be a file name or an inline table", e);
        }
        Path directory = document.toAbsolutePath().getParent();
        boolean isSame = TextFiles.workingDirectory().equals(directory);
        throw new InvalidInputException(path + "=" + name + " must be a readable file, but was not found in "
                + (isSame ? "" : directory + " (next to " + document.getFileName() + ") or in ")
                + "the working directory, " + TextFiles.workingDirectory());
    }
}
