package dev.lockstep.cli.study;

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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A complete sweep definition in one YAML file.
 *
 * @param scenario a name from {@code lockstep list}, a file, or an inline scenario
 * @param set overrides that apply to all cells
 * @param parameters the fields to vary, each with a list of values or a range
 * @param design the experimental design, which selects the combinations
 * @param constraints conditions that each combination must satisfy
 * @param seeds the seeds of each cell
 * @param measures the metrics to show as columns; empty for the defaults
 * @param thresholds the thresholds that every run must meet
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

    /** Returns whether a parsed file defines a sweep rather than a scenario. */
    static boolean isSweep(JsonNode tree) {
        return !tree.has("protocol")
                && (tree.has("scenario") || OWN_FIELDS.stream().anyMatch(tree::has));
    }

    /**
     * Binds and validates a parsed file.
     *
     * @throws InvalidInputException if it is invalid; the message names the file, the field, its value and the allowed
     *     values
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

    /** Returns the seeds in the syntax of {@code --seeds}. */
    String seedsText() {
        String text = String.join(",", texts(seeds));
        // a list of one number is a seed, and not a count
        return seeds.isArray() && text.matches("-?\\d+") ? text + ".." + text : text;
    }

    /** Returns the fixed overrides, followed by the varied parameters. */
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
        return value.isString() ? value.stringValue(null) : value.toString();
    }
}
