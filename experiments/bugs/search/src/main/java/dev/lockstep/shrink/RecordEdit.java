package dev.lockstep.shrink;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.RecordClass;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and replaces components of records. */
final class RecordEdit {

    private RecordEdit() {}

    /** Returns the components that users can set. */
    static Stream<RecordComponent> fields(Record owner) {
        return RecordClass.of(owner.getClass()).components().stream()
                .filter(component -> !UnsetFields.isTracker(component));
    }

    /**
     * Returns a copy with the named component replaced, or empty if there is no such component or the value is
     * rejected.
     */
    static <R extends Record> Optional<R> with(R owner, String name, @Nullable Object value) {
        return fields(owner)
                .filter(component -> component.getName().equals(name))
                .findFirst()
                .flatMap(component -> with(owner, component, value));
    }

    /** Returns a copy with one component replaced, or empty if the record's constructor rejects the value. */
    static <R extends Record> Optional<R> with(R owner, RecordComponent changed, @Nullable Object value) {
        try {
            return Optional.of(RecordCopy.with(owner, changed.getName(), value));
        } catch (IllegalArgumentException rejected) {
            return Optional.empty();
        }
    }
}
