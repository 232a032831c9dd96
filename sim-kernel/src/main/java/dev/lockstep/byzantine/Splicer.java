package dev.lockstep.byzantine;

import dev.lockstep.byzantine.MessageSchema.Fixed;
import dev.lockstep.byzantine.RecordType.Field;
import dev.lockstep.node.Message;
import dev.lockstep.random.Mix;
import org.jspecify.annotations.Nullable;

/**
 * Carries the content of an earlier message into the current round, such as a proposal that extends an old block. Its
 * fields are then consistent with each other, which independent edits rarely achieve.
 */
record Splicer(MessageSchema schema, int self) {

    /** Returns a message with the round of the original and content of the earlier one, or null if it has no round. */
    @Nullable
    Message spliced(Message original, Message earlier, long bits) {
        Record round = MessageRound.holder(original);
        return round == null ? null : (Message) splice(original, earlier, round, bits);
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
            } else if (isReplaceable(value)
                    && !(MessageRound.isRound(field) && (keepsPosition || !MessageRound.isPosition(field)))
                    && (takesAll || (Mix.mix(bits, i) & 1) == 0)) {
                values[i] = old;
            }
        }
        return schema.rebuild(current, values, self);
    }

    /** A signature may be replaced by one that the node has seen, unlike other fixed values, which do not cover the content. */
    private boolean isReplaceable(@Nullable Object value) {
        return value == null
                || !(value.equals(self) || (schema.of(value) instanceof Fixed fixed && fixed.signer() == null));
    }

    /** Returns whether a part belongs to the round itself, like its block and unlike the certificate of an earlier one. */
    private static boolean isOf(Record round, Object part) {
        Record holder = part instanceof Record parts ? MessageRound.holder(parts) : null;
        return holder != null && MessageRound.agree(holder, round);
    }
}
