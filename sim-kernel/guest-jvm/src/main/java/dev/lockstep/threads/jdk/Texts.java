package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.scheduler.VisibleNames;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.lang.annotation.Annotation;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Proxy;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.EventObject;
import java.util.Formattable;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.Vector;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts objects to text without real identity hashes. The JDK's containers are converted here, in their specified formats, because
 * their own methods would call {@code Object.toString} on their elements.
 */
public final class Texts {
    private static final Function<Object, String> OWN = Object::toString;

    private static final ClassValue<Function<Object, String>> CONVERSIONS = new ClassValue<>() {
        @Override
        protected Function<Object, String> computeValue(Class<?> type) {
            // a guest's exception may call super.toString
            if (VisibleNames.namesClasses(type) && !Throwable.class.isAssignableFrom(type)) {
                return object -> VisibleNames.withoutNumbers(VisibleNames.withJdkNames(object.toString()));
            }
            Class<?> declarer =
                    Implementation.of(type, "toString", String.class).declarer();
            Function<Object, String> conversion = conversionOf(declarer);
            return SYNCHRONIZED.contains(declarer)
                    ? object -> Monitors.holding(object, () -> conversion.apply(object))
                    : conversion;
        }
    };

    /** The classes whose {@code toString} takes the object's monitor. */
    private static final Set<Class<?>> SYNCHRONIZED =
            Set.of(Vector.class, Hashtable.class, Properties.class, StringBuffer.class, ByteArrayOutputStream.class);

    /** The field to whose value each of these wrappers delegates. */
    private static final Map<String, String> WRAPPED = Map.of(
            "java.util.Collections$UnmodifiableCollection", "c",
            "java.util.Collections$SynchronizedCollection", "c",
            "java.util.Collections$CheckedCollection", "c",
            "java.util.Collections$UnmodifiableMap", "m",
            "java.util.Collections$SynchronizedMap", "m",
            "java.util.Collections$CheckedMap", "m",
            "java.util.Collections$SetFromMap", "s",
            "java.util.Collections$AsLIFOQueue", "q");

    private static final Pattern HASH_IN_MESSAGE = Pattern.compile("(unnamed module|loader \\S+) @(0x)?\\p{XDigit}+");
    private static final Pattern NUMBERS_IN_NAME =
            Pattern.compile("(?<=\\$\\$Lambda)\\$\\d+|(?<=/0x)\\p{XDigit}+|(?<=jdk\\.proxy|\\$Proxy)\\d+");

    private Texts() {}

    /** Returns whether the caller is a guest. The host also calls guest code. */
    static boolean areReplaced() {
        return GuestRuntime.isGuestThread();
    }

    /** Replaces a call of {@code toString}. */
    public static String of(Object object) {
        return object instanceof String text ? text : inherited(object, object.getClass());
    }

    /** Returns the result of the {@code toString} method that {@code type} has, which {@link #isComputed} unless it is the object's class. */
    public static String inherited(Object object, Class<?> type) {
        return CONVERSIONS.get(type).apply(object);
    }

    /** Returns whether the {@code toString} method of a class may reveal the machine, and so is not called. */
    @SuppressWarnings("ReferenceEquality") // OWN is a marker
    public static boolean isComputed(Class<?> type) {
        return CONVERSIONS.get(type) != OWN;
    }

    /** Like {@code String.valueOf}. */
    public static String orNull(@Nullable Object object) {
        return object == null ? "null" : of(object);
    }

    /** Returns the object if the JDK may convert it, and otherwise its text. */
    public static @Nullable Object printable(@Nullable Object object) {
        return object == null || object instanceof String || !isComputed(object.getClass()) ? object : of(object);
    }

    /** Returns values that the JDK may format or hash instead of the given ones. They are converted only on demand. */
    public static @Nullable Object @Nullable [] arguments(@Nullable Object @Nullable [] values) {
        return values == null
                ? null
                : Arrays.stream(values).map(Texts::argument).toArray();
    }

