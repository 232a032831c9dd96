package dev.lockstep.data;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import dev.lockstep.node.RecordClass;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Set;

/**
 * Serializes a record as an object of its non-null components, or as its only component if it is a {@link Shorthand}. A
 * record of a sealed interface is wrapped in an object with a single field named after the record.
 */
final class RecordSerializer extends StdSerializer<Object> {

    private static final long serialVersionUID = 1L;

    private final transient RecordType type;
    private final SerializedString[] names;
    private final boolean isShorthand;
    private final boolean isNamed;

    RecordSerializer(Class<?> type) {
        super(type, false);
        this.type = RecordType.of(type);
        this.names = this.type.names().stream().map(SerializedString::new).toArray(SerializedString[]::new);
        this.isShorthand = type.isAnnotationPresent(Shorthand.class);
        this.isNamed = ValueModule.isNamed(type);
    }

    @Override
    public void serialize(Object value, JsonGenerator generator, SerializerProvider provider) throws IOException {
        if (isNamed) {
            generator.writeStartObject();
            generator.writeFieldName(OneOfDeserializer.nameOf(handledType()));
        }
        if (isShorthand) {
            provider.defaultSerializeValue(
                    RecordClass.value(value, type.components().get(0)), generator);
        } else {
            writeComponents(value, generator, provider);
        }
        if (isNamed) {
            generator.writeEndObject();
        }
    }

    private void writeComponents(Object value, JsonGenerator generator, SerializerProvider provider)
            throws IOException {
        Object defaults = type.defaults();
        Set<String> automatic = type.unset(value).automaticNames();
        generator.writeStartObject();
        for (int index = 0; index < names.length; index++) {
            RecordComponent component = type.components().get(index);
            Object part = RecordClass.value(value, component);
            if (automatic.contains(component.getName())) {
                generator.writeStringField(component.getName(), UnsetFields.AUTO);
            } else if (part != null) {
                generator.writeFieldName(names[index]);
                writeValue(part, generator, provider);
            } else if (defaults != null && RecordClass.value(defaults, component) != null) {
                // If omitted, the field would be read back as its default.
                generator.writeNullField(component.getName());
            }
        }
        generator.writeEndObject();
    }

    /** Writes numbers without looking up their serializers: a result has several for each node. */
    private static void writeValue(Object value, JsonGenerator generator, SerializerProvider provider)
            throws IOException {
        if (value instanceof Double number) {
            generator.writeNumber(number.doubleValue());
        } else if (value instanceof Integer number) {
            generator.writeNumber(number.intValue());
        } else {
            provider.defaultSerializeValue(value, generator);
        }
    }
}
