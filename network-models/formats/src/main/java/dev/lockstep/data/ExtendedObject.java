package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;

/**
 * Serializes as the object of a value with more fields at its end, except those that it has already. Unlike adding the fields
 * to a tree, this does not copy the value, which for a large cluster has millions of numbers.
 */
@Internal
public final class ExtendedObject extends JacksonSerializable.Base {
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
    public void serialize(JsonGenerator generator, SerializationContext provider) {
        TokenStreamContext outside = generator.streamWriteContext();
        Map<String, Object> missing = new LinkedHashMap<>(fields);
        provider.writeValue(
                new JsonGeneratorDelegate(generator, false) {
                    @Override
                    public JsonGenerator writeName(String name) {
                        if (outside.equals(generator.streamWriteContext().getParent())) {
                            missing.remove(name);
                        }
                        generator.writeName(name);
                        return this;
                    }

                    @Override
                    public JsonGenerator writeName(SerializableString name) {
                        return writeName(name.getValue());
                    }

                    @Override
                    public JsonGenerator writeEndObject() {
                        if (outside.equals(generator.streamWriteContext().getParent())) {
                            for (Map.Entry<String, Object> field : missing.entrySet()) {
                                provider.defaultSerializeProperty(field.getKey(), field.getValue(), generator);
                            }
                        }
                        generator.writeEndObject();
                        return this;
                    }
                },
                value);
    }

    @Override
    public void serializeWithType(JsonGenerator generator, SerializationContext provider, TypeSerializer types) {
        serialize(generator, provider);
    }
}
