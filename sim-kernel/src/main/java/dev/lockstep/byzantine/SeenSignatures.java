package dev.lockstep.byzantine;

import dev.lockstep.byzantine.MessageSchema.Signed;
import dev.lockstep.check.FailedCode;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.node.Message;
import dev.lockstep.node.Storage;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds a protocol's own behaviour to the rule of the adversary: it can use any signed value that it has seen or can sign
 * itself, and no other. The generic behaviours obey the rule by construction, through {@link MessageSchema#rebuild}.
 *
 * <p>The signed values of other nodes are remembered in a Bloom filter. That bounds the memory, and errs only towards
 * allowing a message: after a million values, one forgery in seven is missed.
 */
@LookupOnly("objects are only tested for having been examined")
final class SeenSignatures {

    private static final int FILTER_BITS = 1 << 22;
    private static final int MIN_EXAMINED = 1 << 12;

    private final MessageSchema schema;
    private final int self;
    private final boolean signsForAnyNode;
    private final BitSet seen = new BitSet();
    /** Recent objects whose parts are all in the filter, so that a chain of blocks is not followed to its start each time. */
    private final Set<Object> examined = identitySet();

    /** Grows to twice the largest object shown, or each checkpoint would walk the whole state again. */
    private int maxExamined = MIN_EXAMINED;

    private @Nullable Message lastAllowed;

    /** Gives any signed value a content hash. */
    private record Hashed(Object value) implements Message {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    /**
     * Creates the memory of one behaviour.
     *
     * @param signsForAnyNode whether the schema's signing functions use no key, and so reveal which signatures are valid
     */
    SeenSignatures(MessageSchema schema, int self, boolean signsForAnyNode) {
        this.schema = schema;
        this.self = self;
        this.signsForAnyNode = signsForAnyNode;
    }

    /** Remembers the signed values in something that the behaviour is shown. */
    void add(Object shown) {
        if (examined.size() > maxExamined) {
            examined.clear();
        }
        int before = examined.size();
        Deque<Object> open = new ArrayDeque<>();
        for (Object part = shown; part != null; part = open.poll()) {
            if (examined.add(part)) {
                if (schema.isForeign(part, self)) {
                    long hash = hashOf(part);
                    seen.set(bit(hash));
                    seen.set(bit(Mix.mix64(hash)));
                }
                Parts.forEach(part, open::push);
            }
        }
        maxExamined = Math.max(maxExamined, 2 * (examined.size() - before));
    }

    /**
     * Checks a message that the behaviour sends.
     *
     * @throws dev.lockstep.check.InvariantViolation if the message contains a forgery
     */
    @SuppressWarnings("ReferenceEquality") // the receivers of a broadcast share one object
    void check(String behaviour, Message message) {
        if (message == lastAllowed) {
            return;
        }
        Object forgery = forgeryIn(message);
        if (forgery != null) {
            throw FailedCode.ofForgery(self, behaviour, forgery, schema.signerOf(forgery, self));
        }
        lastAllowed = message;
    }

    /** Remembers the signed values on a disk. */
    void addAll(Storage disk) {
        for (String cell : disk.cells()) {
            Object value = disk.get(cell, Object.class);
            if (value != null) {
                add(value);
            }
        }
        for (long position = disk.firstPosition(); position < disk.endPosition(); position++) {
            add(disk.read(position));
        }
    }

    private @Nullable Object forgeryIn(Message message) {
        Set<Object> visited = identitySet();
        Deque<Object> open = new ArrayDeque<>();
        for (Object part = message; part != null; part = open.poll()) {
            if (examined.contains(part) || !visited.add(part)) {
                continue;
            }
            if (schema.isForeign(part, self) && looksAuthentic(part) && !hasSeen(part)) {
                return part;
            }
            Parts.forEach(part, open::push);
        }
        return null;
    }

    /** A value whose signature does not match is no forgery, but a test of the receiver's verification. */
    private boolean looksAuthentic(Object foreign) {
        if (!(schema.of(foreign) instanceof Signed signed) || signed.sign() == null) {
            return true;
        }
        try {
            return signsForAnyNode && signed.sign().apply(foreign).equals(foreign);
        } catch (RuntimeException cannotSign) {
            return false;
        }
    }

    private boolean hasSeen(Object signed) {
        long hash = hashOf(signed);
        return seen.get(bit(hash)) && seen.get(bit(Mix.mix64(hash)));
    }

    private static long hashOf(Object signed) {
        try {
            return new Hashed(signed).contentHash();
        } catch (IllegalStateException noContentHash) {
            return Mix.mix64(signed.hashCode());
        }
    }

    private static int bit(long hash) {
        return (int) Draws.below(hash, FILTER_BITS);
    }

    private static Set<Object> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }
}
