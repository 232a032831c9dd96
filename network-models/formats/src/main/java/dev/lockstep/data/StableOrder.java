package dev.lockstep.data;

import dev.lockstep.node.RecordClass;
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
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.StdConverter;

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

    private static final class SetSerializer extends ValueSerializer<Object> {

        @Override
        public void serialize(Object value, JsonGenerator generator, SerializationContext provider) {
            Set<?> set = (Set<?>) value;
            boolean keepsOrder = provider.getAttribute(SORTS_ALL_SETS) == null && hasStableOrder(set);
            provider.writeValue(generator, keepsOrder ? new ArrayList<>(set) : sorted(set));
        }
    }

    private static final class MapSerializer extends ValueSerializer<Object> {

        @Override
        public void serialize(Object value, JsonGenerator generator, SerializationContext provider) {
            Map<?, ?> map = (Map<?, ?>) value;
            generator.writeStartObject();
            for (Object key : hasStableOrder(map.keySet()) ? map.keySet() : sorted(map.keySet())) {
                provider.findKeySerializer(key.getClass(), null).serialize(key, generator, provider);
                provider.writeValue(generator, map.get(key));
            }
            generator.writeEndObject();
        }
    }

    private static final class SetDeserializers extends Deserializers.Base {

        @Override
        public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
            return type == Set.class || type == HashSet.class;
        }

        @Override
        public @Nullable ValueDeserializer<?> findCollectionDeserializer(
                CollectionType type,
                DeserializationConfig config,
                BeanDescription.Supplier description,
                TypeDeserializer elementTypes,
                ValueDeserializer<?> elements) {
            return hasDeserializerFor(config, type.getRawClass())
                    ? new StdConvertingDeserializer<>(new ListToSet(type))
                    : null;
        }
    }

    private static final class ListToSet extends StdConverter<List<Object>, Set<Object>> {

        private final CollectionType type;

        ListToSet(CollectionType type) {
            this.type = type;
        }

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
