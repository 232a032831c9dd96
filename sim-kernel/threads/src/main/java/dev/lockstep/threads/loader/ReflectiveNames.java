package dev.lockstep.threads.loader;

import static dev.lockstep.node.RuntimeFeature.COMPLETE_JDK;

import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Gives objects the classes, and classes the names, that they have on a real JVM; see {@link Originals}. */
public final class ReflectiveNames {
    private static final Module JAVA_BASE = Object.class.getModule();

    private ReflectiveNames() {}

    @Replaces(value = Object.class, since = COMPLETE_JDK)
    public static Class<?> getClass(Object object) {
        Class<?> type = object.getClass();
        return type.getModule() == JAVA_BASE ? type : Originals.visible(type);
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static @Nullable Class<?> getSuperclass(Class<?> type) {
        Class<?> parent = Originals.visible(type).getSuperclass();
        return parent == null ? null : Originals.visible(parent);
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static @Nullable Type getGenericSuperclass(Class<?> type) {
        Type parent = Originals.visible(type).getGenericSuperclass();
        return parent instanceof Class<?> raw ? Originals.visible(raw) : parent;
    }

    @Replaces(value = Method.class, since = COMPLETE_JDK)
    public static Class<?> getDeclaringClass(Method method) {
        return Originals.visible(method.getDeclaringClass());
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static String getName(Class<?> type) {
        return Originals.namesakeOf(type).getName();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static String getSimpleName(Class<?> type) {
        return Originals.namesakeOf(type).getSimpleName();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static @Nullable String getCanonicalName(Class<?> type) {
        return Originals.namesakeOf(type).getCanonicalName();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static String getTypeName(Class<?> type) {
        return Originals.namesakeOf(type).getTypeName();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static String getPackageName(Class<?> type) {
        return Originals.namesakeOf(type).getPackageName();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static @Nullable Package getPackage(Class<?> type) {
        return Originals.namesakeOf(type).getPackage();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static String descriptorString(Class<?> type) {
        return Originals.namesakeOf(type).descriptorString();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static String toGenericString(Class<?> type) {
        return Originals.namesakeOf(type).toGenericString();
    }

    @Replaces(value = Class.class, since = COMPLETE_JDK)
    public static String toString(Class<?> type) {
        return Originals.namesakeOf(type).toString();
    }

    /** Implements {@link Object#toString} for the copies of JDK classes. */
    public static String describe(Object object) {
        return getName(object.getClass()) + "@" + Integer.toHexString(IdentityHashes.hashCode(object));
    }

    /** Substitutes for the methods of {@link Type}, which {@code Class} implements. */
    public static final class OfTypes {
        private OfTypes() {}

        @Replaces(value = Type.class, since = COMPLETE_JDK, delegates = true)
        public static String getTypeName(Type type) {
            return type instanceof Class<?> raw ? ReflectiveNames.getTypeName(raw) : type.getTypeName();
        }
    }
}
