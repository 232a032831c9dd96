package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Keeps the outputs of the Java API from replacing its inputs. A scenario has the contents of its files but not their names, so this
 * class remembers each file that {@link TextFiles} has read in this JVM. No run depends on it.
 */
@Internal
public final class InputFiles {

    /** The field as which a model of costs or pauses is read. */
    public static final String MODEL = "file";

    private static final List<String> TABLES = List.of("csv", "edgeList");
    private static final Map<Path, Input> READ = new ConcurrentSkipListMap<>();

    private record Input(String field, int textHash) {
        boolean isIn(JsonNode tree) {
            return tree.isString()
                    ? tree.stringValue(null).hashCode() == textHash
                    : tree.valueStream().anyMatch(this::isIn);
        }
    }

    private InputFiles() {}

    static void add(String field, Path file, String text) {
        if (Files.isRegularFile(file)) {
            READ.put(file.toAbsolutePath(), new Input(field, text.hashCode()));
        }
    }

    /** Rejects an output that has been read as an input. */
    public static void requireKept(Path output) {
        requireKept(output, input -> true);
    }

    /** Like {@link #requireKept(Path)}, but a table may replace one that none of these scenarios contains. */
    public static void requireKeptByTable(Path output, Collection<? extends Record> scenarios) {
        requireKept(
                output,
                input -> !TABLES.contains(input.field)
                        || scenarios.stream()
                                .distinct()
                                .map(LockstepMapper.json()::toTree)
                                .anyMatch(input::isIn));
    }

    /** Like {@link #requireKept(Path)}, but a cost model may replace an earlier one. */
    public static void requireKeptByModel(Path output) {
        requireKept(output, input -> !input.field.equals(MODEL));
    }

    private static void requireKept(Path output, Predicate<Input> isNeeded) {
        if (!Files.isRegularFile(output)) {
            return;
        }
        READ.forEach((file, input) -> {
            if (isSame(file, output) && isNeeded.test(input)) {
                throw new InvalidInputException(
                        "file=" + output + " must not replace " + file + ", which is an input: choose another name");
            }
        });
    }

    /** Returns whether two paths lead to the same existing file, also through symbolic or hard links. */
    public static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }
}
