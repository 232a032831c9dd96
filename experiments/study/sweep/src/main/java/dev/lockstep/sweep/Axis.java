package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A grid parameter (a factor) and its values (the levels).
 *
 * @param path the scenario field, such as {@code network.loss}
 * @param values the values, in YAML syntax; a single value applies to all cells
 */
public record Axis(String path, List<String> values) {

    /**
     * Validates the values.
     *
     * @throws InvalidInputException if the path is blank, there are no values, or a value is empty or duplicated
     */
    public Axis {
        values = List.copyOf(values);
        if (path.isBlank()) {
            throw new InvalidInputException("--set =" + String.join(",", values)
                    + " must have the form path=value1,value2, such as network.loss=0,0.01");
        }
        Set<String> seen = new LinkedHashSet<>();
        Set<String> twice = new LinkedHashSet<>();
        for (String value : values) {
            if (value.isBlank()) {
                throw new InvalidInputException("--set " + text(path, values)
                        + " must not have an empty value; use null to clear an optional field");
            }
            if (!seen.add(value)) {
                twice.add(value);
            }
        }
        if (values.isEmpty() || !twice.isEmpty()) {
            throw new InvalidInputException("--set " + text(path, values) + " must "
                    + (values.isEmpty() ? "have a value" : "have each value once, but has " + String.join(", ", twice))
                    + (values.isEmpty() ? "" : " more than once"));
        }
    }

    /**
     * Parses {@code path=value1,value2} or {@code path=0..1 step 0.1}. A comma inside brackets, braces or quotes is
     * part of a value.
     *
     * @throws InvalidInputException if the text is malformed
     */
    public static Axis parse(String text) {
        return SweepParameter.parse(text).axis();
    }

    private static String text(String path, List<String> values) {
        return path + "=" + String.join(",", values);
    }
}
