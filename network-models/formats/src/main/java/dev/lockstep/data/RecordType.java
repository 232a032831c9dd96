package dev.lockstep.data;

import dev.lockstep.node.AutomaticFields;
import dev.lockstep.node.RecordClass;
import dev.lockstep.node.Switch;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.StringNode;

/** A record class as a part of a document: its fields, defaults and presets. */
final class RecordType {

    private static final ObjectMapper PLAIN =
            JsonMapper.builderWithJackson2Defaults().build();

    private static final ClassValue<RecordType> TYPES = new ClassValue<>() {
        @Override
        protected RecordType computeValue(Class<?> type) {
            return new RecordType(type);
        }
    };

    private final Class<?> type;
    private final List<RecordComponent> components;
    private final @Nullable RecordComponent unset;
    private final List<String> names;
    private final RecordClass recordClass;
    private final @Nullable Method defaults;
    private final @Nullable Method presets;

    private RecordType(Class<?> type) {
        this.type = type;
        this.recordClass = RecordClass.of(type);
        List<RecordComponent> all = recordClass.components();
        boolean tracksFields = !all.isEmpty() && UnsetFields.isTracker(all.getLast());
        this.components = tracksFields ? all.subList(0, all.size() - 1) : all;
        this.unset = tracksFields ? all.get(components.size()) : null;
        this.names = components.stream().map(LockstepMapper::fieldName).toList();
        this.defaults = staticMethod(type, "defaults", type);
        this.presets = staticMethod(type, "presets", SortedMap.class);
    }

    static RecordType of(Class<?> type) {
        return TYPES.get(type);
    }

    static boolean isNullable(RecordComponent component) {
        return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /** Parses the value of a {@link Default} into a tree. */
    static JsonNode defaultTree(Default fallback) {
        try {
            return PLAIN.readTree(fallback.value());
        } catch (JacksonException e) {
            return StringNode.valueOf(fallback.value());
        }
    }

    /** Returns the serialized components, which exclude {@link UnsetFields}. */
    List<RecordComponent> components() {
        return components;
    }

    List<String> names() {
        return names;
    }

    /** Returns the fields that {@code true} or {@code false} sets, if it stands for the whole record. */
    List<String> switches() {
        return components.stream()
                .filter(component -> component.getType() == boolean.class
                        && (component.getName().equals("enabled") || component.isAnnotationPresent(Switch.class)))
                .map(LockstepMapper::fieldName)
                .toList();
    }

    /** Returns the result of the record's static {@code defaults()} method, or null if it has none. */
    @Nullable
    Object defaults() {
        return defaults == null ? null : invoke(defaults);
    }

    /** Returns the named values from the record's static {@code presets()} method, or an empty map if it has none. */
    SortedMap<?, ?> presets() {
        return presets == null ? Collections.emptySortedMap() : (SortedMap<?, ?>) invoke(presets);
    }

    /** Returns the unset fields of a record, which are empty if it is null or does not track them. */
    UnsetFields unset(@Nullable Object owner) {
        if (unset == null || owner == null) {
            return UnsetFields.NONE;
        }
        Object tracker = Objects.requireNonNull(RecordClass.value(owner, unset));
        return tracker instanceof AutomaticFields automatic
                ? UnsetFields.automatic(automatic.names().toArray(String[]::new))
                : (UnsetFields) tracker;
    }

    Object create(List<@Nullable Object> values) throws InvocationTargetException {
        return create(values, UnsetFields.NONE);
    }

    Object create(List<@Nullable Object> values, UnsetFields unsetFields) throws InvocationTargetException {
        @Nullable
        Object[] arguments =
                Arrays.copyOf(values.toArray(), recordClass.components().size());
        if (unset != null) {
            arguments[values.size()] = unset.getType() == AutomaticFields.class
                    ? new AutomaticFields(List.copyOf(unsetFields.automaticNames()))
                    : unsetFields;
        }
        return recordClass.create(arguments);
    }

    private Object invoke(Method method) {
        try {
            return method.invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot access the " + method.getName() + " of " + type.getName(), e);
        }
    }

    private static @Nullable Method staticMethod(Class<?> type, String name, Class<?> returned) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(name)
                        && method.getParameterCount() == 0
                        && Modifier.isStatic(method.getModifiers())
                        && method.getReturnType() == returned
                        && method.trySetAccessible())
                .findFirst()
                .orElse(null);
    }
}
