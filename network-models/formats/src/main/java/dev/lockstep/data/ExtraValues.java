package dev.lockstep.data;

import dev.lockstep.node.ExtraValue;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.module.SimpleModule;

/** Reads and writes an {@link ExtraValue}, whose type follows from how it is written. */
final class ExtraValues {

    private ExtraValues() {}

    static void addTo(SimpleModule module) {
        module.addDeserializer(ExtraValue.class, new Deserializer());
        module.addSerializer(ExtraValue.class, new Serializer());
    }

    private static final class Deserializer extends StdDeserializer<ExtraValue> {
        Deserializer() {
            super(ExtraValue.class);
        }

        @Override
        public ExtraValue deserialize(JsonParser parser, DeserializationContext context) {
            JsonNode tree = context.readTree(parser);
            if (tree.isIntegralNumber() && tree.canConvertToLong()) {
                return new ExtraValue(tree.longValue(0));
            } else if (tree.isNumber()) {
                return new ExtraValue(tree.doubleValue(0));
            } else if (tree.isBoolean()) {
                return new ExtraValue(tree.booleanValue(false));
            } else if (!tree.isString()) {
                throw new FieldException(
                        parser, FieldException.Kind.VALUE, "must be a number, boolean, duration or text");
            }
            try {
                return new ExtraValue(DurationText.parse(tree.stringValue(null)));
            } catch (IllegalArgumentException noDuration) {
                return new ExtraValue(tree.stringValue(null));
            }
        }
    }

    private static final class Serializer extends ValueSerializer<ExtraValue> {

        @Override
        public void serialize(ExtraValue extra, JsonGenerator generator, SerializationContext provider) {
            // as an int if it fits, so that the tree equals one that was parsed
            Object value = extra.fits(int.class) ? (Object) ((Long) extra.value()).intValue() : extra.value();
            provider.writeValue(generator, value);
        }
    }
}
