package dev.lockstep.data;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;

/** Converts Jackson exceptions into one-line messages with the path, the value and the violated rule. */
final class InputErrors {

    private static final int MAX_VALUE_LENGTH = 60;

    private InputErrors() {}

    static InvalidInputException explain(JacksonException error, JsonNode tree) {
        String path = path(error);
        String value = value(error, tree);
        String rule = ruleOf(error);
        if (rule != null) {
            String hint = rule.equals(allowed(String.class))
                            && node(error, tree).isValueNode()
                            && !node(error, tree).isNull()
                    ? quotingHint(node(error, tree), value)
                    : "";
            return new InvalidInputException(compose(FieldException.Kind.VALUE, path, value, rule + hint), error);
        }
        if (error instanceof FieldException field) {
            return new InvalidInputException(compose(field.kind(), path, value, field.getOriginalMessage()), error);
        }
        String original = error.getCause() instanceof IllegalArgumentException rejection
                ? String.valueOf(rejection.getMessage())
                : error.getOriginalMessage();
        String message = original.lines().findFirst().orElse("");
        return new InvalidInputException(compose(FieldException.Kind.OTHER, path, value, message), error);
    }

    /** A parsed decimal may differ from what was written, such as the version 3.10, so it is not suggested. */
    private static String quotingHint(JsonNode node, String value) {
        return node.isFloatingPointNumber() ? "; put it in quotes" : NumberText.suggest("\"" + value + "\"");
    }

    /** Returns the violated rule, to append to {@code path=value}, or null if the error is not about a value. */
    static @Nullable String ruleOf(JacksonException error) {
        FieldException field = error instanceof FieldException own ? own : null;
        if (error.getCause() instanceof IllegalArgumentException rejection) {
            field = FieldException.ofText(null, rejection);
        }
        if (field != null) {
            return field.kind() == FieldException.Kind.VALUE ? field.getOriginalMessage() : null;
        } else if (error instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
            return allowed(mismatch.getTargetType());
        } else if (error instanceof InputCoercionException coercion) {
            return allowed(coercion.getTargetType()) + " of at most " + largest(coercion.getTargetType());
        }
        return null;
    }

    private static String largest(Class<?> type) {
        return type == int.class || type == Integer.class
                ? String.valueOf(Integer.MAX_VALUE)
                : String.valueOf(Long.MAX_VALUE);
    }

    /** Returns the rule for values of a type, in the form {@code must be ...}. */
    static String allowed(Class<?> type) {
        if (type == int.class || type == long.class || type == Integer.class || type == Long.class) {
            return "must be an integer";
        } else if (type == double.class || type == Double.class) {
            return "must be a number";
        } else if (type == boolean.class || type == Boolean.class) {
            return "must be true or false";
        } else if (type == String.class) {
            return "must be a string";
        } else if (type == Duration.class) {
            return DurationText.ALLOWED;
        } else if (type == BitRate.class) {
            return BitRate.ALLOWED;
        } else if (type == ByteSize.class) {
            return ByteSize.ALLOWED;
        } else if (type.isEnum()) {
            return "must be one of "
                    + Arrays.stream(type.getEnumConstants())
                            .map(constant -> ((Enum<?>) constant).name())
                            .collect(Collectors.joining(", "));
        } else if (Collection.class.isAssignableFrom(type) || type.isArray()) {
            return "must be a list";
        } else if (Map.class.isAssignableFrom(type)) {
            return "must be an object of keys and values";
        } else if (ValueModule.isOneOf(type)) {
            return "must be an object with exactly one of these fields: "
                    + String.join(", ", OneOfDeserializer.names(type));
        } else if (ValueModule.isPlainRecord(type)) {
            String presets = RecordType.of(type).presets().keySet().stream()
                    .map(String::valueOf)
                    .collect(Collectors.joining(", "));
            return "must be an object with any of these fields: " + String.join(", ", RecordDeserializer.names(type))
                    + (presets.isEmpty() ? "" : "; or one of: " + presets)
                    + (RecordType.of(type).switches().isEmpty() ? "" : "; or true or false")
                    + (type.isAnnotationPresent(Abbreviated.class)
                            ? allowed(RecordType.of(type).components().get(0).getType())
                                    .replace("must be", "; or")
                            : "");
        }
        return JsonNode.class.isAssignableFrom(type) ? "must be an object" : "must be a " + type.getSimpleName();
    }

    private static String compose(FieldException.Kind kind, String path, String value, String message) {
        return switch (kind) {
            case VALUE -> (path.isEmpty() ? "value" : path) + "=" + value + " " + message;
            case FIELD -> (path.isEmpty() ? "" : path + ".") + message;
            case ELEMENT -> path + message;
            // A record's own message may already start with its path.
            case OTHER -> (path.isEmpty() || message.startsWith(path + ".") ? "" : path + ": ") + message;
        };
    }

    static String path(JacksonException error) {
        StringBuilder path = new StringBuilder();
        for (JacksonException.Reference step : error.getPath()) {
            if (step.getPropertyName() == null) {
                path.append('[').append(step.getIndex()).append(']');
            } else {
                path.append(path.length() == 0 ? "" : ".").append(step.getPropertyName());
            }
        }
        return path.toString();
    }

    private static JsonNode node(JacksonException error, JsonNode tree) {
        JsonNode node = tree;
        for (JacksonException.Reference step : error.getPath()) {
            node = step.getPropertyName() == null ? node.path(step.getIndex()) : node.path(step.getPropertyName());
        }
        return node;
    }

    private static String value(JacksonException error, JsonNode tree) {
        JsonNode node = node(error, tree);
        String text = node.isString() ? node.stringValue(null) : node.toString();
        return text.length() <= MAX_VALUE_LENGTH ? text : text.substring(0, MAX_VALUE_LENGTH) + "...";
    }
}
