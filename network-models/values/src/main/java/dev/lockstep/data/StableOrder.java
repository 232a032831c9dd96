package dev.lockstep.data;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.Converter;
import dev.lockstep.node.RecordClass;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import org.jspecify.annotations.Nullable;

/**
 * Gives the sets and maps in a user's settings the same order in every JVM, at any depth. The order of {@code Set.of}, or of a hash
 * table of enums, differs between JVMs, so they are written sorted and read in that order. An order that is already stable is
 * preserved, because stored runs depend on it.
 */
final class StableOrder extends SimpleModule {

    private static final long serialVersionUID = 1L;

    /** The attribute of a writer that sorts every set. */
    static final String SORTS_ALL_SETS = "sortsAllSets";

    StableOrder() {
        super("stable-order");
        addSerializer(Set.class, new SetSerializer());
        addSerializer(Map.class, new MapSerializer());
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addDeserializers(new SetDeserializers());
    }

    /** Unlike the class of a set, its spliterator shows what an unmodifiable view wraps. */
    private static boolean hasStableOrder(Set<?> set) {
        Spliterator<?> elements = set.spliterator();
        return elements.hasCharacteristics(Spliterator.ORDERED)
                || (elements.getClass().getEnclosingClass() == HashMap.class && hasStableHash(set));
    }

    private static boolean hasStableHash(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream().allMatch(StableOrder::hasStableHash);
        } else if (value instanceof Map<?, ?> map) {
            return hasStableHash(map.keySet()) && hasStableHash(map.values());
        } else if (value instanceof Record) {
            return RecordType.of(value.getClass()).components().stream()
                    .allMatch(component -> hasStableHash(RecordClass.value(value, component)));
        }
        return value == null
                || value instanceof Number
                || value instanceof String
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof Duration;
    }

    @SuppressWarnings("unchecked")
    private static List<Object> sorted(Set<?> set) {
        List<Object> elements = new ArrayList<>(set);
        boolean isComparable = elements.stream()
                .allMatch(element -> element instanceof Comparable<?> && kindOf(element) == kindOf(elements.get(0)));
        elements.sort(
                isComparable
                        ? (one, other) -> ((Comparable<Object>) one).compareTo(other)
                        : Comparator.comparing(LockstepMapper.settings()::writeWithSortedSets));
        return elements;
    }

    private static Class<?> kindOf(Object value) {
        return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    }

    private static final class SetSerializer extends JsonSerializer<Object> {

        @Override
        public void serialize(Object value, JsonGenerator generator, SerializerProvider provider) throws IOException {
            Set<?> set = (Set<?>) value;
            boolean keepsOrder = provider.getAttribute(SORTS_ALL_SETS) == null && hasStableOrder(set);
            provider.defaultSerializeValue(keepsOrder ? new ArrayList<>(set) : sorted(set), generator);
        }
    }

    private static final class MapSerializer extends JsonSerializer<Object> {

        @Override
        public void serialize(Object value, JsonGenerator generator, SerializerProvider provider) throws IOException {
            Map<?, ?> map = (Map<?, ?>) value;
            generator.writeStartObject();
            for (Object key : hasStableOrder(map.keySet()) ? map.keySet() : sorted(map.keySet())) {
                provider.findKeySerializer(key.getClass(), null).serialize(key, generator, provider);
                provider.defaultSerializeValue(map.get(key), generator);
            }
            generator.writeEndObject();
        }
    }

    private static final class SetDeserializers extends Deserializers.Base {

        @Override
        public @Nullable JsonDeserializer<?> findCollectionDeserializer(
                CollectionType type,
                DeserializationConfig config,
                BeanDescription description,
                TypeDeserializer elementTypes,
                JsonDeserializer<?> elements) {
            return type.hasRawClass(Set.class) || type.hasRawClass(HashSet.class)
                    ? new StdDelegatingDeserializer<>(new ListToSet(type))
                    : null;
        }
    }

    private record ListToSet(CollectionType type) implements Converter<List<Object>, Set<Object>> {

        /**
         * Fills a set of the default capacity, as Jackson's own deserializer does. A presized hash table could iterate in
         * another order.
         */
        @Override
        public Set<Object> convert(List<Object> elements) {
            Set<Object> set = hasStableHash(elements) ? new HashSet<>() : new LinkedHashSet<>();
            set.addAll(elements);
            return set;
        }

        @Override
        public JavaType getInputType(TypeFactory types) {
            return types.constructCollectionType(List.class, type.getContentType());
        }

        @Override
        public JavaType getOutputType(TypeFactory types) {
            return type;
        }
    }
}
