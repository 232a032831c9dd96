package dev.lockstep.threads.reflection;

import com.google.common.base.Throwables;
import dev.lockstep.threads.defined.DefinedClasses;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.loader.StaticsGenerator;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes reflection see the static fields, class initialization and enum constants of the running incarnation. */
public final class ReflectiveStatics {
    private static final String UNSAFE = "sun/misc/Unsafe";

    private static final String INTERNAL_UNSAFE = "jdk/internal/misc/Unsafe";

    private ReflectiveStatics() {}

    @Replaces(Class.class)
    public static Class<?> forName(String name) throws ClassNotFoundException {
        return forName(name, true, Incarnation.current().loader());
    }

    @Replaces(Class.class)
    public static Class<?> forName(String name, boolean initializes, @Nullable ClassLoader loader)
            throws ClassNotFoundException {
        String substitute = GuestLoader.currentPath()
                .substitutions()
                .typeFor(name.replace('.', '/'))
                .replace('/', '.');
        Class<?> type = DefinedClasses.forName(
                substitute,
                initializes,
                substitute.equals(name) ? loader : Incarnation.current().loader());
        if (initializes) {
            initialize(type);
        }
        return type;
    }

    @Replaces(MethodHandles.Lookup.class)
    public static Class<?> ensureInitialized(MethodHandles.Lookup lookup, Class<?> type) throws IllegalAccessException {
        initialize(lookup.ensureInitialized(type));
        return type;
    }

    @ReplacesInternal({UNSAFE, INTERNAL_UNSAFE})
    public static void ensureClassInitialized(Object unsafe, Class<?> type) throws IllegalAccessException {
        var _ = ensureInitialized(Privileged.LOOKUP, type);
    }

    static void initialize(Class<?> type) {
        if (DefinedClasses.needsInitialization(type)) {
            var _ = staticsOf(type);
        }
    }

    /** Bypasses the JDK's cache, which would hold the constants of the first incarnation to call it. */
    @Replaces(Class.class)
    public static Object @Nullable [] getEnumConstants(Class<?> type) {
        Field values = type.isEnum() && DefinedClasses.isGuest(type)
                ? Values.FIELDS.get(type).orElse(null)
                : null;
        return values == null ? EnumConstants.constantsOf(type) : ((Object[]) read(values, staticsOf(type))).clone();
    }

    @ReplacesInternal("jdk/internal/access/JavaLangAccess")
    public static Object @Nullable [] getEnumConstantsShared(Object access, Class<?> type) {
        return getEnumConstants(type);
    }

    @Replaces(Enum.class)
    public static Enum<?> valueOf(Class<?> type, String name) {
        for (Object constant : Objects.requireNonNull(getEnumConstants(type), "not an enum")) {
            if (name.equals(((Enum<?>) constant).name())) {
                return (Enum<?>) constant;
            }
        }
        throw new IllegalArgumentException("No enum constant " + type.getCanonicalName() + "." + name);
    }

    /** Returns the field that holds the given field's value, which differs if the field was moved. */
    public static Field fieldFor(Field field) {
        return isMoved(field) ? movedField(field.getDeclaringClass(), field.getName()) : field;
    }

    /** Returns the receiver for the field that {@link #fieldFor} returns. */
    public static @Nullable Object receiverFor(Field field, @Nullable Object receiver) {
        return isMoved(field) ? staticsOf(field.getDeclaringClass()) : receiver;
    }

    @ReplacesInternal({UNSAFE, INTERNAL_UNSAFE})
    public static Object staticFieldBase(Object unsafe, Field field) throws Throwable {
        return isMoved(field)
                ? staticsOf(field.getDeclaringClass())
                : onUnsafe(unsafe, "staticFieldBase", Object.class, field);
    }

    @ReplacesInternal({UNSAFE, INTERNAL_UNSAFE})
    public static long staticFieldOffset(Object unsafe, Field field) throws Throwable {
        return (long) onUnsafe(
                unsafe, isMoved(field) ? "objectFieldOffset" : "staticFieldOffset", long.class, fieldFor(field));
    }

    @Replaces(MethodHandles.Lookup.class)
    public static MethodHandle findStaticGetter(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        Field field =
                lookup.revealDirect(lookup.findStaticGetter(owner, name, type)).reflectAs(Field.class, lookup);
        return isMoved(field)
                ? lookup.unreflectGetter(fieldFor(field)).bindTo(staticsOf(field.getDeclaringClass()))
                : lookup.unreflectGetter(field);
    }

