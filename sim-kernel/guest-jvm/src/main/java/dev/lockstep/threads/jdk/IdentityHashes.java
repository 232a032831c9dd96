package dev.lockstep.threads.jdk;

import com.google.common.collect.MapMaker;
import dev.lockstep.random.Mix;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Vector;
import org.jspecify.annotations.Nullable;

/**
 * Deterministic hash codes. An identity hash depends only on the incarnation's salt, the object's class, and how many
 * instances of that class were hashed before it.
 */
public final class IdentityHashes {
    private static final ClassValue<Hashing> HASHINGS = new ClassValue<>() {
        @Override
        protected Hashing computeValue(Class<?> type) {
            Implementation method = Implementation.of(type, "hashCode", int.class);
            return new Hashing(Kind.of(type, method), method.declarer());
        }
    };

    private final Map<Class<?>, int[]> counts = new IdentityHashMap<>();
    private final Map<Object, Integer> assigned =
            new MapMaker().concurrencyLevel(1).weakKeys().makeMap();

    private IdentityHashes() {}

    /** How the instances of a class are hashed, and which class declares their {@code hashCode}. */
    private record Hashing(Kind kind, Class<?> declarer) {}

    private enum Kind {
        OWN,
        /** The rewriter has added a method that caches an identity hash. */
        ADDED,
        COMPOSITE,
        IDENTITY,
        LIST,
        SET,
        MAP,
        ENTRY,
        OPTIONAL;

        static Kind of(Class<?> type, Implementation method) {
            Class<?> declarer = method.declarer();
            if (declarer == Object.class || declarer == Enum.class) {
                return IDENTITY;
            }
            if (CompositeHashes.covers(declarer)) {
                return COMPOSITE;
            }
            if (declarer.getClassLoader() != null) {
                return method.isAdded() ? ADDED : OWN;
            }
            if (List.class.isAssignableFrom(type)) {
                return LIST;
            }
            if (Set.class.isAssignableFrom(type)) {
                return SET;
            }
            if (Map.class.isAssignableFrom(type)) {
                return MAP;
            }
            if (Map.Entry.class.isAssignableFrom(type)) {
                return ENTRY;
            }
            return type == Optional.class ? OPTIONAL : OWN;
        }
    }

    /** Returns a new, nonzero identity hash. Guest classes cache it in a field that the rewriter adds. */
    public static int next(Object object) {
        Class<?> type = object.getClass();
        int count = ++ofIncarnation().counts.computeIfAbsent(type, key -> new int[1])[0];
        // the names of lambdas and proxies are numbered in the order of their first use in the JVM
        int base =
                type.isHidden() || Proxy.isProxyClass(type) ? 0 : type.getName().hashCode();
        return (salted(base + count * 0x61c88647) >>> 2) | (1 << 30);
    }

    /** Returns a function of {@code hash} that differs between incarnations. */
    private static int salted(int hash) {
        return (int) Mix.mix(Incarnation.current().hashSalt(), hash);
    }

    @Replaces(System.class)
    public static int identityHashCode(@Nullable Object object) {
        if (object == null) {
            return 0;
        }
        if (object instanceof Enum<?> constant) {
            return salted(constant.name().hashCode()) & Integer.MAX_VALUE;
        }
        if (object instanceof Class<?> type && !type.isHidden() && !Proxy.isProxyClass(type)) {
            return salted(type.getName().hashCode()) & Integer.MAX_VALUE;
        }
        if (HASHINGS.get(object.getClass()).kind == Kind.ADDED) {
            return object.hashCode();
        }
        return assigned(object);
    }

    /** Returns the identity hash of an object that has no field for it. */
    public static int assigned(Object object) {
        return ofIncarnation().assigned.computeIfAbsent(object, IdentityHashes::next);
    }

    /**
     * Returns a deterministic hash code. JDK containers are hashed here, using their specified formulas, because their
     * own implementations would use the elements' real identity hashes.
     */
    @Replaces(value = Object.class, delegates = true)
    public static int hashCode(Object object) {
        if (object instanceof String || object instanceof Long || object instanceof Integer) {
            return object.hashCode();
        }
        return inherited(object, object.getClass());
    }

    /** Returns the result of the {@code hashCode} method that {@code type} has, which {@link #isComputed} unless it is the object's class. */
    public static int inherited(Object object, Class<?> type) {
        Hashing hashing = HASHINGS.get(type);
        return switch (hashing.kind) {
            case OWN, ADDED -> object.hashCode();
            case COMPOSITE -> CompositeHashes.of(object, hashing.declarer);
            case IDENTITY -> identityHashCode(object);
            case LIST ->
                object instanceof Vector<?> vector
                        ? Monitors.holding(vector, () -> hash(vector.toArray()))
                        : hash(((List<?>) object).toArray());
            case SET -> sum((Set<?>) object);
            case MAP -> sum(((Map<?, ?>) object).entrySet());
            case ENTRY -> orZero(((Map.Entry<?, ?>) object).getKey()) ^ orZero(((Map.Entry<?, ?>) object).getValue());
            case OPTIONAL -> orZero(((Optional<?>) object).orElse(null));
        };
    }

    /** Returns whether the {@code hashCode} method of a class would use real identity hashes, and so is not called. */
    public static boolean isComputed(Class<?> type) {
        Kind kind = HASHINGS.get(type).kind;
        return kind != Kind.OWN && kind != Kind.ADDED;
    }

    @Replaces(Objects.class)
    public static int hash(@Nullable Object @Nullable [] values) {
        if (values == null) {
            return 0;
        }
        int hash = 1;
        for (Object value : values) {
            hash = 31 * hash + orZero(value);
        }
        return hash;
    }

    /** Returns the hash code of a nullable value, such as a record component, or 0 for null. */
    public static int orZero(@Nullable Object object) {
        return object == null ? 0 : hashCode(object);
    }

    private static int sum(Set<?> elements) {
        int sum = 0;
        for (Object element : elements) {
            sum += orZero(element);
        }
        return sum;
    }

    private static IdentityHashes ofIncarnation() {
        return Incarnation.current().service(IdentityHashes.class, IdentityHashes::new);
    }

    /** Substitutes for the static {@code hashCode} methods. */
    public static final class Helpers {
        private Helpers() {}

        @Replaces(Objects.class)
        public static int hashCode(@Nullable Object object) {
            return orZero(object);
        }

        @Replaces(Arrays.class)
        public static int hashCode(@Nullable Object @Nullable [] values) {
            return hash(values);
        }
    }
}
