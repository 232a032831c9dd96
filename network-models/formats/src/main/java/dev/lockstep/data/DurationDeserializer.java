package dev.lockstep.data;

import java.time.Duration;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.std.StdScalarDeserializer;

/** Deserializes a duration with units, such as {@code 2m30s}. */
final class DurationDeserializer extends StdScalarDeserializer<Duration> {

    DurationDeserializer() {
        super(Duration.class);
    }

    @Override
    public Duration deserialize(JsonParser parser, DeserializationContext context) {
        boolean isNumber =
                parser.currentToken() != null && parser.currentToken().isNumeric();
        if (!isNumber && !parser.hasToken(JsonToken.VALUE_STRING)) {
            throw new FieldException(parser, FieldException.Kind.VALUE, DurationText.ALLOWED);
        }
        try {
            return DurationText.parse(parser.getString());
        } catch (IllegalArgumentException e) {
            throw FieldException.ofText(parser, e);
        }
    }
}