    /** Like {@link #arguments}, for the operand of {@code Format.format}. */
    public static @Nullable Object argumentsIfArray(@Nullable Object value) {
        return value instanceof Object[] values ? arguments(values) : value;
    }

    /** Like {@link #arguments}, but nested arrays remain arrays. */
    public static @Nullable Object @Nullable [] deepArguments(@Nullable Object @Nullable [] values) {
        return values == null ? null : deepCopy(values, new IdentityHashMap<>());
    }

    /** Replaces {@code Objects.toIdentityString}. */
    public static String identity(Object object) {
        return nameOf(object.getClass()) + "@" + Integer.toHexString(IdentityHashes.identityHashCode(object));
    }

    /** Replaces the {@code toString} of a record. The names of its components are separated by semicolons. */
    public static String ofRecord(Class<?> type, String names, @Nullable Object[] values) {
        StringJoiner text = new StringJoiner(", ", type.getSimpleName() + "[", "]");
        String[] components = names.split(";", -1);
        for (int i = 0; i < values.length; i++) {
            text.add(components[i] + "=" + orNull(values[i]));
        }
        return text.toString();
    }

    /** Replaces the address in the name of a lambda's class, and the numbers in that of a proxy, which count those of the whole JVM. */
    public static @Nullable String stableName(Class<?> type, @Nullable String name) {
        if (name == null || !(type.isHidden() || Proxy.isProxyClass(type))) {
            return name;
        }
        String number = Integer.toString(IdentityHashes.identityHashCode(type));
        return NUMBERS_IN_NAME.matcher(name).replaceAll(match -> match.group().startsWith("$") ? "" : number);
    }

    /** Removes the real identity hashes and numbers with which the JVM names loaders, modules and classes in an exception's message. */
    public static void removeHashes(Throwable thrown) {
        boolean isOfJvm = thrown instanceof ClassCastException
                || thrown instanceof InaccessibleObjectException
                || thrown instanceof IllegalAccessException
                || thrown instanceof LinkageError;
        if (isOfJvm && thrown.getClass().getClassLoader() == null && areReplaced()) {
            String message = thrown.getMessage();
            if (message != null && (message.contains(" @") || message.contains("$"))) {
                Privileged.write(
                        thrown,
                        "detailMessage",
                        VisibleNames.withoutNumbers(
                                HASH_IN_MESSAGE.matcher(message).replaceAll("$1")));
            }
        }
    }

    private static Function<Object, String> conversionOf(Class<?> declarer) {
        if (declarer == Object.class) {
            return object -> nameOf(object.getClass()) + "@" + Integer.toHexString(IdentityHashes.hashCode(object));
        }
        if (Proxy.isProxyClass(declarer) && Annotation.class.isAssignableFrom(declarer)) {
            return annotation -> VisibleNames.withJdkNames(annotation.toString());
        }
        if (declarer.getClassLoader() != null) {
            return OWN;
        }
        String field = WRAPPED.get(declarer.getName());
        if (field != null) {
            return wrapper -> of(Objects.requireNonNull(Privileged.read(wrapper, field)));
        }
        if (declarer.getPackageName().startsWith("java.util")
                || declarer.getPackageName().equals("jdk.internal.util")) {
            if (Collection.class.isAssignableFrom(declarer)) {
                return object -> ofCollection((Collection<?>) object);
            } else if (Map.class.isAssignableFrom(declarer)) {
                return object -> ofMap((Map<?, ?>) object);
            } else if (Map.Entry.class.isAssignableFrom(declarer)) {
                return object -> ofEntry((Map.Entry<?, ?>) object);
            }
        }
        return conversionOfValue(declarer);
    }

