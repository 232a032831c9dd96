package dev.lockstep.data;

import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Supplies the empty value for a list or object whose entries are all commented out, which YAML parses as null. */
final class EmptyValues {

    private EmptyValues() {}

    /** Returns an empty list or object for {@code type}, or null if the type is neither. */
    static @Nullable JsonNode tree(Class<?> type) {
        if (Collection.class.isAssignableFrom(type)) {
            return JsonNodeFactory.instance.arrayNode();
        } else if (Map.class.isAssignableFrom(type)) {
            return JsonNodeFactory.instance.objectNode();
        } else if (!ValueModule.isPlainRecord(type)) {
            return null;
        }
        return type.isAnnotationPresent(Shorthand.class)
                ? tree(RecordType.of(type).components().get(0).getType())
                : JsonNodeFactory.instance.objectNode();
    }
}
