package dev.lockstep.data;

import java.math.BigDecimal;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Deserializes numbers, booleans and enums according to the target type, whether or not they are quoted. Templating
 * tools often quote every value, and editors rewrite {@code 10000000} as {@code 1.0E7}.
 */
final class ScalarDeserializers {

    private ScalarDeserializers() {}

    static void addTo(SimpleModule module) {
        module.addDeserializer(double.class, new Doubles(double.class));
        module.addDeserializer(Double.class, new Doubles(Double.class));
        module.addDeserializer(int.class, new Ints(int.class));
        module.addDeserializer(Integer.class, new Ints(Integer.class));
        module.addDeserializer(long.class, new Longs(long.class));
        module.addDeserializer(Long.class, new Longs(Long.class));
        module.addDeserializer(boolean.class, new Booleans(boolean.class));
        module.addDeserializer(Boolean.class, new Booleans(Boolean.class));
    }

    /** The base class, which provides uniform error messages. */
    private abstract static class Scalar<T> extends StdScalarDeserializer<T> {

        Scalar(Class<?> type) {
            super(type);
        }

        /** Allows caching: this deserializer depends only on its type, and is looked up for every value. */
        @Override
        public boolean isCachable() {
            return true;
        }

        /** Returns the current token as a number, or null if it is not one. */
        static @Nullable BigDecimal number(JsonParser parser) {
            JsonToken token = parser.currentToken();
            if (token == JsonToken.VALUE_STRING) {
                return NumberText.read(parser.getString());
            }
            return token != null && token.isNumeric() ? parser.getDecimalValue() : null;
        }

        FieldException invalid(JsonParser parser) {
            String hint = parser.hasToken(JsonToken.VALUE_STRING) ? NumberText.hint(parser.getString()) : "";
            return new FieldException(parser, FieldException.Kind.VALUE, InputErrors.allowed(handledType()) + hint);
        }

        @Override
        public @Nullable T getNullValue(DeserializationContext context) {
            throw new FieldException(
                    context.getParser(), FieldException.Kind.VALUE, InputErrors.allowed(handledType()));
        }
    }

    private static final class Doubles extends Scalar<Double> {

        Doubles(Class<?> type) {
            super(type);
        }

        @Override
        public Double deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) || parser.hasToken(JsonToken.VALUE_NUMBER_INT)) {
                return parser.getDoubleValue();
            }
            if (parser.hasToken(JsonToken.VALUE_STRING) && ShareText.isPercentage(parser.getString())) {
                throw percentage(parser);
            }
            BigDecimal number = number(parser);
            if (number == null || Double.isInfinite(number.doubleValue())) {
                throw invalid(parser);
            }
            return number.doubleValue();
        }

        /** Rejects a percentage in a field that is not a fraction, and suggests both possible readings. */
        private FieldException percentage(JsonParser parser) {
            String percentage = NumberText.strip(parser.getString());
            BigDecimal percent = NumberText.read(percentage.substring(0, percentage.length() - 1));
            return percent == null
                    ? invalid(parser)
                    : new FieldException(
                            parser,
                            FieldException.Kind.VALUE,
                            InputErrors.allowed(handledType()) + " without %"
                                    + NumberText.suggest(
                                            percent.movePointLeft(2).toPlainString(), percent.toPlainString()));
        }
    }

    private static final class Ints extends Scalar<Integer> {

        Ints(Class<?> type) {
            super(type);
        }

        @Override
        public Integer deserialize(JsonParser parser, DeserializationContext context) {
            return Math.toIntExact(readInteger(parser, this, Integer.MAX_VALUE));
        }
    }

    private static final class Longs extends Scalar<Long> {

        Longs(Class<?> type) {
            super(type);
        }

        @Override
        public Long deserialize(JsonParser parser, DeserializationContext context) {
            return readInteger(parser, this, Long.MAX_VALUE);
        }
    }

    private static long readInteger(JsonParser parser, Scalar<?> reader, long max) {
        if (parser.hasToken(JsonToken.VALUE_NUMBER_INT) && parser.getNumberType() == JsonParser.NumberType.INT) {
            return parser.getIntValue();
        }
        BigDecimal number = Scalar.number(parser);
        if (number == null
                || number.precision() - number.scale() > 100
                || number.stripTrailingZeros().scale() > 0) {
            throw reader.invalid(parser);
        }
        BigDecimal limit = BigDecimal.valueOf(max);
        if (number.compareTo(limit) > 0 || number.compareTo(limit.negate().subtract(BigDecimal.ONE)) < 0) {
            throw new FieldException(
                    parser,
                    FieldException.Kind.VALUE,
                    InputErrors.allowed(reader.handledType()) + " of at most " + max);
        }
        return number.longValueExact();
    }

    private static final class Booleans extends Scalar<Boolean> {

        Booleans(Class<?> type) {
            super(type);
        }

        @Override
        public Boolean deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.currentToken() != null && parser.currentToken().isBoolean()) {
                return parser.getBooleanValue();
            }
            String text = parser.hasToken(JsonToken.VALUE_STRING) ? NumberText.strip(parser.getString()) : "";
            // YAML 1.1 treats yes and on as booleans, and they are unambiguous here.
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "true", "yes", "on" -> true;
                case "false", "no", "off" -> false;
                default -> throw invalid(parser);
            };
        }
    }

    /** Deserializes an enum constant by name or alias, ignoring case, dashes, spaces and underscores. */
    static final class Enums extends Scalar<Enum<?>> {

        Enums(Class<?> type) {
            super(type);
        }

        @Override
        public Enum<?> deserialize(JsonParser parser, DeserializationContext context) {
            String text = parser.hasToken(JsonToken.VALUE_STRING) ? parser.getString() : "";
            for (Object constant : handledType().getEnumConstants()) {
                if (Suggestions.isSameName(((Enum<?>) constant).name(), text)) {
                    return (Enum<?>) constant;
                }
            }
            for (Object constant : handledType().getEnumConstants()) {
                if (EnumAliases.of((Enum<?>) constant).stream()
                        .anyMatch(alias -> Suggestions.isSameName(alias, text))) {
                    return (Enum<?>) constant;
                }
            }
            throw invalid(parser);
        }
    }
}
