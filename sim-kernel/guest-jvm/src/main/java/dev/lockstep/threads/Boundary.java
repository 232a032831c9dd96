package dev.lockstep.threads;

import dev.lockstep.node.RecordClass;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.reflection.ReflectiveStatics;
import dev.lockstep.threads.scheduler.Incarnation;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies values between the host and guest class loaders. A user-defined record or enum is loaded by both, and the two
 * classes are unrelated types.
 */
final class Boundary {
    /** The fields of each record class. Fields are read directly because an explicit accessor would run guest code. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            try {
                for (RecordComponent component : RecordClass.of(type).components()) {
                    fields.add(type.getDeclaredField(component.getName()));
                }
            } catch (NoSuchFieldException e) {
                throw new IllegalStateException(e);
            }
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    private final ClassLoader target;
    private final boolean isToGuest;

    private Boundary(ClassLoader target, boolean isToGuest) {
        this.target = target;
        this.isToGuest = isToGuest;
    }

    static Boundary toGuest(ClassLoader guestLoader) {
        return new Boundary(guestLoader, true);
    }

    static Boundary toHost(ClassLoader hostLoader) {
        return new Boundary(hostLoader, false);
    }

    /** Copies a value into the target loader's classes. Must be called on a guest thread. */
    <T> T copy(T value, Class<T> type) {
        return type.cast(Objects.requireNonNull(copy(value)));
    }

    @Nullable
    Object copy(@Nullable Object value) {
        if (value == null
                || value instanceof String
                || value instanceof byte[]
                || (value instanceof Number && value.getClass().getClassLoader() == null)) {
            return value;
        }
        try {
            return copyObject(value);
        } catch (ReflectiveOperationException e) {
            throw fail(new IllegalArgumentException(
                    "cannot copy a " + value.getClass().getName() + " between guest and host",
                    e instanceof InvocationTargetException ? e.getCause() : e));
        }
    }

    /**
     * Fails the node instead of throwing. A library could swallow the exception, and the observers would then miss an
     * event.
     */
    private static Error fail(IllegalArgumentException cause) {
        return Incarnation.current().fail(cause);
    }

    private Object copyObject(Object value) throws ReflectiveOperationException {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        if (value instanceof Class<?> named) {
            return counterpart(named);
        }
        if (type.isArray()) {
            return copyArray(value);
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(this::copy);
        }
        if (value instanceof Collection<?> || value instanceof Map<?, ?>) {
            return copyContainer(value);
        }
        boolean isShared = type.getModule().isNamed()
                || (isToGuest ? GuestLoader.isLockstep(type) : !(type.getClassLoader() instanceof GuestLoader));
        if (type.isRecord()) {
            return copyRecord(value, isShared ? type : counterpart(type));
        }
        if (isShared) {
            return value;
        }
        if (value instanceof Enum<?> constant) {
            return ReflectiveStatics.valueOf(counterpart(type), constant.name());
        }
        throw fail(new IllegalArgumentException("a " + type.getName()
                + " cannot pass between guest and host: use a record of primitives, strings, enums, arrays and lists"));
    }

    private Class<?> counterpart(Class<?> type) throws ClassNotFoundException {
        return type.isPrimitive() ? type : Class.forName(type.getName(), false, target);
    }

    /** Copies a record. A shared record is returned unchanged unless one of its components needs copying. */
    @SuppressWarnings("ReferenceEquality")
    private Object copyRecord(Object value, Class<?> type) throws ReflectiveOperationException {
        List<Field> fields = FIELDS.get(value.getClass());
        @Nullable Object[] components = new Object[fields.size()];
        boolean isSame = type == value.getClass();
        for (int i = 0; i < components.length; i++) {
            Object component = fields.get(i).get(value);
            components[i] = copy(component);
            isSame &= components[i] == component || fields.get(i).getType().isPrimitive();
        }
        return isSame ? value : RecordClass.of(type).create(components);
    }

    private Object copyArray(Object array) throws ClassNotFoundException {
        if (!(array instanceof Object[] elements)) {
            return array;
        }
        @Nullable
        Object[] copies =
                (Object[]) Array.newInstance(counterpart(array.getClass().getComponentType()), elements.length);
        Arrays.setAll(copies, i -> copy(elements[i]));
        return copies;
    }

    /**
     * Copies a collection or map, preserving iteration order so that the result does not depend on the other side's
     * hash codes.
     */
    private Object copyContainer(Object container) {
        if (container instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> copies =
                    map instanceof SortedMap<?, ?> sorted && sorted.comparator() == null
                            ? new TreeMap<>()
                            : new LinkedHashMap<>();
            map.forEach((key, value) -> copies.put(copy(key), copy(value)));
            return copies;
        }
        Collection<@Nullable Object> copies = container instanceof SortedSet<?> sorted && sorted.comparator() == null
                ? new TreeSet<>()
                : container instanceof Set<?> ? new LinkedHashSet<>() : new ArrayList<>();
        ((Collection<?>) container).forEach(element -> copies.add(copy(element)));
        return copies;
    }
}
