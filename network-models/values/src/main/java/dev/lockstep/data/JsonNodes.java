package dev.lockstep.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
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

    /** Reads a JSON resource of a class. */
    public static JsonNode ofResource(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return LockstepMapper.json().readTree(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
