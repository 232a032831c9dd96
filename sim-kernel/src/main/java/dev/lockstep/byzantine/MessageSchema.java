package dev.lockstep.byzantine;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.QuorumRpc;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Declares which parts of a protocol's messages are signed. A Byzantine node can use any signed value that it has seen or
 * can sign itself, and no other. An undeclared type is assumed to be signed by another node and is only copied whole.
 * {@link StructuralMutation#of} applies a schema to all behaviours of a protocol.
 *
 * <p>A declaration covers the subtypes of its type, and the first matching declaration applies. Instances are
 * immutable; each method returns an extended copy.
 */
public final class MessageSchema {

    /** The schema without declarations. */
    public static final MessageSchema EMPTY = new MessageSchema(List.of());

    private final List<Declaration> declarations;
    /** Whether a node may change a value of another node, so that its signature no longer matches. */
    private final boolean allowsInvalid;

    private MessageSchema(List<Declaration> declarations) {
        this(declarations, true);
    }

    private MessageSchema(List<Declaration> declarations, boolean allowsInvalid) {
        this.declarations = declarations;
        this.allowsInvalid = allowsInvalid;
    }

    /**
     * Declares records that any node can construct with any content. This includes messages that are authenticated only
     * by their channel.
     *
     * @throws IllegalArgumentException if a type is neither a record nor an interface, or an earlier declaration covers
     *     it
     */
    public MessageSchema unsigned(Class<?>... types) {
        MessageSchema schema = this;
        for (Class<?> type : types) {
            schema = schema.with(new Unsigned(requireRecords(type)));
        }
        return schema;
    }

    /**
     * Declares records that are treated as signed by the node they name, although receivers verify nothing. A Byzantine
     * node changes only its own records, and never their signer.
     *
     * @throws IllegalArgumentException under the same conditions as {@link #unsigned}
     */
    public <T> MessageSchema signed(Class<T> type, ToIntFunction<? super T> signer) {
        return with(new Signed(requireRecords(type), value -> signer.applyAsInt(type.cast(value)), null));
    }

    /**
     * Declares records with a signature or MAC that receivers verify against the content. A Byzantine node may change
     * any of them. It re-signs its own records, while those of other nodes retain their old signature.
     *
     * @param sign returns the record with a valid signature; Lockstep sends its result only if the signer is the Byzantine node
     * @throws IllegalArgumentException under the same conditions as {@link #unsigned}
     */
    public <T> MessageSchema signed(Class<T> type, ToIntFunction<? super T> signer, UnaryOperator<T> sign) {
        return with(new Signed(
                requireRecords(type),
                value -> signer.applyAsInt(type.cast(value)),
                value -> sign.apply(type.cast(value))));
    }

    /**
     * Declares an unsigned class that is not a record, with conversions to and from a record of its parts.
     *
     * @throws IllegalArgumentException if an earlier declaration covers the type
     */
    public <T, R extends Record> MessageSchema converted(
            Class<T> type, Class<R> parts, Function<T, R> toParts, Function<R, T> fromParts) {
        return with(new Converted(
                type, value -> toParts.apply(type.cast(value)), value -> fromParts.apply(parts.cast(value))));
    }

    /**
     * Declares a type whose values are never changed or replaced, such as a MAC that is not bound to the content.
     *
     * @throws IllegalArgumentException if an earlier declaration covers the type
     */
    public MessageSchema fixed(Class<?> type) {
        return with(new Fixed(type, null));
    }

    /**
     * Declares the type of your signatures. A Byzantine node never changes one, and can send that of another node only
     * if it has seen it.
     *
     * @throws IllegalArgumentException if an earlier declaration covers the type
     */
    public <T> MessageSchema signature(Class<T> type, ToIntFunction<? super T> signer) {
        return with(new Fixed(type, value -> signer.applyAsInt(type.cast(value))));
    }

    /** Declares the type that holds the content hash of a message. Mutation replaces it whole, and any node can compute one. */
    @Internal
    public <T extends Message> MessageSchema digest(Class<T> type, LongFunction<T> ofHash) {
        return with(new Digests(type, ofHash::apply));
    }

    /** Declares all remaining records {@linkplain #unsigned unsigned}. */
    @Internal
    public MessageSchema unsignedOtherwise() {
        return with(new Unsigned(Record.class));
    }

    /** Returns the declaration that applies to a value, or null if the value can only be copied whole. */
    @Nullable
    Declaration of(Object value) {
        for (Declaration declaration : declarations) {
            if (declaration.type().isInstance(value)) {
                return declaration instanceof Digests ? null : declaration;
            }
        }
        return null;
    }

    /** Returns whether values of a class have parts that no behaviour can change, although no declaration asks for that. */
    @Internal
    public boolean overlooks(Class<?> type) {
        Declaration first = declarations.stream()
                .filter(declaration -> declaration.type().isAssignableFrom(type))
                .findFirst()
                .orElse(null);
        return type.isRecord()
                ? first == null && !RecordType.of(type).fields().isEmpty()
                : !type.isEnum() && (first == null || first instanceof Unsigned || first instanceof Signed);
    }

    /** Returns the record that holds the parts of a value, or null if it has none. */
    @Nullable
    Record partsOf(Object value) {
        if (of(value) instanceof Converted converted) {
            return converted.toParts().apply(value);
        }
        return value instanceof Record parts ? parts : null;
    }

    /** Returns a number or digest with its content hash replaced as mapped; any other value unchanged. */
    Object rehash(Object value, Map<Long, Long> hashes) {
        if (value instanceof Long hash) {
            return hashes.getOrDefault(hash, hash);
        }
        for (Declaration declaration : declarations) {
            if (declaration instanceof Digests digests && digests.type.isInstance(value)) {
                Long replacement = hashes.get(((Message) value).contentHash());
                return replacement == null ? value : digests.ofHash.apply(replacement);
            }
        }
        return value;
    }

    /** Returns the node that has signed a value, or {@code otherwise} if it is not declared to be signed. */
    int signerOf(Object value, int otherwise) {
        Declaration declaration = of(value);
        if (declaration instanceof Signed signed) {
            return signed.signer().applyAsInt(value);
        }
        return declaration instanceof Fixed fixed && fixed.signer() != null
                ? fixed.signer().applyAsInt(value)
                : otherwise;
    }

    /** Returns a copy in which Lockstep's own wrappers of messages are unsigned, unless they are declared otherwise. */
    MessageSchema withUnsignedWrappers() {
        List<Declaration> all = new ArrayList<>(declarations);
        all.addAll(List.of(new Unsigned(QuorumRpc.Request.class), new Unsigned(QuorumRpc.Reply.class)));
        return new MessageSchema(List.copyOf(all));
    }

    MessageSchema withoutInvalidSignatures() {
        return new MessageSchema(declarations, false);
    }

    boolean isForeign(Object value, int self) {
        return signerOf(value, self) != self;
    }

    /** Returns whether a node may change the parts of a value. If receivers verify, the result need not be valid. */
    boolean isEditable(Object value, int self) {
        Declaration declaration = of(value);
        if (declaration instanceof Signed signed) {
            return (allowsInvalid && signed.sign() != null) || !isForeign(value, self);
        }
        return declaration == null ? value instanceof Containers.Entry : !(declaration instanceof Fixed);
    }

    /** Rebuilds a value or a list from new {@link #editableParts}. */
    Object withParts(Object original, List<@Nullable Object> parts, int self) {
        return original instanceof List
                ? Collections.unmodifiableList(parts)
                : rebuild(original, parts.toArray(), self);
    }

    /** Returns the parts of a value that a node may change, or the elements of a list. */
    List<?> editableParts(Object value, int self) {
        Record parts = partsOf(value);
        if (parts != null && isEditable(value, self)) {
            return Arrays.asList(RecordType.of(parts).values(parts));
        }
        return value instanceof List<?> elements ? elements : List.of();
    }

    /**
     * Rebuilds a value with new {@linkplain #partsOf parts}, and signs it if it is this node's. Returns the original if the
     * result would be a forgery or its constructor rejects it.
     */
    Object rebuild(Object original, @Nullable Object[] values, int self) {
        Declaration declaration = of(original);
        Class<?> type = declaration instanceof Converted converted
                ? converted.toParts().apply(original).getClass()
                : original.getClass();
        Record built = RecordType.of(type).create(values);
        if (built == null) {
            return original;
        } else if (declaration instanceof Converted converted) {
            return converted.fromParts().apply(built);
        } else if (declaration instanceof Signed signed) {
            UnaryOperator<Object> sign = signed.sign();
            if (isForeign(built, self)) {
                return sign == null || !allowsInvalid ? original : built;
            }
            return sign == null ? built : sign.apply(built);
        }
        return built;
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

    /** A signed type. {@code sign} is null if receivers verify nothing. */
    record Signed(
            Class<?> type,
            ToIntFunction<Object> signer,
            @Nullable UnaryOperator<Object> sign) implements Declaration {}

    record Converted(Class<?> type, Function<Object, Record> toParts, Function<Object, Object> fromParts)
            implements Declaration {}

    /** A type whose values never change. {@code signer} is null unless they are signatures. */
    record Fixed(Class<?> type, @Nullable ToIntFunction<Object> signer) implements Declaration {}

    private record Digests(Class<?> type, LongFunction<Message> ofHash) implements Declaration {}
}
