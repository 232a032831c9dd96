package dev.lockstep.data;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Serializes as the object of a record with more fields at its end. Unlike adding the field to a tree, this does not
 * copy the record, which for a large cluster has millions of values.
 */
@Internal
public final class ExtendedObject extends JsonSerializable.Base {

    private final Record record;
    private final Map<String, Object> fields;

    /** The record must serialize as an object that has no such field. */
    public ExtendedObject(Record record, String field, Object value) {
        this(record, Map.of(field, value));
    }

    /** The record must serialize as an object that has none of these fields. */
    public ExtendedObject(Record record, Map<String, Object> fields) {
        this.record = record;
        this.fields = new LinkedHashMap<>(fields);
    }

    @Override
    public void serialize(JsonGenerator generator, SerializerProvider provider) throws IOException {
        int depth = generator.getOutputContext().getNestingDepth() + 1;
        provider.defaultSerializeValue(record, new JsonGeneratorDelegate(generator, false) {
            @Override
            public void writeEndObject() throws IOException {
                if (generator.getOutputContext().getNestingDepth() == depth) {
                    for (Map.Entry<String, Object> field : fields.entrySet()) {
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
