package dev.lockstep.memory;

import com.google.common.primitives.Primitives;
import dev.lockstep.host.Host;
import dev.lockstep.node.HostServices;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.realtime.RealTimeHost;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a class contributes to the size of an instance.
 *
 * @param primitiveBytes the size of its primitive fields
 * @param references its readable reference fields, by name
 * @param statics the same for its static fields; none for a guest's class, which must not be initialized from outside
 * @param closedReferences the getters of its {@link ClosedFields}; null if some of its content cannot be read
 * @param hasJdkContent whether the methods of a JDK class can read its content without running other code
 * @param isJdkView whether it is nested in a JDK class, and may therefore forward to another collection
 * @param isHost whether it belongs to the host or the JVM, so that no traversal enters it
 * @param isOutsideNodes whether nodes refer to it without owning it
 * @param isOfJvm whether it is a JDK object that all nodes share, such as a charset
 * @param isDecorator whether it is a protocol's own wrapper of its context or storage
 */
record ClassLayout(
        long primitiveBytes,
        List<Field> references,
        List<Field> statics,
        @Nullable List<MethodHandle> closedReferences,
        boolean hasJdkContent,
        boolean isJdkView,
        boolean isBox,
        boolean isHost,
        boolean isOutsideNodes,
        boolean isOfJvm,
        boolean isDecorator) {

    private static final String THREAD_RUNTIME = "dev.lockstep.threads.";
    private static final List<Class<?>> HOST_TYPES =
            List.of(Host.class, NodeContext.class, Thread.class, Class.class, ClassLoader.class);
    private static final List<Class<?>> SHARED_TYPES =
            List.of(Storage.class, HostServices.class, Cluster.class, Protocol.class, Enum.class);
    private static final Set<String> READ_METHODS = Set.of("iterator", "entrySet", "forEach", "size");

    /** The fields of a typical JDK class, such as a string. Those of a collection take twice as much. */
    private static final int JDK_FIELD_BYTES = 12;

    private static final ClassValue<ClassLayout> LAYOUTS = new ClassValue<>() {
        @Override
        protected ClassLayout computeValue(Class<?> type) {
            try {
                return inspect(type);
            } catch (LinkageError missingDependency) {
                return new ClassLayout(0, List.of(), List.of(), null, false, false, false, false, false, false, false);
            }
        }
    };

    static ClassLayout of(Class<?> type) {
        return LAYOUTS.get(type);
    }

    boolean hasByteArray() {
        for (Field field : references) {
            if (field.getType() == byte[].class) {
                return true;
            }
        }
        return false;
    }

    static boolean isJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    private static ClassLayout inspect(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        boolean overridesReads = false;
        Class<?> level = type;
        for (; level != null && !isJdk(level); level = level.getSuperclass()) {
            if (!isThreadRuntime(level)) {
                fields.addAll(Arrays.asList(level.getDeclaredFields()));
            }
            overridesReads |= isContainer(type) && overridesReads(level);
        }
        fields.sort(Comparator.comparing(Field::getName));
        Class<?> base = level == null ? Object.class : level;
        boolean isConcrete = base != Object.class && !Modifier.isAbstract(base.getModifiers());
        long primitiveBytes = fields.stream()
                .filter(field -> field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers()))
                .mapToLong(field -> HeapLayout.primitiveBytes(field.getType()))
                .sum();
        return new ClassLayout(
                primitiveBytes + (isConcrete ? jdkFieldBytes(base) : 0),
                references(fields, false),
                isGuest(type) || type.isHidden() ? List.of() : references(fields, true),
                isAny(HOST_TYPES, type) ? List.of() : ClosedFields.gettersOf(type),
                // the collector decides what a weak map contains
                isConcrete && !overridesReads && !WeakHashMap.class.isAssignableFrom(base),
                isJdk(type) && type.getName().contains("$") && !type.getName().contains("ImmutableCollections"),
                Primitives.isWrapperType(type),
                isAny(HOST_TYPES, type) || type.getPackageName().equals(RealTimeHost.class.getPackageName()),
                isAny(SHARED_TYPES, type)
                        || isThreadRuntime(type)
                        || type.getName().startsWith("org.slf4j."),
                ClosedFields.belongsToJvm(type),
                isAny(List.of(NodeContext.class, Storage.class), type)
                        && !type.getName().startsWith("dev.lockstep."));
    }

    private static List<Field> references(List<Field> fields, boolean areStatic) {
        return fields.stream()
                .filter(field -> !field.getType().isPrimitive() && Modifier.isStatic(field.getModifiers()) == areStatic)
                .filter(Field::trySetAccessible)
                .toList();
    }

    private static int jdkFieldBytes(Class<?> type) {
        if (Primitives.isWrapperType(type)) {
            return HeapLayout.primitiveBytes(Primitives.unwrap(type));
        }
        return isContainer(type) ? 2 * JDK_FIELD_BYTES : JDK_FIELD_BYTES;
    }

    private static boolean isContainer(Class<?> type) {
        return Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
    }

    private static boolean overridesReads(Class<?> level) {
        return Stream.of(level.getDeclaredMethods()).anyMatch(method -> READ_METHODS.contains(method.getName()));
    }

    private static boolean isAny(List<Class<?>> supertypes, Class<?> type) {
        return supertypes.stream().anyMatch(supertype -> supertype.isAssignableFrom(type));
    }

    private static boolean isThreadRuntime(Class<?> type) {
        return type.getName().startsWith(THREAD_RUNTIME) && !isGuest(type);
    }

    private static boolean isGuest(Class<?> type) {
        return !isJdk(type)
                && type.getClassLoader().getClass().getName().startsWith(THREAD_RUNTIME + "loader.GuestLoader");
    }
}
