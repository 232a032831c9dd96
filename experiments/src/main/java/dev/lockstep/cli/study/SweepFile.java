package dev.lockstep.cli.study;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.Default;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.sweep.Design;
import dev.lockstep.sweep.SweepParameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A sweep as one YAML file that says everything.
 *
 * @param scenario a name out of {@code lockstep list}, a file, or the scenario itself
 * @param set fields that are the same in all cells
 * @param parameters fields that vary, each with a list of values or a range
 * @param design which combinations there are
 * @param constraints what each combination must meet
 * @param seeds those of each cell
 * @param measures columns of the table; empty for the usual ones
 * @param thresholds what every run must keep
 */
record SweepFile(
        JsonNode scenario,
        @Nullable JsonNode set,
        @Nullable JsonNode parameters,
        @Default("{}") Design design,
        @Default("[]") List<String> constraints,
        @Default("1..10") JsonNode seeds,
        @Default("[]") List<String> measures,
        @Default("[]") List<String> thresholds) {

    private static final List<String> OWN_FIELDS = List.of("parameters", "design", "seeds", "set");

    /** Whether a tree is that of a sweep, rather than of a scenario. */
    static boolean isSweep(JsonNode tree) {
        return !tree.has("protocol")
                && (tree.has("scenario") || OWN_FIELDS.stream().anyMatch(tree::has));
    }

    /**
     * Reads the tree of a file.
     *
     * @throws InvalidInputException naming the file, and field, value and what is allowed
     */
    static SweepFile read(Path file, JsonNode tree) {
        try {
            SweepFile sweep = LockstepMapper.yaml().bind(tree, SweepFile.class);
            sweep.parsedParameters();
            return sweep;
        } catch (InvalidInputException e) {
            throw new InvalidInputException(file + ": " + e.getMessage(), e);
        }
    }

    /** The seeds as {@code --seeds} takes them. */
    String seedsText() {
        return String.join(",", texts(seeds));
    }

    /** What is the same in all cells, then what varies. */
    List<SweepParameter> parsedParameters() {
        List<SweepParameter> all = new ArrayList<>();
        object("set", set)
                .properties()
                .forEach(field -> all.add(SweepParameter.of(field.getKey(), List.of(text(field.getValue())))));
        object("parameters", parameters).properties().forEach(field -> {
            List<String> values = texts(field.getValue());
            if (values.isEmpty()) {
                throw new InvalidInputException("parameters." + field.getKey()
                        + "=[] must have a value; to use an empty list in all cells, put the field under 'set'");
            }
            all.add(SweepParameter.of(field.getKey(), values));
        });
        return all;
    }

    private static ObjectNode object(String name, @Nullable JsonNode node) {
        if (node == null || node.isNull()) {
            return (ObjectNode) LockstepMapper.json().readTree("{}");
        }
        if (node instanceof ObjectNode object) {
            return object;
        }
        throw new InvalidInputException(
                name + "=" + node + " must be an object with fields of the scenario, such as network.loss");
    }

    private static List<String> texts(JsonNode values) {
        return values.isArray()
                ? StreamSupport.stream(values.spliterator(), false)
                        .map(SweepFile::text)
                        .collect(Collectors.toList())
                : List.of(text(values));
    }

    private static String text(JsonNode value) {
        return value.isTextual() ? value.textValue() : value.toString();
    }
}
