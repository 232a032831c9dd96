package dev.lockstep.stored;

import dev.lockstep.node.RecordClass;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the fields of all records that are reachable from some types, and reports those that no value has used. */
final class FieldCensus {

    private final Set<Class<?>> types = new LinkedHashSet<>();
    private final Set<Class<?>> seen = new HashSet<>();
    private final Set<String> omitted = new HashSet<>();
    private final Map<String, Set<Object>> values = new HashMap<>();

    FieldCensus(Collection<Class<?>> roots) {
        roots.forEach(this::require);
    }

    private void require(Type type) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::require);
        } else if (type instanceof Class<?> plain && types.add(plain)) {
            if (plain.isSealed()) {
                Arrays.stream(plain.getPermittedSubclasses()).forEach(this::require);
            }
            components(plain).forEach(component -> require(component.getGenericType()));
        }
    }

    void add(Object value) {
        seen.add(value.getClass());
        if (value instanceof Collection<?> items) {
            items.forEach(this::add);
        } else if (value instanceof Map<?, ?> map) {
            add(map.values());
        }
        for (RecordComponent component : components(value.getClass())) {
            Object field = RecordClass.value(value, component);
            if (field != null && !List.of("", List.of(), Set.of(), Map.of()).contains(field)) {
                values.computeIfAbsent(name(component), key -> new HashSet<>()).add(field);
                add(field);
            } else {
                omitted.add(name(component));
            }
        }
    }

    /** Returns the records that never occurred, and the fields that were always absent or empty. */
    List<String> unused() {
        return Stream.concat(
                        types.stream()
                                .filter(type -> type.isRecord() && !seen.contains(type))
                                .map(Class::getSimpleName),
                        fields().map(FieldCensus::name).filter(name -> !values.containsKey(name)))
                .map(FieldCensus::shortened)
                .toList();
    }

    /** Returns the numbers, booleans, enums and durations that had only one value, which may be their default. */
    List<String> constant() {
        return fields().filter(field ->
                        field.getType().isPrimitive() || field.getType().isEnum() || field.getType() == Duration.class)
                .map(FieldCensus::name)
                .filter(name -> values.getOrDefault(name, Set.of()).size() == 1 && !omitted.contains(name))
                .map(FieldCensus::shortened)
                .toList();
    }

    /** Returns the other constants of each enum that has a constant of this name. */
    List<String> alternativesTo(String constant) {
        return types.stream()
                .filter(Class::isEnum)
                .map(type -> Arrays.stream(type.getEnumConstants())
                        .map(value -> ((Enum<?>) value).name())
                        .toList())
                .filter(names -> names.contains(constant))
                .flatMap(List::stream)
                .filter(name -> !name.equals(constant))
                .toList();
    }

    private Stream<RecordComponent> fields() {
        return types.stream().filter(seen::contains).flatMap(type -> components(type).stream());
    }

    private static List<RecordComponent> components(Class<?> type) {
        return type.isRecord() ? RecordClass.of(type).components() : List.of();
    }

    private static String name(RecordComponent component) {
        return component.getDeclaringRecord().getCanonicalName() + "." + component.getName();
    }

    private static String shortened(String name) {
        return name.replaceFirst("^[a-z.]+", "");
    }
}
