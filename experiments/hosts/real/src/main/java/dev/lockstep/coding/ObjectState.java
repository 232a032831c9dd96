package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.google.common.collect.ImmutableList;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Reads and compares the fields of users' objects. The {@code equals} of a collection considers only its elements. */
final class ObjectState {

    private static final ClassValue<ImmutableList<Field>> OWN_FIELDS = new ClassValue<>() {
        @Override
        protected ImmutableList<Field> computeValue(Class<?> type) {
            ImmutableList.Builder<Field> fields = ImmutableList.builder();
            for (Class<?> own = type; !LibraryTypes.isForeign(own); own = own.getSuperclass()) {
                for (Field field : own.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        fields.add(field);
                    }
                }
            }
            return fields.build();
        }
    };

    private record Pair(@Nullable Object one, @Nullable Object other) {}

    private ObjectState() {}

    /** Returns the instance fields of a class and its superclasses, except those of libraries. */
    static List<Field> ownFields(Class<?> type) {
        return OWN_FIELDS.get(type);
    }

    /**
     * Returns whether two objects have the same classes, elements, settings and fields that are not transient, at any depth.
     *
     * @param areAlike compares the objects of libraries that are not equal, because many, such as locks, never are
     */
    @SuppressWarnings("ReferenceEquality")
    static boolean areSame(Object first, Object second, BiPredicate<Object, Object> areAlike) {
        IdentityHashMap<Object, Object> compared = new IdentityHashMap<>();
        Queue<Pair> pending = new ArrayDeque<>(List.of(new Pair(first, second)));
        for (Pair pair = pending.poll(); pair != null; pair = pending.poll()) {
            Object one = pair.one;
            Object other = pair.other;
            if (one == null || other == null || one.getClass() != other.getClass()) {
                return false;
            }
            Object earlier = compared.putIfAbsent(one, other);
            if (earlier == other) {
                continue;
            } else if (!agreeWithoutParts(one, other, areAlike)
                    || (earlier != null && !ownFields(one.getClass()).isEmpty())) {
                return false;
            }
            List<@Nullable Object> parts = partsOf(one);
            List<@Nullable Object> otherParts = partsOf(other);
            if (parts.size() != otherParts.size()) {
                return false;
            }
            for (int i = 0; i < parts.size(); i++) {
                if (parts.get(i) != otherParts.get(i)) {
                    pending.add(new Pair(parts.get(i), otherParts.get(i)));
                }
            }
        }
        return true;
    }

    private static boolean agreeWithoutParts(Object one, Object other, BiPredicate<Object, Object> areAlike) {
        Class<?> type = one.getClass();
        if (one instanceof Collection || one instanceof Map) {
            Object settings = CollectionSettings.of(one);
            Object otherSettings = CollectionSettings.of(other);
            return settings instanceof Comparator
                    ? areSame(settings, otherSettings, areAlike)
                    : settings.equals(otherSettings);
        } else if (one instanceof Object[] || (one instanceof Record && !LibraryTypes.isForeign(type))) {
            return true;
        }
        // a superclass from a library may have state that only equals can compare
        Class<?> base = baseOf(type);
        boolean isOpaque = base != Object.class || type == Object.class || type.isArray();
        return !isOpaque
                || Objects.deepEquals(one, other)
                || (LibraryTypes.isForeign(type) && areAlike.test(one, other));
    }

    private static List<@Nullable Object> partsOf(Object object) {
        List<@Nullable Object> parts = new ArrayList<>();
        if (object instanceof Object[] array) {
            parts.addAll(Arrays.asList(array));
        } else if (object instanceof Collection<?> collection) {
            collection.forEach(parts::add);
        } else if (object instanceof Map<?, ?> map) {
            map.forEach((key, value) -> {
                parts.add(key);
                parts.add(value);
            });
        }
        for (Field field : ownFields(object.getClass())) {
            if (!isTransient(field)) {
                parts.add(get(field, object));
            }
        }
        return parts;
    }

    /** Returns the class or its nearest superclass that belongs to a library. */
    static Class<?> baseOf(Class<?> type) {
        return LibraryTypes.isForeign(type) ? type : baseOf(type.getSuperclass());
    }

    static boolean isTransient(Field field) {
        return Modifier.isTransient(field.getModifiers());
    }

    static @Nullable Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new KryoException(e);
        }
    }

    static void set(Field field, Object owner, @Nullable Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new KryoException(e);
        }
    }
}
