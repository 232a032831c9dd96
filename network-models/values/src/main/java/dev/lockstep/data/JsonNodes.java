package dev.lockstep.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.node.Internal;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Methods that {@link JsonNode} lacks in the oldest supported Jackson. */
@Internal
public final class JsonNodes {

    private JsonNodes() {}

    /** Returns the items of an array or the values of an object. Other nodes have none. */
    public static Stream<JsonNode> values(JsonNode node) {
        return StreamSupport.stream(node.spliterator(), false);
    }

    /** Visits the fields of an object in order. Other nodes have none. */
    public static void forEachField(JsonNode node, BiConsumer<String, JsonNode> action) {
        node.properties().forEach(field -> action.accept(field.getKey(), field.getValue()));
    }
}
