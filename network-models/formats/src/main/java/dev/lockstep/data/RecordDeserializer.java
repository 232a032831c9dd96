package dev.lockstep.data;

import dev.lockstep.node.FileText;
import dev.lockstep.node.RecordClass;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Deserializes a record from an object. An omitted component is taken from the first of these that exists: the value
 * being updated, the result of the record's static {@code defaults()} method, null if the component is nullable, or its
 * {@link Default}. Otherwise it is reported as missing. If the record has a static {@code presets()} method, a string
 * selects the preset of that name. A boolean sets its {@linkplain dev.lockstep.node.Switch switches}.
 */
final class RecordDeserializer extends StdDeserializer<Object> {

    private final RecordType type;

    RecordDeserializer(JavaType type) {
        super(type);
        this.type = RecordType.of(type.getRawClass());
    }

    static List<String> names(Class<?> recordClass) {
        return RecordType.of(recordClass).names();
    }

    /** Allows caching: this deserializer depends only on its type, and is looked up for every value. */
    @Override
    public boolean isCachable() {
        return true;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        return read(context.readTree(parser), context, type.defaults());
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context, Object base) {
        return read(context.readTree(parser), context, base);
    }

    Object read(JsonNode tree, DeserializationContext context, @Nullable Object base) {
        JsonParser parser = context.getParser();
        if (handledType().isAnnotationPresent(Shorthand.class)) {
            return readShorthand(tree, context);
        }
        Object preset = tree.isString() ? type.presets().get(tree.stringValue(null)) : null;
        if (preset != null) {
            return preset;
        }
        if (tree.isString() && handledType().isAnnotationPresent(Abbreviated.class)) {
            // an error must not name the component, which the input does not have
            var _ = context.readTreeAsValue(tree, type.components().get(0).getType());
            return readFields(
                    context.getNodeFactory().objectNode().set(type.names().get(0), tree), context, base);
        }
        if (tree.isBoolean() && !type.switches().isEmpty()) {
            ObjectNode fields = context.getNodeFactory().objectNode();
            type.switches().forEach(name -> fields.set(name, tree));
            return readFields(fields, context, base);
        }
        if (tree.isArray() && handledType() == DurationDistribution.Empirical.class) {
            // It is no Shorthand, because stored scenarios and their hashes have the field's name.
            return readShorthand(tree, context);
        }
        if (!tree.isObject()) {
            throw new FieldException(parser, FieldException.Kind.VALUE, InputErrors.allowed(handledType()));
        }
        List<String> names = type.names();
        for (String field : tree.propertyNames()) {
            if (!names.contains(field)) {
                FieldException unknown = FieldException.ofUnknown(parser, field, names);
                throw JacksonException.wrapWithPath(unknown, handledType(), field);
            }
        }
        return readFields(tree, context, base);
    }

    private Object readFields(JsonNode tree, DeserializationContext context, @Nullable Object base) {
        List<@Nullable Object> values = new ArrayList<>();
        UnsetFields unset = type.unset(base);
        for (RecordComponent component : type.components()) {
            String name = LockstepMapper.fieldName(component);
            JsonNode node = tree.get(name);
            if (node != null && isAutomatic(name, node)) {
                Object defaults = type.defaults();
                values.add(component(component, null, context, defaults == null ? base : defaults));
                unset = unset.withAutomatic(name);
            } else {
                values.add(component(
                        component, node == null ? null : withoutRanges(component, node, context), context, base));
                unset = node == null ? unset : unset.without(name);
            }
        }
        try {
            return type.create(values, unset);
        } catch (InvocationTargetException e) {
            throw invalid(context.getParser(), e);
        }
    }

    private static JsonNode withoutRanges(RecordComponent component, JsonNode value, DeserializationContext context) {
        try {
            return component.getGenericType() instanceof ParameterizedType generic
                    ? IdRange.expand(component.getName(), value, context.constructType(generic))
                    : value;
        } catch (IllegalArgumentException e) {
            throw new FieldException(context.getParser(), FieldException.Kind.FIELD, String.valueOf(e.getMessage()));
        }
    }

    private boolean isAutomatic(String field, JsonNode value) {
        return UnsetFields.AUTO.equalsIgnoreCase(value.stringValue(null))
                && UnsetFields.automaticIn(handledType()).contains(field);
    }

