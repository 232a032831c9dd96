package dev.lockstep.data;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Serializes as the object of a value with more fields at its end, except those that it has already. Unlike adding the fields
 * to a tree, this does not copy the value, which for a large cluster has millions of numbers.
 */
@Internal
public final class ExtendedObject extends JsonSerializable.Base {
    private final Object value;
    private final Map<String, Object> fields;

    public ExtendedObject(Object value, String field, Object added) {
        this(value, Map.of(field, added));
    }

    public ExtendedObject(Object value, Map<String, Object> fields) {
        this.value = value;
        this.fields = new LinkedHashMap<>(fields);
    }

    @Override
    public void serialize(JsonGenerator generator, SerializerProvider provider) throws IOException {
        int depth = generator.getOutputContext().getNestingDepth() + 1;
        Map<String, Object> missing = new LinkedHashMap<>(fields);
        provider.defaultSerializeValue(value, new JsonGeneratorDelegate(generator, false) {
            @Override
            public void writeFieldName(String name) throws IOException {
                if (generator.getOutputContext().getNestingDepth() == depth) {
                    missing.remove(name);
                }
                generator.writeFieldName(name);
            }

            @Override
            public void writeFieldName(SerializableString name) throws IOException {
                writeFieldName(name.getValue());
            }

            @Override
            public void writeEndObject() throws IOException {
                if (generator.getOutputContext().getNestingDepth() == depth) {
                    for (Map.Entry<String, Object> field : missing.entrySet()) {
                        provider.defaultSerializeField(field.getKey(), field.getValue(), generator);
                    }
                }
                generator.writeEndObject();
            }
        });
    }

    @Override
    public void serializeWithType(JsonGenerator generator, SerializerProvider provider, TypeSerializer types)
            throws IOException {
        serialize(generator, provider);
    }
}
