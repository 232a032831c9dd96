package dev.lockstep.scenario.syntax;

import com.google.common.base.Throwables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JsonNode;

/** Adds the syntax of lists and ranges to the error for a field that takes one value, but was given something like a range. */
@Internal
public final class RangeHint {
    private static final String AMOUNT = "\\d+(?:\\.\\d+)?[A-Za-z%/]*";
    private static final Pattern RANGE =
            Pattern.compile(AMOUNT + " ?(?:\\.{2,3}|-|:|to) ?" + AMOUNT + "(?:(?:\\.\\.|[ :/]).*)?");

    /** The fields for which a range is one value: a set of nodes. */
    private static final Pattern NODE_SET = Pattern.compile("node|nodes|groups|from|to|of");

    private RangeHint() {}

    /** Returns an error with the hint, or the same error if it is about something else. */
    public static InvalidInputException addTo(InvalidInputException error, JsonNode fields) {
        boolean rejectsRange = FieldHints.unknownPath(error).isEmpty()
                && Throwables.getCausalChain(error).stream()
                        .anyMatch(
                                cause -> cause instanceof DatabindException field && isRange(field.getPath(), fields));
        return rejectsRange
                ? new InvalidInputException(
                        error.getMessage()
                                + "; to try several values, give --set a list such as 3,5,7 or a range such as"
                                + " '50..200 step 50'",
                        error)
                : error;
    }

    /** The path may be relative to a part of the scenario, such as its options. */
    private static boolean isRange(List<JacksonException.Reference> path, JsonNode fields) {
        String name = path.isEmpty() ? null : path.getLast().getPropertyName();
        if (name == null || (path.size() > 1 && NODE_SET.matcher(name).matches())) {
            return false;
        }
        return Stream.of(fields, fields.path("options")).anyMatch(root -> {
            JsonNode value = root;
            for (JacksonException.Reference step : path) {
                value = step.getPropertyName() == null
                        ? value.path(step.getIndex())
                        : value.path(step.getPropertyName());
            }
            return value.isString() && RANGE.matcher(value.stringValue(null)).matches();
        });
    }
}
