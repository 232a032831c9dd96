package dev.lockstep.experiment;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.ComputedAxis;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A varied parameter, with its Java values converted to the text that names cells.
 *
 * @param axis its name and values
 * @param computed the functions that apply the values; null if the name is the path of a field
 */
record Parameter(Axis axis, @Nullable ComputedAxis computed) {

    static Parameter ofField(String path, List<?> values) {
        return new Parameter(axis(path, values), null);
    }

    static <T> Parameter ofFunction(
            String label, List<T> values, BiFunction<ScenarioBuilder, ? super T, ScenarioBuilder> change) {
        Axis axis = axis(label, values);
        Map<String, UnaryOperator<ScenarioBuilder>> changes = new LinkedHashMap<>();
        values.forEach(value -> changes.put(text(value), scenario -> change.apply(scenario, value)));
        return new Parameter(axis, new ComputedAxis(label, changes));
    }

    private static Axis axis(String name, List<?> values) {
        if (name.isBlank() || name.contains("=")) {
            throw new IllegalArgumentException("name=" + name + " must not be blank or contain '='");
        }
        List<String> texts = values.stream().map(Parameter::text).toList();
        if (texts.isEmpty()
                || texts.stream().anyMatch(String::isBlank)
                || texts.stream().distinct().count() < texts.size()) {
            throw new IllegalArgumentException(
                    name + "=" + texts + " must have one or more distinct, non-blank values");
        }
        return new Axis(name, texts);
    }

    /** A value as {@code --set} takes it. Equal numbers have the same text, whatever their type. */
    static String text(@Nullable Object value) {
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return new BigDecimal(number.toString()).stripTrailingZeros().toPlainString();
        }
        if (value instanceof Record
                || value instanceof Duration
                || value instanceof Enum<?>
                || value instanceof Collection<?>
                || value instanceof Map<?, ?>
                || (value != null && value.getClass().isArray())) {
            JsonNode tree = LockstepMapper.json().toTree(value);
            return tree.isValueNode() ? tree.asText() : LockstepMapper.json().write(tree);
        }
        return String.valueOf(value);
    }

    String name() {
        return axis.path();
    }

    /** Whether it sets a field to one value for all cells. */
    boolean isFixedField() {
        return computed == null && axis.values().size() == 1;
    }
}
