package dev.lockstep.shrink;

import dev.lockstep.data.Default;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.RecordClass;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks arbitrary records, one component at a time. A component is reset to its plain (reference or default) value if
 * it has one. Durations and numbers become rounder or smaller, enums move to earlier constants, and nested records are
 * shrunk recursively.
 */
final class RecordSimplifier {

    /** Marks a component whose plain value is unknown. */
    private static final Object UNKNOWN = new Object();

    /** The {@link Default} values of each record class, by component name. */
    private static final ClassValue<Map<String, Object>> DEFAULTS = new ClassValue<>() {
        @Override
        protected Map<String, Object> computeValue(Class<?> type) {
            return RecordClass.of(type).components().stream()
                    .filter(component -> component.isAnnotationPresent(Default.class))
                    .collect(Collectors.toMap(RecordComponent::getName, RecordSimplifier::readDefault));
        }
    };

    private RecordSimplifier() {}

    /** Returns candidates that move one component of {@code value} towards {@code plain}. */
    static <R extends Record> Stream<R> candidates(R value, Record plain) {
        return simplerComponents(value, plainComponents(value, plain));
    }

    /** Returns candidates that move one component of {@code value} towards its {@link Default}. */
    static <R extends Record> Stream<R> candidates(R value) {
        return simplerComponents(value, RecordSimplifier::defaultOf);
    }

    /**
     * Returns {@code plain}, followed by copies of {@code value} with one component, at any depth, reset to its plain
     * value. Returns nothing if the two are equal, and only {@code plain} if their classes differ.
     */
    @SuppressWarnings("unchecked")
    static <R extends Record> Stream<R> reset(R value, R plain) {
        if (value.equals(plain)) {
            return Stream.empty();
        }
        Stream<R> parts = value.getClass() != plain.getClass()
                ? Stream.empty()
                : RecordEdit.fields(value).flatMap(component -> {
                    Object part = RecordClass.value(value, component);
                    Object plainPart = RecordClass.value(plain, component);
                    Stream<?> simpler = Objects.equals(part, plainPart)
                            ? Stream.empty()
                            : part instanceof Record inner && plainPart instanceof Record innerPlain
                                    ? reset(inner, innerPlain)
                                    : Stream.ofNullable(plainPart);
                    return simpler.flatMap(one -> RecordEdit.with(value, component, one).stream());
                });
        return Stream.concat(Stream.of(plain), parts);
    }

    /** Returns the distance of {@code value} from {@code plain}. */
    static Complexity complexity(Record value, Record plain) {
        return ofComponents(value, plainComponents(value, plain));
    }

    /** Returns the distance of {@code value} from its defaults. */
    static Complexity complexity(Record value) {
        return ofComponents(value, RecordSimplifier::defaultOf);
    }

    /** Returns the names of the components that have their default values. */
    static List<String> defaults(Record value) {
        return RecordEdit.fields(value)
                .filter(component -> Objects.equals(RecordClass.value(value, component), defaultOf(component)))
                .map(RecordComponent::getName)
                .toList();
    }

    private static <R extends Record> Stream<R> simplerComponents(
            R value, Function<RecordComponent, @Nullable Object> plainOf) {
        return RecordEdit.fields(value).flatMap(component -> {
            Object part = RecordClass.value(value, component);
            Object plain = plainOf.apply(component);
            if (part == null || part.equals(plain)) {
                return Stream.empty();
            }
            Stream<R> allPlain = plain == UNKNOWN ? Stream.empty() : RecordEdit.with(value, component, plain).stream();
            return Stream.concat(
                    allPlain,
                    simplerParts(part, plain)
                            .flatMap(candidates -> RecordEdit.with(value, component, candidates).stream()));
        });
    }

    private static Stream<?> simplerParts(Object part, @Nullable Object plain) {
        if (part instanceof Duration duration) {
            return Rounding.simpler(duration);
        } else if (part instanceof Double number) {
            return Rounding.oneDigit(number);
        } else if (part instanceof Integer number) {
            return Stream.of(number / 2, number - 1);
        } else if (part instanceof Enum<?> constant) {
            return Arrays.stream(constant.getDeclaringClass().getEnumConstants())
                    .limit(constant.ordinal());
        } else if (part instanceof Record inner && plain instanceof Record innerPlain) {
            return candidates(inner, innerPlain);
        }
        return Stream.empty();
    }

    private static Complexity ofComponents(Record value, Function<RecordComponent, @Nullable Object> plainOf) {
        return Complexity.sum(RecordEdit.fields(value)
                .map(component -> ofPart(RecordClass.value(value, component), plainOf.apply(component)))
                .toList());
    }

    private static Complexity ofPart(@Nullable Object part, @Nullable Object plain) {
        if (part == null || part.equals(plain)) {
            return Complexity.NONE;
        }
        int known = plain == UNKNOWN ? 0 : 1;
        if (part instanceof Duration duration) {
            return new Complexity(
                    known, Rounding.roughness(duration), duration.abs().toMillis());
        } else if (part instanceof Double number) {
            return new Complexity(known, Rounding.digits(number), 0);
        } else if (part instanceof Integer number) {
            return new Complexity(known, 0, number);
        } else if (part instanceof Enum<?> constant) {
            return new Complexity(constant.ordinal() + (plain == null ? 1L : 0L), 0, 0);
        } else if (part instanceof List<?> list) {
            return new Complexity(list.size(), 0, 0);
        } else if (part instanceof Record inner && plain instanceof Record innerPlain) {
            return ofComponents(inner, plainComponents(inner, innerPlain))
                    .plus(new Complexity(inner.getClass() == innerPlain.getClass() ? 0 : 1, 0, 0));
        }
        return new Complexity(1, 0, 0);
    }

    /**
     * Returns a lookup of the components of {@code plain}. All of them are unknown if its class differs from that of
     * {@code value}.
     */
    private static Function<RecordComponent, @Nullable Object> plainComponents(Record value, Record plain) {
        return component -> value.getClass() == plain.getClass() ? RecordClass.value(plain, component) : UNKNOWN;
    }

    /** Returns the default of a component, which is null for any nullable component. */
    private static @Nullable Object defaultOf(RecordComponent component) {
        if (component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            return null;
        }
        return DEFAULTS.get(component.getDeclaringRecord()).getOrDefault(component.getName(), UNKNOWN);
    }

    private static Object readDefault(RecordComponent component) {
        return LockstepMapper.yaml().read(component.getAnnotation(Default.class).value(), component.getType());
    }
}
