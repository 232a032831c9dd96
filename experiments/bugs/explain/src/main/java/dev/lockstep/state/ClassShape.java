package dev.lockstep.state;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.lockstep.hosting.Hosting;
import dev.lockstep.node.Derived;
import dev.lockstep.node.KeyField;
import dev.lockstep.node.ListView;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.protocol.Value;
import dev.lockstep.statemachine.ReplicatedMachine;
import dev.lockstep.statemachine.SharedExecution;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What reflection reveals about a class.
 *
 * @param name its simple name, or that of its supertype if it is anonymous
 * @param fields its readable instance fields, including inherited ones; key fields first
 * @param referenceFields those of them that are not primitive
 * @param digestFields those of them that are named like a digest
 * @param keyFields the number of key fields
 * @param hasOwnText whether its author wrote a {@code toString} method
 * @param isValue whether it also has an {@code equals} method, so that its string represents all of its state
 * @param isFinal whether all of its fields are final
 * @param isJdk whether it belongs to the JDK, whose fields cannot be read
 * @param isGuest whether it belongs to a library with threads. Its code must run only on those threads, so none of its
 *     methods is called.
 * @param isContainer whether it has {@linkplain #elementsOf elements} or is {@linkplain #asMap a map}
 * @param isInfrastructure whether it belongs to the host, or holds code rather than state
 */
record ClassShape(
        String name,
        List<Field> fields,
        List<Field> referenceFields,
        List<Field> digestFields,
        int keyFields,
        boolean hasOwnText,
        boolean isValue,
        boolean isFinal,
        boolean isJdk,
        boolean isGuest,
        boolean isContainer,
        boolean isInfrastructure) {

    private static final String THREAD_RUNTIME = "dev.lockstep.threads.";

    /** The prefix of the JDK classes that are rewritten for guests. */
    private static final String JDK_COPIES = "simulated.";

    private static final List<Class<?>> INFRASTRUCTURE =
            List.of(NodeContext.class, Storage.class, Thread.class, ClassLoader.class, Executor.class);

    /** Prefixes of class names. The built-in replicas share one execution of their state machine, which no node owns. */
    private static final List<String> INFRASTRUCTURE_NAMES = List.of(
            ReplicatedMachine.class.getName(),
            SharedExecution.class.getName(),
            THREAD_RUNTIME,
            Hosting.class.getPackageName() + ".",
            "org.slf4j.",
            "java.util.concurrent.locks.",
            JDK_COPIES + "java.util.concurrent.locks.",
            "java.lang.reflect.");

    private static final ClassValue<ClassShape> SHAPES = new ClassValue<>() {
        @Override
        protected ClassShape computeValue(Class<?> type) {
            try {
                return inspect(type);
            } catch (LinkageError | NoSuchMethodException missingDependency) {
                return new ClassShape(
                        type.getName() + " " + ContentText.UNREADABLE,
                        List.of(),
                        List.of(),
                        List.of(),
                        0,
                        false,
                        false,
                        false,
                        false,
                        false,
                        hasElements(type),
                        false);
            }
        }
    };

    static ClassShape of(Object object) {
        return SHAPES.get(object.getClass());
    }

    /** Returns whether the object has no parts that are worth visiting. */
    static boolean isScalar(@Nullable Object object) {
        return object == null
                || object instanceof String
                || object instanceof Enum
                || object instanceof Value
                || object instanceof Duration
                || object instanceof Long
                || object instanceof Integer
                || object instanceof Boolean
                || object instanceof Character
                || object instanceof Double
                || object instanceof Float
                || object instanceof Short
                || object instanceof Byte;
    }

    /** Returns the elements of an array or collection, or null for any other object. */
    static @Nullable Iterable<?> elementsOf(Object object) {
        if (object instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (object instanceof long[] numbers) {
            // reflection reads the elements of an array many times slower
            return (Iterable<Long>) Longs.asList(numbers)::iterator;
        } else if (object instanceof int[] numbers) {
            return (Iterable<Integer>) Ints.asList(numbers)::iterator;
        } else if (object.getClass().isArray()) {
            return (Iterable<Object>) () -> IntStream.range(0, Array.getLength(object))
                    .mapToObj(index -> Array.get(object, index))
                    .iterator();
        } else if (!isContainer(object)) {
            return null;
        } else if (object instanceof ListView view) {
            return view.toList();
        }
        return object instanceof Collection<?> items ? items : null;
    }

    /** Returns an object as a map whose methods may be called, or null. */
    static @Nullable Map<?, ?> asMap(Object object) {
        return isContainer(object) && object instanceof Map<?, ?> map ? map : null;
    }

    static boolean isContainer(Object object) {
        return of(object).isContainer;
    }

    /** Returns the content of a JDK class that holds one value, and any other object unchanged. */
    static @Nullable Object unboxed(@Nullable Object object) {
        if (object instanceof Optional<?> optional) {
            return optional.orElse(null);
        }
        return object instanceof AtomicReference<?> reference ? reference.get() : object;
    }

    static boolean isKey(Field field) {
        return field.isAnnotationPresent(KeyField.class);
    }

    static @Nullable Object read(Field field, Object owner) {
        try {
            return unboxed(field.get(owner));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible", e);
        }
    }

    private static ClassShape inspect(Class<?> type) throws NoSuchMethodException {
        List<Field> fields = new ArrayList<>();
        for (Class<?> owner = type; owner != null && !isJdk(owner); owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                boolean isAdded = field.getName().startsWith("this$")
                        || field.getName().startsWith("$")
                        || (owner.isRecord() && field.isAnnotationPresent(Derived.class));
                if (!Modifier.isStatic(field.getModifiers()) && !isAdded && field.trySetAccessible()) {
                    fields.add(field);
                }
            }
        }
        fields.sort(Comparator.comparing(field -> !isKey(field)));
        int keyFields = (int) fields.stream().filter(ClassShape::isKey).count();
        Method toString = type.getMethod("toString");
        boolean isGenerated = type.isRecord() && Modifier.isFinal(toString.getModifiers());
        boolean hasOwnText = toString.getDeclaringClass() != Object.class && !isGenerated && keyFields == 0;
        boolean hasEquals = type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        return new ClassShape(
                nameOf(type),
                List.copyOf(fields),
                fields.stream().filter(field -> !field.getType().isPrimitive()).toList(),
                fields.stream()
                        .filter(field -> Digests.isDigestName(field.getName()))
                        .toList(),
                keyFields,
                hasOwnText,
                hasOwnText && hasEquals,
                fields.stream().allMatch(field -> Modifier.isFinal(field.getModifiers())),
                isJdk(type),
                isGuest(type),
                hasElements(type),
                isInfrastructure(type));
    }

    private static boolean hasElements(Class<?> type) {
        return type.isArray()
                || ListView.class.isAssignableFrom(type)
                || ((Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)) && !isGuest(type));
    }

    private static String nameOf(Class<?> type) {
        if (!type.isAnonymousClass() && !type.isHidden()) {
            return type.getSimpleName();
        }
        return (type.getInterfaces().length > 0 ? type.getInterfaces()[0] : type.getSuperclass()).getSimpleName();
    }

    private static boolean isJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    private static boolean isGuest(Class<?> type) {
        return !isJdk(type)
                && !type.isArray()
                && type.getClassLoader().getClass().getName().equals(THREAD_RUNTIME + "loader.GuestLoader")
                && !(type.getName().startsWith(JDK_COPIES)
                        && (Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)));
    }

    private static boolean isInfrastructure(Class<?> type) {
        return (type.isHidden() && isGuest(type))
                || INFRASTRUCTURE.stream().anyMatch(supertype -> supertype.isAssignableFrom(type))
                || (INFRASTRUCTURE_NAMES.stream().anyMatch(type.getName()::startsWith)
                        && Stream.of(Message.class, Record.class, Enum.class, Map.class, Collection.class)
                                .noneMatch(data -> data.isAssignableFrom(type)));
    }
}