    private Object readShorthand(JsonNode tree, DeserializationContext context) {
        RecordComponent only = type.components().get(0);
        JsonNode given = tree.isNull() ? EmptyValues.tree(only.getType()) : tree;
        if (given == null) {
            throw new FieldException(
                    context.getParser(), FieldException.Kind.VALUE, InputErrors.allowed(only.getType()));
        }
        Object value = context.readTreeAsValue(given, context.constructType(only.getGenericType()));
        try {
            return type.create(Collections.singletonList(value));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException rejection) {
                String message = String.valueOf(rejection.getMessage());
                throw message.startsWith(only.getName() + "[")
                        ? new FieldException(
                                context.getParser(),
                                FieldException.Kind.ELEMENT,
                                message.substring(only.getName().length()))
                        : FieldException.ofText(context.getParser(), rejection);
            }
            throw new IllegalStateException(
                    "the constructor of " + handledType().getName() + " failed", e);
        }
    }

    private @Nullable Object component(
            RecordComponent component, @Nullable JsonNode node, DeserializationContext context, @Nullable Object base) {
        String name = LockstepMapper.fieldName(component);
        Object before = base == null ? null : RecordClass.value(base, component);
        if (node == null && (base != null || RecordType.isNullable(component))) {
            return before;
        }
        Default fallback = component.getAnnotation(Default.class);
        if (node == null && fallback != null) {
            return component(component, RecordType.defaultTree(fallback), context, null);
        }
        if (node == null) {
            throw new FieldException(
                    context.getParser(),
                    FieldException.Kind.FIELD,
                    name + " is missing, " + InputErrors.allowed(component.getType()));
        }
        try {
            if (node.isNull()) {
                return nullFor(component, context, before);
            }
            if (component.isAnnotationPresent(Share.class) && node.isString()) {
                return share(node.stringValue(null), context);
            }
            if (component.isAnnotationPresent(ListAsText.class) && node.isArray()) {
                return context.readTreeAsValue(StringNode.valueOf(node.toString()), component.getType());
            }
            if (component.isAnnotationPresent(FileText.class) && node.isString()) {
                return fileText(name, node.stringValue(null), context);
            }
            JavaType componentType = context.constructType(
                    context.getAttribute(component.getType()) instanceof Class<?> subtype
                            ? subtype
                            : component.getGenericType());
            ValueDeserializer<?> reader = context.findRootValueDeserializer(componentType);
            if (before != null && reader instanceof RecordDeserializer records) {
                return records.read(node, context, before);
            }
            if (before != null && reader instanceof OneOfDeserializer && changesFieldsOf(before, node)) {
                return readChanges(node, context, before);
            }
            return context.readTreeAsValue(
                    component.isAnnotationPresent(Unquoted.class) ? quoted(node) : node, componentType);
        } catch (JacksonException e) {
            throw JacksonException.wrapWithPath(mentioningAuto(e, name, context), handledType(), name);
        }
    }

    /** Returns whether a value such as {@code logNormal: {p90: 1ms}} is of the same kind as before, and has no defaults of its own. */
    private static boolean changesFieldsOf(Object before, JsonNode value) {
        Class<?> kind = before.getClass();
        return kind.isRecord()
                && value.size() == 1
                && value.path(OneOfDeserializer.nameOf(kind)).isObject()
                && RecordType.of(kind).defaults() == null
                && RecordType.of(kind).components().stream()
                        .noneMatch(field -> RecordType.isNullable(field) || field.isAnnotationPresent(Default.class));
    }

    private static Object readChanges(JsonNode value, DeserializationContext context, Object before) {
        String kind = OneOfDeserializer.nameOf(before.getClass());
        try {
            return new RecordDeserializer(context.constructType(before.getClass()))
                    .read(value.get(kind), context, before);
        } catch (JacksonException e) {
            throw JacksonException.wrapWithPath(e, before.getClass(), kind);
        }
    }

    /** Returns a copy of a list or object in which integers and booleans are strings. */
    private static JsonNode quoted(JsonNode container) {
        JsonNode copy = container.deepCopy();
        if (copy instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, quotedItem(list.get(i)));
            }
        } else {
            copy.properties().forEach(field -> field.setValue(quotedItem(field.getValue())));
        }
        return copy;
    }

    private static JsonNode quotedItem(JsonNode item) {
        return item.isIntegralNumber() || item.isBoolean() ? StringNode.valueOf(JsonNodes.text(item)) : item;
    }

    private JacksonException mentioningAuto(JacksonException error, String field, DeserializationContext context) {
        String rule = InputErrors.ruleOf(error);
        return rule != null && UnsetFields.automaticIn(handledType()).contains(field)
                ? new FieldException(context.getParser(), FieldException.Kind.VALUE, rule + ", or " + UnsetFields.AUTO)
                : error;
    }

    /**
     * Interprets an explicit null, which results when everything below a key is commented out, as null, an empty list
     * or the default.
     */
    private static @Nullable Object nullFor(
            RecordComponent component, DeserializationContext context, @Nullable Object before) {
        if (RecordType.isNullable(component)) {
            return null;
        }
        JsonNode empty = EmptyValues.tree(component.getType());
        if (empty != null) {
            JavaType type = context.constructType(component.getGenericType());
            return before != null && context.findRootValueDeserializer(type) instanceof RecordDeserializer records
                    ? records.read(empty, context, before)
                    : context.readTreeAsValue(empty, type);
        }
        if (before != null && (before.equals("") || ValueModule.isOneOf(component.getType()))) {
            return before;
        }
        throw new FieldException(
                context.getParser(), FieldException.Kind.VALUE, InputErrors.allowed(component.getType()));
    }

    private static String fileText(String field, String linesOrPath, DeserializationContext context) {
        try {
            return TextFiles.linesOrFile(field, linesOrPath, field).text();
        } catch (InvalidInputException e) {
            throw FieldException.ofText(context.getParser(), e);
        }
    }

    private static double share(String text, DeserializationContext context) {
        try {
            return ShareText.parse("share", text);
        } catch (IllegalArgumentException e) {
            throw FieldException.ofText(context.getParser(), e);
        }
    }

    private FieldException invalid(JsonParser parser, InvocationTargetException error) {
        if (!(error.getCause() instanceof IllegalArgumentException rejection)) {
            throw new IllegalStateException(
                    "the constructor of " + handledType().getName() + " failed", error);
        }
        String message = DurationText.readable(String.valueOf(rejection.getMessage()));
        boolean namesField = type.names().stream()
                .anyMatch(name -> message.startsWith(name)
                        && message.length() > name.length()
                        && !Character.isJavaIdentifierPart(message.charAt(name.length())));
        return new FieldException(parser, namesField ? FieldException.Kind.FIELD : FieldException.Kind.OTHER, message);
    }
}
