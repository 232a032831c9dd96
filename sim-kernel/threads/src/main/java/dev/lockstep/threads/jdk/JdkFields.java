package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.JdkInternals;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Accesses the private instance fields of JDK objects, where no public method reveals or replaces a value. */
final class JdkFields {
    /** Is kept, because creating one generates a class. */
    static final MethodHandles.Lookup PRIVILEGED = privilegedLookup();

    private static final ClassValue<Map<String, Accessors>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, Accessors> computeValue(Class<?> type) {
            Map<String, Accessors> fields = new HashMap<>();
            for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
                if (owner.getModule().isNamed()) {
                    for (Field field : owner.getDeclaredFields()) {
                        if (!Modifier.isStatic(field.getModifiers())) {
                            fields.computeIfAbsent(field.getName(), name -> Accessors.of(field));
                        }
                    }
                }
            }
            return fields;
        }
    };

    private JdkFields() {}

    static Object get(Object object, String name) {
        try {
            return accessors(object, name).getter.invoke(object);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot read " + name + " of " + object.getClass(), e);
        }
    }

    static void set(Object object, String name, Object value) {
        try {
            accessors(object, name).setter.invoke(object, value);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot write " + name + " of " + object.getClass(), e);
        }
    }

    private static MethodHandles.Lookup privilegedLookup() {
        try {
            return JdkInternals.privilegedLookup();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JVM denies access to the JDK's fields", e);
        }
    }

    private static Accessors accessors(Object object, String name) {
        return Objects.requireNonNull(FIELDS.get(object.getClass()).get(name), "this JDK has no such field");
    }

    private record Accessors(MethodHandle getter, MethodHandle setter) {
        static Accessors of(Field field) {
            try {
                return new Accessors(PRIVILEGED.unreflectGetter(field), PRIVILEGED.unreflectSetter(field));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot access " + field, e);
            }
        }
    }
}
