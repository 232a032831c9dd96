package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a record that the user has not set, as opposed to set to their default. It is the record's last component and not
 * a field itself: {@link LockstepMapper} and {@link RecordCopy} remove from it each field that they assign.
 */
@Internal
public final class UnsetFields {

    /** How an unset {@linkplain #automatic automatic} field is written. */
    public static final String AUTO = "auto";

    /** Every field is set. */
    public static final UnsetFields NONE = of();

    private final Set<String> names;
    private final boolean areAutomatic;

    private UnsetFields(Collection<String> names, boolean areAutomatic) {
        this.names = Collections.unmodifiableSet(new TreeSet<>(names));
        this.areAutomatic = areAutomatic;
    }

    /** Fields that mean the same whether or not they are set to their default. They affect neither equality nor the text. */
    public static UnsetFields of(String... names) {
        return new UnsetFields(List.of(names), false);
    }

    /** Fields whose meaning is derived from the context until they are set. They are written as {@value #AUTO}. */
    public static UnsetFields automatic(String... names) {
        return new UnsetFields(List.of(names), true);
    }

    /** The names of the fields of a record class that accept {@value #AUTO}. */
    public static Set<String> automaticIn(Class<?> recordClass) {
        RecordType type = RecordType.of(recordClass);
        return type.unset(type.defaults()).automaticNames();
    }

    /** Whether the field is unset. */
    public boolean contains(String name) {
        return names.contains(name);
    }

    /** These fields after one has been set. */
    public UnsetFields without(String name) {
        return new UnsetFields(
                names.stream().filter(other -> !other.equals(name)).toList(), areAutomatic);
    }

    /** These fields after one has been reset to {@value #AUTO}. */
    UnsetFields withAutomatic(String name) {
        return new UnsetFields(Stream.concat(names.stream(), Stream.of(name)).toList(), true);
    }

    Set<String> automaticNames() {
        return areAutomatic ? names : Collections.emptySet();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UnsetFields that && automaticNames().equals(that.automaticNames());
    }

    @Override
    public int hashCode() {
        return automaticNames().hashCode();
    }

    @Override
    public String toString() {
        return automaticNames().toString();
    }
}
