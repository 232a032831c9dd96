package dev.lockstep.experiment;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.ComputedAxis;
import dev.lockstep.sweep.Redaction;
import dev.lockstep.sweep.SweepParameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A varied parameter, with its Java values converted to the text that names cells.
 *
 * @param axis its name and values
 * @param computed the functions that apply the values; null if the name is the path of a field
 * @param shortTexts the labels of cells, which may be abbreviated or redacted, by the full {@link #text} of their values
 * @param written the parameter as the user wrote it, which may be a range for a design to sample; null if the axis describes it
 */
record Parameter(
        Axis axis,
        @Nullable ComputedAxis computed,
        Map<String, String> shortTexts,
        @Nullable SweepParameter written) {

    static Parameter of(SweepParameter written) {
        Axis axis = new Axis(
                written.path(),
                written.isRange()
                        ? List.of(written.text().substring(written.path().length() + 1))
                        : written.values());
        return new Parameter(axis, null, Redaction.labels(axis), written);
    }

    static Parameter ofField(String path, List<?> values) {
        Axis axis = axis(path, values.stream().map(Parameter::text).toList());
        return new Parameter(axis, null, Redaction.labels(axis), null);
    }

    static Parameter ofRange(String path, Object low, Object high) {
        Axis axis = axis(path, List.of(text(low) + ".." + text(high)));
        SweepParameter range = SweepParameter.of(path, axis.values());
        if (range.range() == null) {
            throw new IllegalArgumentException(
                    path + "=" + axis.values().get(0) + " must be a range of numbers, durations or sizes");
        }
        return new Parameter(axis, null, Map.of(), range);
    }

    static <T> Parameter ofFunction(
            String label, List<T> values, BiFunction<ScenarioBuilder, ? super T, ScenarioBuilder> change) {
        Map<String, String> shortTexts = abbreviations(values);
        List<String> texts = values.stream()
                .map(Parameter::text)
                .map(text -> shortTexts.getOrDefault(text, text))
                .toList();
        Axis axis = axis(label, texts);
        Map<String, UnaryOperator<ScenarioBuilder>> changes = new LinkedHashMap<>();
        for (int i = 0; i < texts.size(); i++) {
            T value = values.get(i);
            changes.put(texts.get(i), scenario -> change.apply(scenario, value));
        }
        return new Parameter(axis, new ComputedAxis(label, changes), shortTexts, null);
    }

    /** Names each record by the fields in which it differs from another value, because options have dozens of fields. */
    private static Map<String, String> abbreviations(List<?> values) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        for (Object value : values) {
            if (value instanceof Record) {
                fields.put(
                        text(value),
                        fields("", LockstepMapper.settings().toTree(value)).toList());
            }
        }
        Map<String, String> shortTexts = new LinkedHashMap<>();
        fields.forEach((text, own) -> {
            String differing = own.stream()
                    .filter(field -> !fields.values().stream().allMatch(other -> other.contains(field)))
                    .collect(Collectors.joining(","));
            if (!differing.isEmpty()) {
                shortTexts.put(text, differing);
            }
        });
        return shortTexts;
    }

    /** Returns the leaves of a tree, each as {@code path=value}. */
    private static Stream<String> fields(String path, JsonNode tree) {
        if (!tree.isObject() || tree.isEmpty()) {
            return Stream.of(path.isEmpty() ? treeText(tree) : path + "=" + treeText(tree));
        }
        return tree.properties().stream()
                .flatMap(field ->
                        fields(path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue()));
    }

    private static String treeText(JsonNode tree) {
        return tree.isValueNode() ? JsonNodes.text(tree) : LockstepMapper.json().write(tree);
    }

    private static Axis axis(String name, List<String> texts) {
        if (name.isBlank() || name.contains("=")) {
            throw new IllegalArgumentException("name=" + name + " must not be blank or contain '='");
        }
        if (texts.isEmpty()
                || texts.stream().anyMatch(String::isBlank)
                || texts.stream().distinct().count() < texts.size()) {
            throw new IllegalArgumentException(
                    name + "=" + texts + " must have one or more distinct, non-blank values");
        }
        return new Axis(name, texts);
    }

    /** Formats a value in {@code --set} syntax. Equal numbers format identically, whatever their type. */
    static String text(@Nullable Object value) {
        return FieldAssignment.textOf(value);
    }

    String name() {
        return axis.path();
    }

    boolean isRange() {
        return written != null && written.isRange();
    }

    /** Returns whether this parameter sets a field to one value for all cells. */
    boolean isFixedField() {
        return computed == null && !isRange() && axis.values().size() == 1;
    }
}
