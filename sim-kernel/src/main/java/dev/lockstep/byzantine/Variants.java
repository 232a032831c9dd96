package dev.lockstep.byzantine;

import dev.lockstep.byzantine.MessageSchema.Signed;
import dev.lockstep.byzantine.Mutator.Mutant;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Derives from a message others of the same round, which conflict with it. Half come from the {@link Mutator} and half from
 * the {@link Splicer}. Half of each then pass through the {@link Rehasher}.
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
        this.schema = schema;
        this.validOnly = schema.withoutInvalidSignatures();
        this.self = self;
        this.replicas = replicas;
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
        if (Draws.below(Mix.mix64(key), IMPERSONATION_ONE_IN) == 0) {
            List<Message> copies = underOtherNames(original);
            if (!copies.isEmpty()) {
                copies.add(original);
                return copies;
            }
        }
        List<Message> variants = new ArrayList<>();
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
        return schema.editableParts(Envelope.open(message), self).stream()
                .anyMatch(part ->
                        part != null && !schema.editableParts(part, self).isEmpty());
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
                variant = new Rehasher(schema, self).rehashed(original, variant);
            }
            return variant != null && variant.contentHash() != original.contentHash() && variant.sizeBytes() >= 0
                    ? variant
                    : null;
        } catch (RuntimeException unrepresentable) {
            // a message that cannot be built, hashed or sized cannot be sent either
            return null;
        }
    }

    private @Nullable Message mutated(Message original, long bits) {
        Mutant mutant = new Mutator((bits & 3) == 0 ? schema : validOnly, corpus, self, bits, true).mutate(original);
        return mutant != null && MessageRound.of(mutant.message()).equals(MessageRound.of(original))
                ? mutant.message()
                : null;
    }

    private @Nullable Message spliced(Message original, long bits) {
        Message earlier = corpus.messageLike(original, bits);
        return earlier == null ? null : new Splicer(schema, self).spliced(original, earlier, Mix.mix64(bits));
    }
}
