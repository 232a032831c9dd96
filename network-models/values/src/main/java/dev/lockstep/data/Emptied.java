package dev.lockstep.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What is left of a list or an object when all that was in it is commented out, for which YAML has but null. */
final class Emptied {

    private Emptied() {}

    /** An empty list or object, or null if the type is neither. */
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
