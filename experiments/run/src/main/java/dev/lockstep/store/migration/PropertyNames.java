package dev.lockstep.store.migration;

import com.google.common.collect.Sets;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.ClassFile;
import dev.lockstep.protocol.Protocol;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names under which a check can report a violation, for a capsule that does not record its check. They are read from
 * the check's objects and classes, because a user's invariant has no method that lists them.
 */
final class PropertyNames {

    /** Marks an operand in the constant to which javac compiles a string concatenation. */
    private static final String OPERAND = "\u0001";

    private final Set<String> held = new LinkedHashSet<>();
    private final Set<Class<?>> classes = new LinkedHashSet<>();

    /** Reads a check that has not run, and so refers to nothing but its own state. */
    PropertyNames(Invariant check) {
        Set<Object> seen = Sets.newIdentityHashSet();
        Deque<Object> pending = new ArrayDeque<>(List.of(check));
        while (!pending.isEmpty()) {
            Object object = pending.remove();
            if (object instanceof String text) {
                held.add(text);
            } else if (!(object instanceof Protocol) && seen.add(object)) {
                if (object instanceof Invariant part) {
                    held.add(part.name());
                }
                for (Object next : references(object)) {
                    Optional.ofNullable(next).ifPresent(pending::add);
                }
            }
        }
    }

    /** Returns whether the check has a part of this name, or has the name in a field. */
    boolean holds(String name) {
        return held.contains(name);
    }

    /** Returns whether its code spells this name: as a literal, an enum constant, or one end of a concatenation. */
    boolean spells(String name) {
        return classes.stream()
                .flatMap(type -> Stream.concat(Stream.of(type), helpers(type)))
                .distinct()
                .flatMap(type -> ClassFile.of(type).stream())
                .flatMap(file -> file.strings().stream())
                .flatMap(literal -> Stream.of(literal.split(OPERAND)))
                .anyMatch(literal -> spells(normal(literal), normal(name)));
    }

    private static boolean spells(String literal, String name) {
        return literal.equals(name)
                || (literal.matches(".+[-:./]") && name.startsWith(literal))
                || (literal.matches("[-:./].+") && name.endsWith(literal));
    }

    private static String normal(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private Collection<?> references(Object object) {
        if (object instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (object instanceof Collection<?> collection) {
            return collection;
        } else if (object instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream()).toList();
        } else if (object instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        List<Object> values = new ArrayList<>();
        for (Class<?> type = object.getClass(); !isOfJdk(type); type = type.getSuperclass()) {
            classes.add(type.isHidden() ? type.getNestHost() : type);
            for (Field field : type.getDeclaredFields()) {
                if (!field.getType().isPrimitive()
                        && !Modifier.isStatic(field.getModifiers())
                        && field.trySetAccessible()) {
                    values.add(read(field, object));
                }
            }
        }
        return values;
    }

    private static Optional<?> read(Field field, Object object) {
        try {
            return Optional.ofNullable(field.get(object));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the enums that a class uses, and the classes that create violations for it without being checks. */
    private static Stream<Class<?>> helpers(Class<?> user) {
        return mentioned(user)
                .flatMap(name -> load(name, user).stream())
                .filter(type -> !isOfJdk(type)
                        && !Invariant.class.isAssignableFrom(type)
                        && !Protocol.class.isAssignableFrom(type))
                .filter(type -> type.isEnum() || mentioned(type).anyMatch(InvariantViolation.class.getName()::equals));
    }

    private static Stream<String> mentioned(Class<?> type) {
        return ClassFile.of(type).stream()
                .map(ClassFile::mentioned)
                .flatMap(Collection::stream)
                .map(name -> name.replace('/', '.'));
    }

    private static Optional<Class<?>> load(String name, Class<?> user) {
        try {
            return Optional.of(Class.forName(name, false, user.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }
}
