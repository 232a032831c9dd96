package dev.lockstep.data;

import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/**
 * Resolves plain scalars according to the YAML 1.2 core schema, in which {@code no} is a string and {@code ~} is null.
 * Numbers that are invalid in JSON, such as {@code 010} or {@code 0x10}, remain strings. {@link NumberText} parses them
 * where a number is expected, so they are still usable as names.
 */
final class YamlScalars {

    private static final Pattern NUMBER =
            Pattern.compile("-?(?:0|[1-9]\\d{0,999})((?:\\.\\d{1,999})?(?:[eE][-+]?\\d{1,4})?)");
    private static final int DIGITS_OF_LONG = 18;

    private YamlScalars() {}

    static JsonNode plain(String text) {
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> NullNode.getInstance();
            case "true", "True", "TRUE" -> BooleanNode.TRUE;
            case "false", "False", "FALSE" -> BooleanNode.FALSE;
            default -> {
                Matcher number = NUMBER.matcher(text);
                yield number.matches() ? number(text, number.group(1).isEmpty()) : StringNode.valueOf(text);
            }
        };
    }

    private static JsonNode number(String text, boolean isInteger) {
        if (!isInteger) {
            double value = Double.parseDouble(text);
            return Double.isInfinite(value) ? StringNode.valueOf(text) : DoubleNode.valueOf(value);
        }
        if (text.length() > DIGITS_OF_LONG) {
            BigInteger value = new BigInteger(text);
            return value.bitLength() < Long.SIZE
                    ? JsonNodeFactory.instance.numberNode(value.longValue())
                    : JsonNodeFactory.instance.numberNode(value);
        }
        long value = Long.parseLong(text);
        return (int) value == value
                ? JsonNodeFactory.instance.numberNode((int) value)
                : JsonNodeFactory.instance.numberNode(value);
    }
}
