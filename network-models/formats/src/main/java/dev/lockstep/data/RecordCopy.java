package dev.lockstep.data;

import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Copies records that have too many components to list in every copy method. */
@Internal
public final class RecordCopy {

    private RecordCopy() {}

    /**
     * Returns a copy of a record with one component replaced.
     *
     * @throws IllegalArgumentException if the record's constructor rejects the value
     */
    public static <R extends Record> R with(R original, String component, @Nullable Object value) {
        return copy(original, component, value, UnaryOperator.identity());
    }

    /** Like {@link #with}, and records that the copy {@linkplain UnsetFields#stating states} the component. */
    public static <R extends Record> R stating(R original, String component, @Nullable Object value) {
        return copy(original, component, value, unset -> unset.stating(component));
    }

    /** Like {@link #with}, and marks the component as one that its user has left to be derived. */
    public static <R extends Record> R automatic(R original, String component, @Nullable Object placeholder) {
        return copy(original, component, placeholder, unset -> unset.withAutomatic(component));
    }

    @SuppressWarnings("unchecked") // created by the constructor of the original's class
    private static <R extends Record> R copy(
            R original, String component, @Nullable Object value, UnaryOperator<UnsetFields> change) {
        RecordType type = RecordType.of(original.getClass());
        List<@Nullable Object> values = new ArrayList<>();
        type.components().forEach(each -> values.add(RecordClass.value(original, each)));
        values.set(type.names().indexOf(component), value);
        try {
            return (R) type.create(values, change.apply(type.unset(original).without(component)));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException rejected) {
                throw rejected;
            }
            throw new IllegalStateException("cannot construct a copy of " + original, e);
        }
    }
}
