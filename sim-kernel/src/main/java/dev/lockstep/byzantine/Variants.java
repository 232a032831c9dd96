package dev.lockstep.byzantine;

import dev.lockstep.byzantine.MessageSchema.Signed;
import dev.lockstep.byzantine.Mutator.Mutant;
import dev.lockstep.byzantine.RecordType.Field;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Derives from a message another one of the same round, which conflicts with it. Half are single mutations. The others
 * carry the content of an earlier message into the current round, such as a proposal that extends an old block. Its
 * fields are then consistent with each other, which independent edits rarely achieve.
 */
final class Variants {

    private static final int ATTEMPTS = 4;
    private static final int IMPERSONATION_ONE_IN = 6;

    private final MessageSchema schema;
    /** Most mutations leave the signed values of other nodes intact, because a receiver ignores an invalid message. */
    private final MessageSchema validOnly;

    private final int self;
    private final int replicas;
    private final MutationCorpus corpus;

    Variants(MessageSchema schema, int self, int replicas) {
        this.replicas = replicas;
        this.schema = schema;
        this.validOnly = schema.withoutInvalidSignatures();
        this.self = self;
        this.corpus = new MutationCorpus(schema, true, true);
    }

    void sent(Message message) {
        corpus.sent(message);
    }

    void received(Message message, boolean isFromReplica) {
        corpus.received(message, isFromReplica);
    }

    /**
     * Returns a few variants to send instead of a message, of which a receiver acts on the first that is valid. The
     * original follows them in half of the cases, and if there are none.
     */
    List<Message> of(Message original, long key) {
        List<Message> variants = new ArrayList<>();
        if (Draws.below(Mix.mix64(key), IMPERSONATION_ONE_IN) == 0) {
            variants.addAll(underOtherNames(original));
        }
        if (!variants.isEmpty()) {
            variants.add(original);
            return variants;
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long bits = Mix.key(key, attempt, 0, 0, 0);
            Message variant = variant(original, bits);
            if (variant != null && !variants.contains(variant)) {
                variants.add(variant);
            }
        }
        if (variants.isEmpty() || key < 0) {
            variants.add(original);
        }
        return variants;
    }

    /** Returns whether a message has records or lists within it, unlike a vote. */
    boolean isComposite(Message message) {
        return editableParts(Envelope.open(message)).stream()
                .anyMatch(part -> part != null && !editableParts(part).isEmpty());
    }

    /** Returns copies that name each other replica as the signer, with a signature that does not match. */
    private List<Message> underOtherNames(Message original) {
        List<Message> copies = new ArrayList<>();
        if (original instanceof Record parts && schema.of(original) instanceof Signed signed && signed.sign() != null) {
            RecordType type = RecordType.of(parts);
            for (int position : type.positionsOf(field -> field.type() == int.class)) {
                for (int replica = 0; replica < replicas; replica++) {
                    @Nullable Object[] values = type.values(parts);
                    values[position] = replica;
                    Record copy = type.create(values);
                    if (copy != null
                            && schema.signerOf(copy, self) != schema.signerOf(original, self)
                            && replica != self) {
                        copies.add((Message) copy);
                    }
                }
            }
        }
        return copies;
    }

    private @Nullable Message variant(Message original, long bits) {
        try {
            Message variant = bits < 0 ? mutated(original, bits) : spliced(original, bits);
            if (variant != null && Draws.below(Mix.mix64(bits), 2) == 0) {
                Map<Long, Long> hashes = new TreeMap<>();
                addChangedHashes(original, variant, hashes);
                variant = (Message) rehash(variant, hashes);
            }
            return variant != null && variant.contentHash() != original.contentHash() && variant.sizeBytes() >= 0
                    ? variant
                    : null;
        } catch (RuntimeException unrepresentable) {
            // a message that cannot be built, hashed or sized cannot be sent either
            return null;
        }
    }

    /** Maps the hash of each changed part to its new one. */
    private void addChangedHashes(@Nullable Object before, @Nullable Object after, Map<Long, Long> hashes) {
        if (before == null || after == null || before == after) {
            return;
        } else if (before instanceof Message old && after instanceof Message changed) {
            hashes.put(old.contentHash(), changed.contentHash());
        }
        List<?> oldParts = editableParts(before);
        List<?> newParts = editableParts(after);
        for (int i = 0; i < Math.min(oldParts.size(), newParts.size()); i++) {
            addChangedHashes(oldParts.get(i), newParts.get(i), hashes);
        }
    }

    /** Makes the references to changed parts follow them. A certificate then matches its block, although its signatures do not. */
    private Object rehash(Object value, Map<Long, Long> hashes) {
        List<?> parts = editableParts(value);
        List<@Nullable Object> rehashed = new ArrayList<>();
        parts.forEach(part -> rehashed.add(part == null ? null : rehash(part, hashes)));
        if (rehashed.equals(parts)) {
            return schema.rehash(value, hashes);
        }
        return value instanceof List
                ? Collections.unmodifiableList(rehashed)
                : schema.rebuild(value, rehashed.toArray(), self);
    }

    private List<?> editableParts(Object value) {
        Record parts = schema.partsOf(value);
        if (parts != null && schema.isEditable(value, self)) {
            return Arrays.asList(RecordType.of(parts).values(parts));
        }
        return value instanceof List<?> elements ? elements : List.of();
    }

    private @Nullable Message mutated(Message original, long bits) {
        Mutant mutant = new Mutator((bits & 3) == 0 ? schema : validOnly, corpus, self, bits, true).mutate(original);
        return mutant != null && MessageRound.of(mutant.message()).equals(MessageRound.of(original))
                ? mutant.message()
                : null;
    }

    private @Nullable Message spliced(Message original, long bits) {
        Message earlier = corpus.messageLike(original, bits);
        Record round = MessageRound.holder(original);
        return earlier == null || round == null ? null : (Message) splice(original, earlier, round, Mix.mix64(bits));
    }

    /** Replaces the fields of a value with those of an earlier one: all except its round and its sender, or some of them. */
    private Object splice(Object current, Object earlier, Record round, long bits) {
        Record parts = schema.partsOf(current);
        Record earlierParts = schema.partsOf(earlier);
        if (parts == null || earlierParts == null || !schema.isEditable(current, self)) {
            return current;
        }
        RecordType type = RecordType.of(parts);
        @Nullable Object[] values = type.values(parts);
        @Nullable Object[] earlierValues = type.values(earlierParts);
        boolean takesAll = (bits & 1) == 0;
        boolean keepsPosition = (bits & 2) == 0;
        for (int i = 0; i < values.length; i++) {
            Field field = type.fields().get(i);
            Object value = values[i];
            Object old = earlierValues[i];
            if (value != null && old != null && value.getClass() == old.getClass() && isOf(round, value)) {
                values[i] = splice(value, old, round, bits);
            } else if (!Objects.equals(value, self)
                    && !(MessageRound.isRound(field) && (keepsPosition || !MessageRound.isPosition(field)))
                    && (takesAll || (Mix.mix(bits, i) & 1) == 0)) {
                values[i] = old;
            }
        }
        return schema.rebuild(current, values, self);
    }

    /** Returns whether a part belongs to the round itself, like its block and unlike the certificate of an earlier one. */
    private static boolean isOf(Record round, Object part) {
        Record holder = part instanceof Record parts ? MessageRound.holder(parts) : null;
        return holder != null && MessageRound.agree(holder, round);
    }
}
