package dev.lockstep.data;

import dev.lockstep.node.Automatic;
import dev.lockstep.node.AutomaticFields;
import dev.lockstep.node.Internal;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the fields of a record that the user left unset, as opposed to setting them to their default. It is the
 * record's last component and is not serialized. {@link LockstepMapper} and {@link RecordCopy} remove each field that
 * they assign. It can also carry values that are no fields of the record.
 */
@Internal
public final class UnsetFields {

    /** The serialized value of an unset {@linkplain #automatic automatic} field. */
    public static final String AUTO = "auto";

    /** The empty set: every field is set. */
    public static final UnsetFields NONE = of();

    private final Set<String> names;
    private final Set<String> automatic;
    private final List<String> builtIn;
    private final List<Record> attachments;

    private UnsetFields(
            Collection<String> names, Collection<String> automatic, List<String> builtIn, List<Record> attachments) {
        this.attachments = attachments;
        this.builtIn = List.copyOf(builtIn);
        this.names = Collections.unmodifiableSet(new TreeSet<>(names));
        this.automatic = Collections.unmodifiableSet(new TreeSet<>(automatic));
    }

    /** Returns unset fields that mean the same as their default. They affect neither equality nor serialization. */
    public static UnsetFields of(String... names) {
        return new UnsetFields(List.of(names), List.of(), List.of(), List.of());
    }

    /**
     * Returns unset fields whose value is derived from context until they are set. They are serialized as
     * {@value #AUTO}.
     */
    public static UnsetFields automatic(String... names) {
        return new UnsetFields(List.of(), List.of(names), List.of(), List.of());
    }

    /** Returns the names of the fields of a record class that accept {@value #AUTO}. */
    public static Set<String> automaticIn(Class<?> recordClass) {
        return RecordType.of(recordClass).components().stream()
                .filter(component -> component.isAnnotationPresent(Automatic.class))
                .map(RecordComponent::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether a component only tracks which of the others are set, and so is no field of a document. */
    public static boolean isTracker(RecordComponent component) {
        return component.getType() == UnsetFields.class || component.getType() == AutomaticFields.class;
    }

    /** Returns whether the field is unset. */
    public boolean contains(String name) {
        return names.contains(name) || automatic.contains(name);
    }

    /** Returns a copy in which a field is set. The path is its name, or leads to a part of it. */
    public UnsetFields without(String path) {
        if (names.isEmpty() && automatic.isEmpty() && builtIn.isEmpty()) {
            return this;
        }
        String name = path.contains(".") ? path.substring(0, path.indexOf('.')) : path;
        return new UnsetFields(
                names.stream()
                        .filter(other -> !other.equals(name) && !other.startsWith(name + "."))
                        .toList(),
                automatic.stream().filter(other -> !other.equals(name)).toList(),
                builtIn.stream().filter(field -> !overlaps(field, path)).toList(),
                attachments);
    }

    /** Returns a copy in which parts of a field are unset, until anything is assigned to that field. */
    public UnsetFields withParts(List<String> paths) {
        return new UnsetFields(Stream.concat(names.stream(), paths.stream()).toList(), automatic, builtIn, attachments);
    }

    /** Returns the paths of the unset parts of a field. */
    public List<String> partsOf(String name) {
        return names.stream().filter(path -> path.startsWith(name + ".")).toList();
    }

    /** Returns a copy in which {@code name} is reset to {@value #AUTO}. */
    public UnsetFields withAutomatic(String name) {
        return new UnsetFields(
                names, Stream.concat(automatic.stream(), Stream.of(name)).toList(), builtIn, attachments);
    }

    /** Returns a copy with fields that have built-in values until they are set. They affect neither equality nor serialization. */
    public UnsetFields withBuiltIn(List<String> paths) {
        return new UnsetFields(names, automatic, paths, attachments);
    }

    /** Returns whether a field of {@link #withBuiltIn} is still unset. */
    public boolean isBuiltIn(String path) {
        return builtIn.contains(path);
    }

    private static boolean overlaps(String field, String assigned) {
        String dotted = assigned.replace('[', '.').replace("]", "");
        return (field + ".").startsWith(dotted + ".") || dotted.startsWith(field + ".");
    }

    /** Returns a copy that carries a value instead of any other of its type. It affects neither equality nor serialization. */
    public UnsetFields attaching(Record value) {
        Stream<Record> others = attachments.stream().filter(other -> other.getClass() != value.getClass());
        List<Record> all = Stream.concat(others, Stream.of(value)).toList();
        return new UnsetFields(names, automatic, builtIn, all);
    }

    /** Returns a copy that has the attachments and the built-in fields of another instead of its own. */
    public UnsetFields withAttachmentsOf(UnsetFields other) {
        return new UnsetFields(names, automatic, other.builtIn, other.attachments);
    }

    /** Returns the last argument of {@link #attaching} that has this type. */
    public <T extends Record> Optional<T> attached(Class<T> type) {
        return attachments.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /**
     * Returns a copy that records a field as stated by a {@code with} method, which the value of {@code withLoss(0)} does not show. That
     * affects neither equality nor serialization.
     */
    public UnsetFields stating(String name) {
        return attaching(new Stated(
                Stream.concat(stated().stream(), Stream.of(name)).distinct().toList()));
    }

    /** Returns the fields that a record {@linkplain #stating states}. An equal record may state others. */
    public static List<String> statedBy(Record value) {
        return RecordType.of(value.getClass()).unset(value).stated();
    }

    private List<String> stated() {
        return attached(Stated.class).map(Stated::names).orElse(List.of());
    }

    private record Stated(List<String> names) {}

    Set<String> automaticNames() {
        return automatic;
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
