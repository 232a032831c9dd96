package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.POJONode;

/** Helpers for Jackson's trees. */
@Internal
public final class JsonNodes {

    private JsonNodes() {}

    /**
     * Returns a scalar as it is written in a document, or an empty string for a list, an object or a missing node. Unlike
     * {@link JsonNode#asString()}, this accepts any input of a user, and shows a null as {@code null}.
     */
    public static String text(JsonNode node) {
        if (node instanceof POJONode embedded) {
            return String.valueOf(embedded.getPojo());
        }
        return node.isNull() ? "null" : node.asString("");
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
