package dev.lockstep.data;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.deser.std.StdDeserializer;

/**
 * Deserializes a sealed interface of records from an object with a single field named after the record: {@code crash:
 * {...}}.
 */
final class OneOfDeserializer extends StdDeserializer<Object> {

    private final Map<String, Class<?>> records = new LinkedHashMap<>();
    private final @Nullable Class<?> nameless;

    OneOfDeserializer(Class<?> family) {
        super(family);
        ValueModule.recordsOf(family).forEach(one -> records.put(nameOf(one), one));
        this.nameless = namelessOf(family);
    }

    /** Returns the record of a sealed interface that is serialized without its name, or null. */
    private static @Nullable Class<?> namelessOf(Class<?> family) {
        return ValueModule.recordsOf(family).stream()
                .filter(ValueModule::isNameless)
                .findFirst()
                .orElse(null);
    }

    /** Returns the serialized names of the records of a sealed interface. */
    static List<String> names(Class<?> family) {
        return ValueModule.recordsOf(family).stream()
                .map(OneOfDeserializer::nameOf)
                .toList();
    }

    /** Returns the serialized name of a record: its simple class name with a lower-case initial. */
    static String nameOf(Class<?> recordClass) {
        String name = recordClass.getSimpleName();
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    /** Allows caching: this deserializer depends only on its type, and is looked up for every value. */
    @Override
    public boolean isCachable() {
        return true;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        JsonNode tree = context.readTree(parser);
        if (nameless != null && !tree.isObject()) {
            return readNameless(tree, context, nameless);
        }
        List<String> given = tree.properties().stream().map(Map.Entry::getKey).toList();
        List<String> unknown =
                given.stream().filter(field -> !records.containsKey(field)).toList();
        if (given.size() != 1 && (unknown.isEmpty() || unknown.size() != given.size() - 1)) {
            throw new FieldException(parser, FieldException.Kind.VALUE, InputErrors.allowed(handledType()));
        }
        String name = (unknown.isEmpty() ? given : unknown).get(0);
        try {
            Class<?> named = records.get(name);
            if (named != null) {
                return context.readTreeAsValue(tree.get(name), named);
            }
            throw FieldException.ofUnknown(parser, name, names(handledType()));
        } catch (JacksonException e) {
            throw JacksonException.wrapWithPath(e, handledType(), name);
        }
    }

    private Object readNameless(JsonNode tree, DeserializationContext context, Class<?> nameless) {
        try {
            return context.readTreeAsValue(tree, nameless);
        } catch (JacksonException e) {
            String rule = e.getPath().isEmpty() ? InputErrors.ruleOf(e) : null;
            if (rule == null) {
                throw e;
            }
            String others =
                    ", or an object with exactly one of these fields: " + String.join(", ", names(handledType()));
            throw new FieldException(context.getParser(), FieldException.Kind.VALUE, rule + others);
        }
    }
}
