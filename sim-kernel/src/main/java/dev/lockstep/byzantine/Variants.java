package dev.lockstep.byzantine;

import dev.lockstep.byzantine.Mutator.Mutant;
import dev.lockstep.byzantine.RecordType.Field;
import dev.lockstep.node.Message;
import dev.lockstep.random.Mix;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Derives from a message another one of the same round, which conflicts with it. Half are single mutations. The others
 * carry the content of an earlier message into the current round, such as a proposal that extends an old block. Its
 * fields are then consistent with each other, which independent edits rarely achieve.
 */
final class Variants {

    private static final int ATTEMPTS = 4;

    private final MessageSchema schema;
    private final int self;
    private final MutationCorpus corpus;

    Variants(MessageSchema schema, int self) {
        this.schema = schema;
        this.self = self;
        this.corpus = new MutationCorpus(schema, true);
    }

    void sent(Message message) {
        corpus.sent(message);
    }

    void received(Message message, boolean isFromReplica) {
        corpus.received(message, isFromReplica);
    }

    /** Returns a variant, or the original if none was found. */
    Message of(Message original, long key) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long bits = Mix.mix(key, attempt);
            Message variant = (key & 1) == 0 ? mutated(original, bits) : spliced(original, bits);
            if (variant != null && !variant.equals(original)) {
                return variant;
            }
        }
        return original;
    }

    private @Nullable Message mutated(Message original, long bits) {
        Mutant mutant = new Mutator(schema, corpus, self, bits, true).mutate(original);
        return mutant != null && MessageRound.of(mutant.message()).equals(MessageRound.of(original))
                ? mutant.message()
                : null;
    }

    private @Nullable Message spliced(Message original, long bits) {
        Message earlier = corpus.messageLike(original, bits);
        Record round = MessageRound.holder(original);
        try {
            return earlier != null
                            && round != null
                            && splice(original, earlier, round, Mix.mix64(bits)) instanceof Message variant
                            && variant.contentHash() != original.contentHash()
                            && variant.sizeBytes() >= 0
                    ? variant
                    : null;
        } catch (RuntimeException unrepresentable) {
            return null;
        }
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
