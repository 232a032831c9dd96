package dev.lockstep.threads.reflection;

import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestStackTraces;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.scheduler.VisibleNames;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.ObjectStreamField;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes Java serialization read and write the same bytes as on a real JVM. The streams are the JDK's own, and have no hook that omits
 * a superclass, so their descriptors are edited: only those of a guest's classes and those that one stream has read, which nothing
 * else shares.
 */
public final class SerialForms {

    /** For each guest class, the descriptor that was edited last. The JDK may drop a descriptor and create another. */
    private static final ClassValue<@Nullable ObjectStreamClass[]> EDITED = new ClassValue<>() {
        @Override
        protected @Nullable ObjectStreamClass[] computeValue(Class<?> type) {
            return new ObjectStreamClass[1];
        }
    };

    private SerialForms() {}

    @Replaces(ObjectStreamClass.class)
    public static @Nullable ObjectStreamClass lookup(Class<?> type) {
        return withJdkNames(ObjectStreamClass.lookup(type));
    }

    @Replaces(ObjectStreamClass.class)
    public static @Nullable ObjectStreamClass lookupAny(Class<?> type) {
        return withJdkNames(ObjectStreamClass.lookupAny(type));
    }

    /** Edits the descriptor of a guest's class and those of its superclasses, so that they do not mention substitutes. */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable ObjectStreamClass withJdkNames(@Nullable ObjectStreamClass descriptor) {
        Class<?> type = descriptor == null ? null : descriptor.forClass();
        if (descriptor == null || type == null || !isGuest(type) || EDITED.get(type)[0] == descriptor) {
            return descriptor;
        }
        EDITED.get(type)[0] = descriptor;
        omitSubstitutes(descriptor, type);
        Class<?> original = VisibleNames.namesakeOf(type);
        Privileged.write(descriptor, "name", original.getName());
        if (type.isArray() && original != type) {
            Privileged.write(
                    descriptor, "suid", ObjectStreamClass.lookup(original).getSerialVersionUID());
        }
        for (ObjectStreamField field : descriptor.getFields()) {
            if (!field.isPrimitive()) {
                String signature =
                        GuestLoader.currentPath().substitutions().inverse().mapDesc(field.getTypeString());
                Privileged.write(field, "signature", signature.intern());
            }
        }
        return descriptor;
    }

    /**
     * Returns the class into which a stream reads the instances of a class that it has just resolved. The descriptor of a hash table
     * thereby stands for the copy, which does not suit subclasses of the original, such as {@code LinkedHashMap}.
     */
    public static @Nullable Class<?> toRead(@Nullable Class<?> resolved, ObjectInputStream in) {
        if (resolved == null) {
            return null;
        }
        OriginalsFilter.install(in);
        Class<?> type = Originals.copyOfHashTable(Originals.inGuest(resolved));
        if (extendsOriginalTable(type)) {
            readSuperclassesAsDeclared(in, type);
        }
        return type;
    }

    private static void omitSubstitutes(ObjectStreamClass descriptor, Class<?> type) {
        Class<?> copy = ReflectiveTables.copyAmong(type);
        ObjectStreamClass parent = copy == type ? null : parentOf(descriptor);
        while (parent != null && isHiddenSubclass(parent.forClass())) {
            parent = parentOf(parent);
        }
        Privileged.write(descriptor, "superDesc", withJdkNames(parent));
        if (copy != null) {
            // the first slot is that of the original, whose table is empty
            Privileged.write(descriptor, "dataLayout", null);
            Object[] slots = layoutOf(descriptor);
            Privileged.write(descriptor, "dataLayout", Arrays.copyOfRange(slots, 1, slots.length));
        }
    }

    private static void readSuperclassesAsDeclared(ObjectInputStream in, Class<?> type) {
        Object handles = Privileged.get(() ->
                (Object) Privileged.getter(ObjectInputStream.class, "handles").invokeExact((Object) in));
        Object[] entries = (Object[]) Objects.requireNonNull(Privileged.read(handles, "entries"));
        for (int i = (int) Objects.requireNonNull(Privileged.read(handles, "size")) - 1; i >= 0; i--) {
            if (entries[i] instanceof ObjectStreamClass pending) {
                Object[] slots = layoutOf(ObjectStreamClass.lookup(type)).clone();
                Class<?> slot = slots.getClass().getComponentType();
                slots[slots.length - 1] = Privileged.get(() -> Privileged.LOOKUP
                        .unreflectConstructor(slot.getDeclaredConstructor(ObjectStreamClass.class, boolean.class))
                        .invoke(pending, true));
                Privileged.write(pending, "dataLayout", slots);
                return;
            }
        }
    }

