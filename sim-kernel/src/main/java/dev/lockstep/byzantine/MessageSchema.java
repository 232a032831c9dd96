package dev.lockstep.byzantine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Declares which parts of a protocol's messages a Byzantine node can construct, for {@link StructuralMutation}. A type that is not
 * declared is assumed to be signed by another node: it is copied whole.
 *
 * <p>A declaration covers the subtypes of its type, and the first one that matches applies. Immutable.
 */
public final class MessageSchema {

    /** Declares nothing. */
    public static final MessageSchema EMPTY = new MessageSchema(List.of());

    private final List<Declaration> declarations;

    private MessageSchema(List<Declaration> declarations) {
        this.declarations = declarations;
    }

    /**
     * Records that any node can construct with any content. This includes messages that are authenticated only by their channel.
     *
     * @throws IllegalArgumentException if a type is a class but not a record, or an earlier declaration covers it
     */
    public MessageSchema unsigned(Class<?>... types) {
        MessageSchema schema = this;
        for (Class<?> type : types) {
            schema = schema.with(new Unsigned(requireRecords(type)));
        }
        return schema;
    }

    /**
     * Records that count as signed by the node they name, although receivers verify nothing. A node changes only its own, and never
     * their signer.
     *
     * @throws IllegalArgumentException as {@link #unsigned}
     */
    public <T> MessageSchema signed(Class<T> type, ToIntFunction<? super T> signer) {
        return with(new Signed(requireRecords(type), value -> signer.applyAsInt(type.cast(value)), null));
    }

    /**
     * Records with a signature or MAC that receivers verify against the content. A node may change any of them. It signs its own again;
     * those of other nodes keep their old signature.
     *
     * @param sign returns the record with a valid signature; called only if the signer is the Byzantine node
     * @throws IllegalArgumentException as {@link #unsigned}
     */
    public <T> MessageSchema signed(Class<T> type, ToIntFunction<? super T> signer, UnaryOperator<T> sign) {
        return with(new Signed(
                requireRecords(type),
                value -> signer.applyAsInt(type.cast(value)),
                value -> sign.apply(type.cast(value))));
    }

    /**
     * An unsigned class that is not a record, with conversions to and from a record of its parts.
     *
     * @throws IllegalArgumentException if an earlier declaration covers the type
     */
    public <T, R extends Record> MessageSchema converted(
            Class<T> type, Class<R> parts, Function<T, R> toParts, Function<R, T> fromParts) {
        return with(new Converted(
                type, value -> toParts.apply(type.cast(value)), value -> fromParts.apply(parts.cast(value))));
    }

    /**
     * A type that always stays in its record, such as a MAC that is not bound to the content.
     *
     * @throws IllegalArgumentException if an earlier declaration covers the type
     */
    public MessageSchema fixed(Class<?> type) {
        return with(new Fixed(type));
    }

    /** The declaration that applies to a value, or null. */
    @Nullable
    Declaration of(Object value) {
        for (Declaration declaration : declarations) {
            if (declaration.type().isInstance(value)) {
                return declaration;
            }
        }
        return null;
    }

    /** The record that holds the parts of a value, or null if it has none. */
    @Nullable
    Record partsOf(Object value) {
        if (of(value) instanceof Converted converted) {
            return converted.toParts().apply(value);
        }
        return value instanceof Record parts ? parts : null;
    }

    private MessageSchema with(Declaration added) {
        for (Declaration earlier : declarations) {
            if (earlier.type().isAssignableFrom(added.type())) {
                throw new IllegalArgumentException("type=" + added.type().getName() + " must be declared only once, and"
                        + " before its supertypes: " + earlier.type().getName() + " already covers it");
            }
        }
        List<Declaration> all = new ArrayList<>(declarations);
        all.add(added);
        return new MessageSchema(List.copyOf(all));
    }

    private static Class<?> requireRecords(Class<?> type) {
        if (!type.isRecord() && !type.isInterface()) {
            throw new IllegalArgumentException(
                    "type=" + type.getName() + " must be a record or an interface; declare a class with converted()");
        }
        return type;
    }

    sealed interface Declaration {
        Class<?> type();
    }

    record Unsigned(Class<?> type) implements Declaration {}

    /** {@code sign} is null if receivers verify nothing. */
    record Signed(
            Class<?> type,
            ToIntFunction<Object> signer,
            @Nullable UnaryOperator<Object> sign) implements Declaration {}

    record Converted(Class<?> type, Function<Object, Record> toParts, Function<Object, Object> fromParts)
            implements Declaration {}

    record Fixed(Class<?> type) implements Declaration {}
}
