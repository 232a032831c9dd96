package dev.lockstep.memory;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import dev.lockstep.hosting.PrivilegedLookup;
import java.io.FileDescriptor;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.security.ProtectionDomain;
import java.security.Provider;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reads the references in fields that modules close to reflection, such as those of the JDK's streams, futures and wrappers. */
final class ClosedFields {

    /** All nodes share these, and their caches depend on what else the JVM has run. */
    private static final List<Class<?>> JVM_TYPES = List.of(
            Module.class,
            ThreadGroup.class,
            ReferenceQueue.class,
            Cleaner.class,
            ProtectionDomain.class,
            Provider.class,
            FileDescriptor.class,
            Charset.class,
            Locale.class,
            ZoneId.class,
            Logger.class);

    /** The same holds for the JDK's implementations of these. Any other, such as a file system in memory, is a node's state. */
    private static final List<Class<?>> IMPLEMENTED_TYPES =
            List.of(Member.class, Cleaner.Cleanable.class, FileSystem.class);

    /** The depth of a stack depends on how the run is driven. */
    private static final Set<String> STACK_FIELDS = Set.of("backtrace", "stackTrace");

    private static final Supplier<Optional<MethodHandles.Lookup>> LOOKUP = Suppliers.memoize(() -> {
        try {
            return Optional.of(PrivilegedLookup.create());
        } catch (ReflectiveOperationException denied) {
            return Optional.empty();
        }
    });

    private ClosedFields() {}

    static boolean belongsToJvm(Class<?> type) {
        return JVM_TYPES.stream().anyMatch(shared -> shared.isAssignableFrom(type))
                || (ClassLayout.isJdk(type)
                        && IMPLEMENTED_TYPES.stream().anyMatch(shared -> shared.isAssignableFrom(type)))
                || (type.getPackageName().equals(MethodHandle.class.getPackageName())
                        && !MethodHandle.class.isAssignableFrom(type));
    }

    /** Returns getters of the type {@code (Object)Object}, or null if the content of the class cannot be read. */
    static @Nullable List<MethodHandle> gettersOf(Class<?> type) {
        if (WeakHashMap.class.isAssignableFrom(type)) {
            return null; // the collector decides what it contains
        }
        List<MethodHandle> getters = new ArrayList<>();
        try {
            for (Class<?> level = type; level != null && level != Reference.class; level = level.getSuperclass()) {
                Field[] fields = level.getDeclaredFields();
                Arrays.sort(fields, Comparator.comparing(Field::getName));
                for (Field field : fields) {
                    if (isClosedReference(field)) {
                        getters.add(lookup().unreflectGetter(field));
                    }
                }
            }
            if (ThreadLocal.class.isAssignableFrom(type)) {
                getters.add(threadLocalEntry());
            }
        } catch (ReflectiveOperationException denied) {
            return null;
        }
        return getters.stream()
                .map(getter -> getter.asType(MethodType.genericMethodType(1)))
                .toList();
    }

    private static boolean isClosedReference(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return !field.getType().isPrimitive()
                && !Modifier.isStatic(field.getModifiers())
                && !(owner == Throwable.class && STACK_FIELDS.contains(field.getName()))
                && (ClassLayout.isJdk(owner) || !field.trySetAccessible());
    }

    /** Returns the getter of a variable's entry in the current thread. {@code ThreadLocal.get} could run the node's code. */
    private static MethodHandle threadLocalEntry() throws ReflectiveOperationException {
        Field map = Thread.class.getDeclaredField("threadLocals");
        MethodHandle currentMap = MethodHandles.filterReturnValue(
                lookup().unreflect(Thread.class.getMethod("currentThread")), lookup().unreflectGetter(map));
        MethodHandle entry = MethodHandles.foldArguments(
                lookup().unreflect(map.getType().getDeclaredMethod("getEntry", ThreadLocal.class)), currentMap);
        // a thread has no map until it sets a variable
        MethodHandle none =
                MethodHandles.empty(MethodType.methodType(entry.type().returnType(), NullPointerException.class));
        return MethodHandles.catchException(entry, NullPointerException.class, none);
    }

    private static MethodHandles.Lookup lookup() throws IllegalAccessException {
        return LOOKUP.get().orElseThrow(IllegalAccessException::new);
    }

    /** Passes on the values that are not null. */
    static void read(List<MethodHandle> getters, Object owner, Consumer<Object> action) {
        try {
            for (MethodHandle getter : getters) {
                Object value = (Object) getter.invokeExact(owner);
                if (value != null) {
                    action.accept(value);
                }
            }
        } catch (Throwable e) {
            Throwables.throwIfUnchecked(e);
            throw new IllegalStateException(e);
        }
    }
}