    private static boolean extendsOriginalTable(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        return parent != null
                && (Originals.isHashTable(parent) ? Originals.visible(type) != parent : extendsOriginalTable(parent));
    }

    private static Object[] layoutOf(ObjectStreamClass descriptor) {
        return (Object[]) Privileged.get(() -> Privileged.call(descriptor, "getClassDataLayout", new Class<?>[0]));
    }

    private static @Nullable ObjectStreamClass parentOf(ObjectStreamClass descriptor) {
        return (ObjectStreamClass) Privileged.read(descriptor, "superDesc");
    }

    private static boolean isGuest(Class<?> type) {
        return type.isArray()
                ? isGuest(type.getComponentType())
                : !type.getModule().isNamed() && !GuestLoader.isLockstep(type);
    }

    /** Returns whether this is one of Lockstep's classes that extend their original. They have no serial fields. */
    private static boolean isHiddenSubclass(Class<?> type) {
        return Originals.visible(type) != type && GuestLoader.isLockstep(type);
    }

    /** Returns an instance of the original class with the same fields. */
    private static Object asOriginal(Object substitute) throws Throwable {
        Class<?> original = Originals.visible(substitute.getClass());
        Object twin = Privileged.allocate(original);
        for (Class<?> type = original; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    Privileged.LOOKUP
                            .unreflectSetter(field)
                            .invoke(
                                    twin,
                                    Privileged.LOOKUP.unreflectGetter(field).invoke(substitute));
                }
            }
        }
        return twin;
    }

    /** Immutable lists are written as the JDK's {@code CollSer}. Sets and maps must be too, or a stream would describe it twice. */
    private static Object asOriginalProxy(Object copy) throws Throwable {
        Object proxy = Privileged.allocate(VisibleNames.namesakeOf(copy.getClass()));
        for (String field : List.of("tag", "array")) {
            Privileged.write(proxy, field, (Object)
                    Privileged.getter(copy.getClass(), field).invoke(copy));
        }
        return proxy;
    }

    /** Writes the JDK's names in place of those of substitutes. */
    @Replaces(ObjectOutputStream.class)
    public static class Output extends ObjectOutputStream {
        @SuppressWarnings("this-escape") // the method only sets a flag
        public Output(OutputStream out) throws IOException {
            super(out);
            var _ = super.enableReplaceObject(true);
        }

        protected Output() throws IOException {}

        @Override
        protected void writeClassDescriptor(ObjectStreamClass descriptor) throws IOException {
            super.writeClassDescriptor(withJdkNames(descriptor));
        }

        @Override
        protected @Nullable Object replaceObject(@Nullable Object value) throws IOException {
            if (value instanceof StackTraceElement[] stack) {
                // on a continuation, an exception also has the frames of whatever called the simulation
                return GuestStackTraces.visible(stack);
            }
            if (value instanceof SerializedLambda lambda) {
                return SerialLambdas.asCompiled(lambda);
            }
            if (value != null && value.getClass().getName().equals(CallSites.COPY_PREFIX + "java.util.CollSer")) {
                return Privileged.get(() -> asOriginalProxy(value));
            }
            return value instanceof Serializable && isHiddenSubclass(value.getClass())
                    ? Privileged.get(() -> asOriginal(value))
                    : value;
        }
    }

    /** Reads the JDK's classes into their copies. */
    @Replaces(ObjectInputStream.class)
    public static class Input extends EnumConstants.GuestObjectInputStream {
        public Input(InputStream in) throws IOException {
            super(in);
        }

        protected Input() throws IOException {}

        @Override
        protected Class<?> resolveClass(ObjectStreamClass descriptor) throws IOException, ClassNotFoundException {
            return Objects.requireNonNull(toRead(super.resolveClass(descriptor), this));
        }

        @Override
        protected @Nullable Object resolveObject(@Nullable Object value) throws IOException {
            if (value instanceof Class<?>[] types) {
                Arrays.setAll(types, i -> types[i] == null ? null : Originals.visible(types[i]));
            }
            return super.resolveObject(value);
        }
    }
}
