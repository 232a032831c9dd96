package dev.lockstep.byzantine;

import dev.lockstep.node.RecordClass;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record class as mutation sees it: typed fields, and a constructor that may reject values. A class that is closed to
 * reflection has no fields.
 */
final class RecordType {

    private static final ClassValue<RecordType> TYPES = new ClassValue<>() {
        @Override
        protected RecordType computeValue(Class<?> type) {
            return new RecordType(RecordClass.of(type));
        }
    };

    private final RecordClass recordClass;
    private final boolean isAccessible;
    private final List<Field> fields = new ArrayList<>();
    private final int[] argumentPositions;

    private RecordType(RecordClass recordClass) {
        this.recordClass = recordClass;
        this.isAccessible = recordClass.isAccessible();
        if (isAccessible) {
            for (RecordComponent component : recordClass.components()) {
                fields.add(new Field(
                        component.getName(), component.getType(), component.getGenericType(), isNullable(component)));
            }
        }
        this.argumentPositions = positionsOf(field -> field.declared instanceof TypeVariable);
    }

    /**
     * A component of a record.
     *
     * @param type its class; {@code Object} for an element whose class is generic or unknown
     */
    record Field(String name, Class<?> type, Type declared, boolean isNullable) {

        /** Returns a field that describes one element of this collection. */
        Field element() {
            Type element = type.isArray() ? type.getComponentType() : onlyArgument();
            return new Field(name, element instanceof Class<?> plain ? plain : Object.class, element, false);
        }

        boolean accepts(Record value) {
            Generic own = generic();
            return own == null
                    ? type.isInstance(value)
                    : of(value).typeOf(value) instanceof Generic given && own.includes(given);
        }

        /** Returns its type if that is a class with one class as its argument, and otherwise null. */
        @Nullable
        Generic generic() {
            return declared instanceof ParameterizedType generic && onlyArgument() instanceof Class<?> argument
                    ? new Generic(generic.getRawType(), argument)
                    : null;
        }

        private Type onlyArgument() {
            return declared instanceof ParameterizedType generic && generic.getActualTypeArguments().length == 1
                    ? generic.getActualTypeArguments()[0]
                    : Object.class;
        }
    }

    /** A generic record class with its type argument. */
    record Generic(Type raw, Class<?> argument) {

        boolean includes(Generic other) {
            return raw.equals(other.raw) && argument.isAssignableFrom(other.argument);
        }
    }

    static RecordType of(Record value) {
        return TYPES.get(value.getClass());
    }

    static RecordType of(Class<?> recordClass) {
        return TYPES.get(recordClass);
    }

    /** Returns the indexes of the fields that match. */
    int[] positionsOf(Predicate<Field> matches) {
        return IntStream.range(0, fields.size())
                .filter(i -> matches.test(fields.get(i)))
                .toArray();
    }

    List<Field> fields() {
        return fields;
    }

    /** Returns the class of a record, or its {@link Generic} type if a component reveals the argument. */
    Object typeOf(Record value) {
        Object argument = argumentPositions.length == 0 ? null : values(value)[argumentPositions[0]];
        return argument == null ? value.getClass() : new Generic(value.getClass(), argument.getClass());
    }

    /** Returns a new array with the value of each field. */
    @Nullable
    Object[] values(Record value) {
        return isAccessible ? recordClass.values(value) : new Object[0];
    }

    /** Returns a record with these values, or null if its constructor rejects them. */
    @Nullable
    Record create(@Nullable Object[] values) {
        try {
            return isAccessible ? recordClass.create(values) : null;
        } catch (ReflectiveOperationException | IllegalArgumentException rejected) {
            return null;
        }
    }

    private static boolean isNullable(RecordComponent component) {
        return Stream.concat(
                        Arrays.stream(component.getAnnotatedType().getAnnotations()),
                        Arrays.stream(component.getAccessor().getAnnotations()))
                .anyMatch(annotation ->
                        annotation.annotationType().getSimpleName().equals("Nullable"));
    }
}
