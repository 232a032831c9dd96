package dev.lockstep.threads.reflection;

import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.channels.FileChannel;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets serializers work on the private members of hash tables. A guest sees the JDK's class, but the entries are in the fields of the
 * copy, which extends it.
 */
public final class ReflectiveTables {
    private static final String FACTORY = "sun/reflect/ReflectionFactory";

    /** For each class, the fields of the copy that it is or extends, by the offsets of the fields that they hide. */
    private static final ClassValue<Map<Long, Slot>> SLOTS = new ClassValue<>() {
        @Override
        protected Map<Long, Slot> computeValue(Class<?> type) {
            Class<?> copy = copyAmong(type);
            return copy == null ? Map.of() : slotsOf(copy);
        }
    };

    private record Slot(Field field, long offset) {}

    private ReflectiveTables() {}

    /** Returns the field that holds the receiver's value of the given one. */
    public static Field fieldIn(Field field, @Nullable Object receiver) throws NoSuchFieldException {
        if (receiver instanceof FileChannel && !field.getDeclaringClass().isInstance(receiver)) {
            return ofChannel(field, receiver.getClass());
        }
        Class<?> copy = copyHiding(field.getDeclaringClass(), receiver);
        return copy == null || Modifier.isStatic(field.getModifiers())
                ? field
                : accessibleLike(field, copy.getDeclaredField(field.getName()));
    }

    /** Returns the method to call on the receiver. Only methods that the copy cannot override differ. */
    public static Method methodIn(Method method, @Nullable Object receiver) {
        Class<?> copy = copyHiding(method.getDeclaringClass(), receiver);
        if (copy == null || Modifier.isPublic(method.getModifiers())) {
            return method;
        }
        try {
            return accessibleLike(method, copy.getDeclaredMethod(method.getName(), method.getParameterTypes()));
        } catch (NoSuchMethodException takesNodes) {
            throw Incarnation.current()
                    .reject("it calls " + method + " by reflection; use the public methods of the class");
        }
    }

    /** Returns the offset at which {@code Unsafe} finds the receiver's value of a field. */
    public static long offsetIn(@Nullable Object receiver, long offset) {
        return offsetToWrite(receiver, offset, null);
    }

    /** Like {@link #offsetIn}. {@code Unsafe} does not check types, so a node of the JDK's own table would corrupt the heap. */
    public static long offsetToWrite(@Nullable Object receiver, long offset, @Nullable Object value) {
        Slot slot = receiver != null && isTable(receiver)
                ? SLOTS.get(receiver.getClass()).get(offset)
                : null;
        if (slot == null) {
            return offset;
        }
        if (value != null && !slot.field.getType().isInstance(value)) {
            throw Incarnation.current()
                    .reject("it copies the private fields of a hash table that the JDK has created (Unsafe.putObject);"
                            + " copy the entries instead");
        }
        return slot.offset;
    }

    @ReplacesInternal("sun/misc/Unsafe")
    public static Object allocateInstance(Object unsafe, Class<?> type) throws Throwable {
        ReflectiveStatics.initialize(type);
        return Privileged.allocate(Originals.copyOfHashTable(type));
    }

    @ReplacesInternal(FACTORY)
    public static Object newConstructorForSerialization(Object factory, Class<?> type) throws Throwable {
        return Privileged.call(
                factory,
                "newConstructorForSerialization",
                new Class<?>[] {Class.class},
                Originals.copyOfHashTable(type));
    }

    @ReplacesInternal(FACTORY)
    public static Object newConstructorForSerialization(Object factory, Class<?> type, Constructor<?> constructor)
            throws Throwable {
        return Privileged.call(
                factory,
                "newConstructorForSerialization",
                new Class<?>[] {Class.class, Constructor.class},
                Originals.copyOfHashTable(type),
                constructor);
    }

    @ReplacesInternal(FACTORY)
    public static Object writeObjectForSerialization(Object factory, Class<?> type) throws Throwable {
        return forBoth(factory, "writeObjectForSerialization", type);
    }

    @ReplacesInternal(FACTORY)
    public static Object readObjectForSerialization(Object factory, Class<?> type) throws Throwable {
        return forBoth(factory, "readObjectForSerialization", type);
    }

    /** Returns the copy of a hash table that a class is or extends, or null. */
    static @Nullable Class<?> copyAmong(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        if (parent == null) {
            return null;
        }
        return Originals.visible(type) == parent && Originals.isHashTable(parent) ? type : copyAmong(parent);
    }

    /** Returns a handle that calls the private method of the copy or of the original, depending on the receiver. */
    private static Object forBoth(Object factory, String name, Class<?> type) throws Throwable {
        Class<?>[] parameters = {Class.class};
        MethodHandle original = (MethodHandle) Privileged.call(factory, name, parameters, type);
        Class<?> copy = Originals.copyOfHashTable(type);
        if (copy == type || original == null) {
            return original;
        }
        MethodHandle isCopy = MethodHandles.lookup()
                .unreflect(Class.class.getMethod("isInstance", Object.class))
                .bindTo(copy);
        return MethodHandles.guardWithTest(
                isCopy.asType(isCopy.type().changeParameterType(0, type)),
                ((MethodHandle) Privileged.call(factory, name, parameters, copy)).asType(original.type()),
                original);
    }

    /** The channels of a node's disk do not extend the JDK's implementation, but have its descriptor. */
    private static Field ofChannel(Field field, Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(own -> GuestLoader.isLockstep(type) && own.getName().equals(field.getName()))
                .findFirst()
                .map(own -> accessibleLike(field, own))
                .orElse(field);
    }

    private static boolean isTable(Object object) {
        return object instanceof AbstractMap || object instanceof HashSet || object instanceof Hashtable;
    }

    private static @Nullable Class<?> copyHiding(Class<?> declarer, @Nullable Object receiver) {
        Class<?> copy = receiver != null && isTable(receiver) ? copyAmong(receiver.getClass()) : null;
        return copy != null && copy.getSuperclass() == declarer ? copy : null;
    }

    /** Returns the original member if the guest has no access to it, so that the JDK throws the usual exception. */
    @SuppressWarnings("deprecation") // the flag itself is needed
    private static <T extends AccessibleObject> T accessibleLike(T original, T ofCopy) {
        if (!original.isAccessible()) {
            return original;
        }
        ofCopy.setAccessible(true);
        return ofCopy;
    }

    private static Map<Long, Slot> slotsOf(Class<?> copy) {
        Map<Long, Slot> slots = new HashMap<>();
        for (Field hidden : copy.getSuperclass().getDeclaredFields()) {
            if (!Modifier.isStatic(hidden.getModifiers())) {
                Field field = Privileged.get(() -> copy.getDeclaredField(hidden.getName()));
                slots.put(offsetOf(hidden), new Slot(field, offsetOf(field)));
            }
        }
        return slots;
    }

    private static long offsetOf(Field field) {
        return (long) Privileged.get(
                () -> Privileged.call(Privileged.unsafe(), "objectFieldOffset", new Class<?>[] {Field.class}, field));
    }
}
