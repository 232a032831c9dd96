package dev.lockstep.data;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.MapperBuilder;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import dev.lockstep.library.Libraries;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.RecordComponent;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

    private LockstepMapper(Supplier<ObjectMapper> factory) {
        this.factory = factory;
        this.mapper = factory.get();
        this.isYaml = mapper instanceof YAMLMapper;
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
        // before Jackson 2.19, a mapper cannot drop its deserializers
        Instances.JSON.mapper = Instances.JSON.factory.get();
        Instances.SETTINGS.mapper = Instances.SETTINGS.factory.get();
        Instances.YAML.mapper = Instances.YAML.factory.get();
        TypeFactory.defaultInstance().clearCache();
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
        } catch (JsonProcessingException e) {
            throw InputErrors.explain(e, tree);
        }
    }

    /** Converts a tree to a value in which components of an open interface have the given subtype, unless that is null. */
    @Internal
    public <T> T bind(JsonNode tree, Class<T> type, Class<?> open, @Nullable Class<?> subtype) {
        try {
            return mapper.reader().withAttribute(open, subtype).treeToValue(tree, type);
        } catch (JsonProcessingException e) {
            throw InputErrors.explain(e, tree);
        }
    }

    /** Converts a tree to a record, with defaults as in {@link #readOver}. */
    @SuppressWarnings("unchecked")
    public <T extends Record> T bindOver(T defaults, JsonNode tree) {
        try {
            return (T) mapper.readerForUpdating(defaults).readValue(tree);
        } catch (IOException e) {
            throw InputErrors.explain(e, tree);
        }
    }

    /** Converts a value to a tree. */
    public JsonNode toTree(Object value) {
        return mapper.valueToTree(value);
    }

    /** Serializes a value or a tree. */
    public String write(Object value) {
        try {
            return mapper.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize " + value, e);
        }
    }

    /** Serializes a value so that equal sets have the same text. Only the mapper for {@link #settings} sorts them. */
    @Internal
    public String writeWithSortedSets(Object value) {
        try {
            return mapper.writer()
                    .withAttribute(StableOrder.SORTS_ALL_SETS, true)
                    .writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize " + value, e);
        }
    }

    /** Serializes a value or a tree without holding the whole text in memory. The writer is flushed and stays open. */
    @Internal
    public void write(Object value, Writer out) {
        try {
            mapper.writer()
                    .without(StreamWriteFeature.AUTO_CLOSE_TARGET.mappedFeature())
                    .writeValue(out, value);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot serialize a " + value.getClass().getName(), e);
        }
    }

    /** Initialized after the check of Jackson's version. */
    private static final class Instances {

        static final LockstepMapper JSON = new LockstepMapper(
                () -> configure(JsonMapper.builder().disable(JsonWriteFeature.ESCAPE_FORWARD_SLASHES)));
        static final LockstepMapper SETTINGS =
                new LockstepMapper(() -> JSON.factory.get().registerModule(new StableOrder()));

        static final LockstepMapper YAML = new LockstepMapper(() -> configure(YAMLMapper.builder(YAMLFactory.builder()
                        .stringQuotingChecker(new YamlQuotes())
                        .build())
                .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                .disable(YAMLGenerator.Feature.SPLIT_LINES)
                .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)));

        private static <M extends ObjectMapper, B extends MapperBuilder<M, B>> ObjectMapper configure(B builder) {
            return builder.addModule(new ParameterNamesModule())
                    .addModule(new ValueModule())
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    // List items and map values are never null.
                    .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
                    .withCoercionConfig(
                            LogicalType.Textual,
                            coercion -> coercion.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
                    .build();
        }
    }
}