    private static Function<Object, String> conversionOfValue(Class<?> declarer) {
        if (declarer == Optional.class) {
            return object -> ((Optional<?>) object)
                    .map(value -> "Optional[" + of(value) + "]")
                    .orElse("Optional.empty");
        } else if (declarer == AtomicReference.class) {
            return object -> orNull(((AtomicReference<?>) object).get());
        } else if (declarer == AtomicReferenceArray.class) {
            return object -> ofAtomicArray((AtomicReferenceArray<?>) object);
        } else if (declarer == EventObject.class) {
            return event -> nameOf(event.getClass()) + "[source=" + orNull(Privileged.read(event, "source")) + "]";
        } else if (declarer == Class.class) {
            return type -> type.toString().replace(((Class<?>) type).getName(), nameOf((Class<?>) type));
        } else if (declarer == ByteArrayOutputStream.class) {
            return bytes -> ((ByteArrayOutputStream) bytes).toString(SystemProperties.defaultCharset());
        } else if (declarer == Module.class) {
            return module -> ((Module) module).isNamed()
                    ? VisibleNames.withoutNumbers(module.toString())
                    : "unnamed module @" + Integer.toHexString(IdentityHashes.identityHashCode(module));
        } else if (declarer == File.class && File.separatorChar != '/') {
            return file -> ((File) file).getPath().replace(File.separatorChar, '/');
        } else if (declarer == Date.class) {
            return date -> Clocks.toString(new Date(((Date) date).getTime()));
        }
        return OWN;
    }

    private static String nameOf(Class<?> type) {
        return String.valueOf(stableName(type, VisibleNames.namesakeOf(type).getName()));
    }

    @SuppressWarnings("ReferenceEquality") // as in the JDK
    private static String ofCollection(Collection<?> collection) {
        StringJoiner text = new StringJoiner(", ", "[", "]");
        for (Object element : collection) {
            text.add(element == collection ? "(this Collection)" : orNull(element));
        }
        return text.toString();
    }

    private static String ofMap(Map<?, ?> map) {
        StringJoiner text = new StringJoiner(", ", "{", "}");
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            text.add(partOf(map, entry.getKey()) + "=" + partOf(map, entry.getValue()));
        }
        return text.toString();
    }

    @SuppressWarnings("ReferenceEquality")
    private static String partOf(Object map, @Nullable Object part) {
        return part == map ? "(this Map)" : orNull(part);
    }

    private static String ofEntry(Map.Entry<?, ?> entry) {
        return orNull(entry.getKey()) + "=" + orNull(entry.getValue());
    }

    private static String ofAtomicArray(AtomicReferenceArray<?> array) {
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < array.length(); i++) {
            elements.add(array.get(i));
        }
        return ofCollection(elements);
    }

    private static @Nullable Object[] deepCopy(
            @Nullable Object[] values, IdentityHashMap<Object, @Nullable Object[]> copies) {
        @Nullable Object[] copy = copies.get(values);
        if (copy == null) {
            copy = new Object[values.length];
            copies.put(values, copy);
            for (int i = 0; i < values.length; i++) {
                Object value = values[i];
                copy[i] = value instanceof Object[] nested
                        ? deepCopy(nested, copies)
                        : value != null && value.getClass().isArray() ? value : argument(value);
            }
        }
        return copy;
    }

    private static @Nullable Object argument(@Nullable Object value) {
        if (value == null
                || value instanceof String
                || value instanceof Number
                || value instanceof Formattable
                || value instanceof TemporalAccessor
                || !(isComputed(value.getClass()) || IdentityHashes.isComputed(value.getClass()))) {
            return value;
        }
        return value instanceof Date date ? new DateArgument(date) : new Argument(value);
    }

    private record Argument(Object value) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Argument argument && value.equals(argument.value);
        }

        @Override
        public int hashCode() {
            return IdentityHashes.hashCode(value);
        }

        @Override
        public String toString() {
            return of(value);
        }
    }

    /** Remains a date, for the conversions that need one. */
    @SuppressWarnings("JavaUtilDate")
    private static final class DateArgument extends Date {
        private static final long serialVersionUID = 1L;

        DateArgument(Date date) {
            super(date.getTime());
        }

        @Override
        public String toString() {
            return of(new Date(getTime()));
        }
    }
}