    @Replaces(MethodHandles.Lookup.class)
    public static MethodHandle findStaticSetter(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws ReflectiveOperationException {
        Field field =
                lookup.revealDirect(lookup.findStaticSetter(owner, name, type)).reflectAs(Field.class, lookup);
        return isMoved(field)
                ? lookup.unreflectSetter(fieldFor(field)).bindTo(staticsOf(field.getDeclaringClass()))
                : lookup.unreflectSetter(field);
    }

    @Replaces(MethodHandles.Lookup.class)
    public static VarHandle findStaticVarHandle(MethodHandles.Lookup lookup, Class<?> owner, String name, Class<?> type)
            throws Throwable {
        Field field =
                lookup.revealDirect(lookup.findStaticGetter(owner, name, type)).reflectAs(Field.class, lookup);
        return isMoved(field) ? movedVarHandle(lookup, field) : lookup.findStaticVarHandle(owner, name, type);
    }

    @Replaces(MethodHandles.Lookup.class)
    public static MethodHandle unreflectGetter(MethodHandles.Lookup lookup, Field field) throws IllegalAccessException {
        MethodHandle original = lookup.unreflectGetter(field);
        return isMoved(field)
                ? Privileged.LOOKUP.unreflectGetter(fieldFor(field)).bindTo(staticsOf(field.getDeclaringClass()))
                : original;
    }

    @Replaces(MethodHandles.Lookup.class)
    public static MethodHandle unreflectSetter(MethodHandles.Lookup lookup, Field field) throws IllegalAccessException {
        MethodHandle original = lookup.unreflectSetter(field);
        return isMoved(field)
                ? Privileged.LOOKUP.unreflectSetter(fieldFor(field)).bindTo(staticsOf(field.getDeclaringClass()))
                : original;
    }

    @Replaces(MethodHandles.Lookup.class)
    public static VarHandle unreflectVarHandle(MethodHandles.Lookup lookup, Field field) throws Throwable {
        VarHandle original = lookup.unreflectVarHandle(field);
        return isMoved(field) ? movedVarHandle(Privileged.LOOKUP, field) : original;
    }

    private static VarHandle movedVarHandle(MethodHandles.Lookup lookup, Field field) throws Throwable {
        return MethodHandles.insertCoordinates(
                lookup.unreflectVarHandle(fieldFor(field)), 0, staticsOf(field.getDeclaringClass()));
    }

    private static boolean isMoved(Field field) {
        return Modifier.isStatic(field.getModifiers())
                && DefinedClasses.isMoved(field.getDeclaringClass(), field.getName());
    }

    private static Field movedField(Class<?> owner, String name) {
        try {
            return Getters.METHODS.get(owner).getDeclaringClass().getField(name);
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object staticsOf(Class<?> type) {
        try {
            return Getters.METHODS.get(type).invoke(null);
        } catch (ReflectiveOperationException e) {
            Throwables.throwIfUnchecked(e.getCause() == null ? e : e.getCause());
            throw new IllegalStateException(e);
        }
    }

    private static Object read(Field field, Object statics) {
        try {
            return field.get(statics);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object onUnsafe(Object unsafe, String name, Class<?> result, Field field) throws Throwable {
        return JdkInternals.privilegedLookup()
                .findVirtual(unsafe.getClass(), name, MethodType.methodType(result, Field.class))
                .invoke(unsafe, field);
    }

    /** For each guest class, the method that returns its statics. */
    private static final class Getters extends ClassValue<Method> {
        static final Getters METHODS = new Getters();

        @Override
        protected Method computeValue(Class<?> type) {
            try {
                return DefinedClasses.staticsClassOf(type).getMethod(StaticsGenerator.GETTER);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** For each enum with per-incarnation constants, the moved field that holds its values array. */
    private static final class Values extends ClassValue<Optional<Field>> {
        static final Values FIELDS = new Values();

        @Override
        protected Optional<Field> computeValue(Class<?> type) {
            return Arrays.stream(type.getDeclaredFields())
                    .filter(field ->
                            field.isSynthetic() && field.getType().getComponentType() == type && isMoved(field))
                    .findFirst()
                    .map(ReflectiveStatics::fieldFor);
        }
    }
}
