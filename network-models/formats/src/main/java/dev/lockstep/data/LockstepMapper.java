package dev.lockstep.data;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.lockstep.library.Libraries;
import dev.lockstep.node.Internal;
import java.io.Writer;
import java.lang.reflect.RecordComponent;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.SimpleLookupCache;

/**
 * A strict JSON and YAML mapper for Lockstep's values. The package documentation describes the format.
 *
 * <p>All reading methods throw {@link InvalidInputException} if the input is malformed, or has a duplicate, missing or
 * unknown field, or an invalid value.
 */
public final class LockstepMapper {

    private static final Pattern JSON_START = Pattern.compile("\\s*(/|[\\[{][\\s\\[{]*\")");

    private final Supplier<ObjectMapper> factory;
    private final boolean isYaml;
    private volatile ObjectMapper mapper;

    private LockstepMapper(Supplier<ObjectMapper> factory, boolean isYaml) {
        this.factory = factory;
        this.mapper = factory.get();
        this.isYaml = isYaml;
    }

    /** Returns the name that a record component has in a document. */
    public static String fieldName(RecordComponent component) {
        FieldName name = component.getAnnotation(FieldName.class);
        return name == null ? component.getName() : name.value();
    }

    /** Returns the JSON mapper, which writes each value on a single line. */
    public static LockstepMapper json() {
        Libraries.CORE.require();
        return Instances.JSON;
    }

    /** Returns the JSON mapper for the settings of a user's class, whose sets and maps have the same order in every JVM. */
    @Internal
    public static LockstepMapper settings() {
        Libraries.CORE.require();
        return Instances.SETTINGS;
    }

    /** Returns the YAML mapper. */
    public static LockstepMapper yaml() {
        Libraries.CORE.require();
        return Instances.YAML;
    }

    /** Drops the cached serializers and deserializers, which would keep the classes of a closed plug-in loaded. */
    @Internal
    public static void clearCaches() {
        Stream.of(Instances.JSON, Instances.SETTINGS, Instances.YAML).forEach(one -> one.mapper = one.factory.get());
    }

    /** Parses a value of the given type. */
    public <T> T read(String text, Class<T> type) {
        return bind(readTree(text), type);
    }

    /**
     * Parses a record. Fields that the input omits, including those of nested records, retain their values from
     * {@code defaults}.
     */
    public <T extends Record> T readOver(T defaults, String text) {
        return bindOver(defaults, readTree(text));
    }

    /** Parses the input into an untyped tree. The YAML mapper also accepts JSON, including tabs that YAML forbids. */
    public JsonNode readTree(String text) {
        // a program may pass the result of Files.readString, which keeps a byte-order mark
        String marked = text.startsWith("\ufeff") ? text.substring(1) : text;
        JsonNode tree = isYaml ? readYaml(marked) : JsonText.read(marked);
        if (tree.isMissingNode()) {
            throw new InvalidInputException("the input is empty");
        }
        return tree;
    }

    private static JsonNode readYaml(String text) {
        TextLimits.requireShort(text);
        InvalidInputException noJson = null;
        if (JsonText.isLikely(text)) {
            try {
                return JsonText.read(text);
            } catch (InvalidInputException e) {
                noJson = e;
            }
        }
        try {
            return YamlTree.read(text);
        } catch (InvalidInputException e) {
            // Quoted field names suggest JSON, so prefer the JSON error.
            throw noJson != null && JSON_START.matcher(text).lookingAt() ? noJson : e;
        }
    }

    /** Converts a tree to a value of the given type. */
    public <T> T bind(JsonNode tree, Class<T> type) {
        try {
            return mapper.treeToValue(tree, type);
        } catch (JacksonException e) {
            throw InputErrors.explain(e, tree);
        }
    }

    /** Converts a tree to a value in which components of an open interface have the given subtype, unless that is null. */
    @Internal
    public <T> T bind(JsonNode tree, Class<T> type, Class<?> open, @Nullable Class<?> subtype) {
        try {
            return mapper.reader().withAttribute(open, subtype).treeToValue(tree, type);
        } catch (JacksonException e) {
            throw InputErrors.explain(e, tree);
        }
    }

    /** Converts a tree to a record, with defaults as in {@link #readOver}. */
    @SuppressWarnings("unchecked")
    public <T extends Record> T bindOver(T defaults, JsonNode tree) {
        try {
            return (T) mapper.readerForUpdating(defaults).readValue(tree);
        } catch (JacksonException e) {
            throw InputErrors.explain(e, tree);
        }
    }

    /** Converts a value to a tree. */
    public JsonNode toTree(Object value) {
        try {
            // valueToTree fails on a number of a class that Jackson does not know
            return mapper.convertValue(value, JsonNode.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Serializes a value or a tree. */
    public String write(Object value) {
        try {
            return fromJson(mapper.writeValueAsString(value));
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot serialize " + value, e);
        }
    }

    /** Serializes a value so that equal sets have the same text. Only the mapper for {@link #settings} sorts them. */
    @Internal
    public String writeWithSortedSets(Object value) {
        try {
            return fromJson(mapper.writer()
                    .withAttribute(StableOrder.SORTS_ALL_SETS, true)
                    .writeValueAsString(value));
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot serialize " + value, e);
        }
    }

    private String fromJson(String json) {
        return isYaml ? YamlText.fromJson(json) : json;
    }

    /** Serializes a value or a tree as JSON, without holding the whole text in memory. The writer is flushed and stays open. */
    @Internal
    public void write(Object value, Writer out) {
        if (isYaml) {
            throw new IllegalStateException("only JSON is streamed");
        }
        try {
            mapper.writer().without(StreamWriteFeature.AUTO_CLOSE_TARGET).writeValue(out, value);
        } catch (JacksonException e) {
            throw new IllegalStateException(
                    "cannot serialize a " + value.getClass().getName(), e);
        }
    }

    /** Initialized after the check of Jackson's version. */
    private static final class Instances {

        static final LockstepMapper JSON = new LockstepMapper(Instances::create, false);
        static final LockstepMapper SETTINGS = new LockstepMapper(() -> create(new StableOrder()), false);
        static final LockstepMapper YAML = new LockstepMapper(Instances::create, true);

        private static ObjectMapper create(JacksonModule... more) {
            return JsonMappers.builder()
                    // the default one is shared, and would keep the classes of plug-ins
                    .typeFactory(TypeFactory.createDefaultInstance().withCache(new SimpleLookupCache<>(16, 200)))
                    .addModule(new ValueModule())
                    .addModules(more)
                    .enable(MapperFeature.DETECT_PARAMETER_NAMES)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    // List items and map values are never null.
                    .changeDefaultNullHandling(_ -> JsonSetter.Value.forContentNulls(Nulls.FAIL))
                    .withCoercionConfig(
                            LogicalType.Textual,
                            coercion -> coercion.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
                    .build();
        }
    }
}
