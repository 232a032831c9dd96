package dev.lockstep.byzantine;

import dev.lockstep.byzantine.MessageSchema.Fixed;
import dev.lockstep.byzantine.MessageSchema.Signed;
import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Derives from a message others that a receiver must ignore, and that their sender does not act upon. */
record Decoys(MessageSchema schema, int self, int replicas) {

    private static final int ATTEMPTS = 4;

    /** Returns copies under other names, with the signature of an earlier message, or with an extreme number. */
    List<Message> of(Message original, @Nullable Message earlier, long key) {
        try {
            List<Message> decoys = switch ((int) Draws.below(key, 4)) {
                case 0 -> underOtherNames(original);
                case 1 -> withSignatureOf(earlier, original);
                default -> List.of();
            };
            return decoys.isEmpty() ? withExtremeNumber(original, key) : decoys;
        } catch (RuntimeException unrepresentable) {
            // a message that cannot be built, hashed or sized cannot be sent either
            return List.of();
        }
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

    private List<Message> withSignatureOf(@Nullable Message earlier, Message original) {
        if (!(original instanceof Record parts && earlier instanceof Record earlierParts)) {
            return List.of();
        }
        RecordType type = RecordType.of(parts);
        @Nullable Object[] values = type.values(parts);
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null && schema.of(values[i]) instanceof Fixed fixed && fixed.signer() != null) {
                values[i] = type.values(earlierParts)[i];
            }
        }
        return type.create(values) instanceof Message decoy && !decoy.equals(original) ? List.of(decoy) : List.of();
    }

    private List<Message> withExtremeNumber(Message original, long key) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Message decoy = (Message) extreme(original, Mix.mix(key, attempt));
            if (decoy.contentHash() != original.contentHash() && decoy.sizeBytes() >= 0) {
                return List.of(decoy);
            }
        }
        return List.of();
    }

    /** Follows a random path, and replaces the number at its end, if there is one. */
    private Object extreme(Object value, long bits) {
        if (value instanceof Long || value instanceof Integer) {
            long max = value instanceof Long ? Long.MAX_VALUE : Integer.MAX_VALUE;
            long[] extremes = {-max - 1, -1, ((Number) value).longValue() + 1_000, max / 2, max};
            long chosen = extremes[(int) Draws.below(bits, extremes.length)];
            return value instanceof Long ? (Object) chosen : (Object) (int) chosen;
        }
        List<@Nullable Object> parts = new ArrayList<>(schema.editableParts(value, self));
        int index = parts.isEmpty() ? 0 : (int) Draws.below(bits, parts.size());
        Object part = parts.isEmpty() ? null : parts.get(index);
        if (part == null) {
            return value;
        }
        parts.set(index, extreme(part, Mix.mix64(bits)));
        return schema.withParts(value, parts, self);
    }
}
