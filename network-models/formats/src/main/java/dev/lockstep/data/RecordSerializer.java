package dev.lockstep.data;

import dev.lockstep.node.RecordClass;
import java.lang.reflect.RecordComponent;
import java.util.Set;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ser.std.StdSerializer;

/**
 * Serializes a record as an object of its non-null components, or as its only component if it is a {@link Shorthand}. A
 * record of a sealed interface is wrapped in an object with a single field named after the record.
 */
final class RecordSerializer extends StdSerializer<Object> {

    private final RecordType type;
    private final SerializedString[] names;
    private final boolean isShorthand;
    private final boolean isNamed;

    RecordSerializer(Class<?> type) {
        super(type);
        this.type = RecordType.of(type);
        this.names = this.type.names().stream().map(SerializedString::new).toArray(SerializedString[]::new);
        this.isShorthand = type.isAnnotationPresent(Shorthand.class);
        this.isNamed = ValueModule.isNamed(type);
    }

    @Override
    public void serialize(Object value, JsonGenerator generator, SerializationContext provider) {
        if (isNamed) {
            generator.writeStartObject();
            generator.writeName(OneOfDeserializer.nameOf(handledType()));
        }
        if (isShorthand) {
            provider.writeValue(
                    generator, RecordClass.value(value, type.components().get(0)));
        } else {
            writeComponents(value, generator, provider);
        }
        if (isNamed) {
            generator.writeEndObject();
        }
    }

    private void writeComponents(Object value, JsonGenerator generator, SerializationContext provider) {
        Object defaults = type.defaults();
        Set<String> automatic = type.unset(value).automaticNames();
        generator.writeStartObject();
        for (int index = 0; index < names.length; index++) {
            RecordComponent component = type.components().get(index);
            Object part = RecordClass.value(value, component);
            if (automatic.contains(component.getName())) {
                generator.writeStringProperty(component.getName(), UnsetFields.AUTO);
            } else if (part != null) {
                generator.writeName(names[index]);
                writeValue(part, generator, provider);
            } else if (defaults != null && RecordClass.value(defaults, component) != null) {
                // If omitted, the field would be read back as its default.
                generator.writeNullProperty(component.getName());
            }
        }
        generator.writeEndObject();
    }

    /** Writes numbers without looking up their serializers: a result has several for each node. */
    private static void writeValue(Object value, JsonGenerator generator, SerializationContext provider) {
        if (value instanceof Double number) {
            generator.writeNumber(number.doubleValue());
        } else if (value instanceof Integer number) {
            generator.writeNumber(number.intValue());
        } else {
            provider.writeValue(generator, value);
        }
    }
}
