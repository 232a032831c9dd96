package dev.lockstep.byzantine;

import dev.lockstep.byzantine.MessageSchema.Fixed;
import dev.lockstep.byzantine.RecordType.Field;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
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

    /**
     * Returns a message that takes two or more fields from a record of another type, such as the block and the certificate of a
     * decision; null if no donor has that many.
     */
    @SuppressWarnings("ReferenceEquality")
    @Nullable
    Message grafted(Message original, List<Record> donors, long bits) {
        return graft(original, donors, bits) instanceof Message message && message != original ? message : null;
    }

    private Object graft(Object value, List<Record> donors, long bits) {
        List<@Nullable Object> parts = new ArrayList<>(schema.editableParts(value, self));
        Record target = schema.partsOf(value);
        if (target == null || parts.isEmpty()) {
            return value;
        } else if (value instanceof Envelope envelope) {
            parts.set(parts.indexOf(envelope.value()), graft(envelope.value(), donors, bits));
            return schema.withParts(value, parts, self);
        }
        List<List<@Nullable Object>> grafts = new ArrayList<>();
        for (Record donor : donors) {
            List<@Nullable Object> grafted = new ArrayList<>(parts);
            if (donor.getClass() != target.getClass() && takeFields(RecordType.of(target), donor, grafted) >= 2) {
                grafts.add(grafted);
            }
        }
        return grafts.isEmpty()
                ? value
                : schema.withParts(value, grafts.get((int) Draws.below(bits, grafts.size())), self);
    }

    /** Gives each field the donor's record of its type, and returns how many have one. */
    private static int takeFields(RecordType target, Record donor, List<@Nullable Object> values) {
        int taken = 0;
        for (Object part : RecordType.of(donor).values(donor)) {
            int[] positions =
                    part instanceof Record given ? target.positionsOf(field -> field.accepts(given)) : new int[0];
            if (positions.length > 0) {
                values.set(positions[0], part);
                taken++;
            }
        }
        return taken;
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
        boolean takesAll = (bits & 0x30) != 0;
        boolean keepsPosition = (bits & 3) != 0;
        for (int i = 0; i < values.length; i++) {
            Field field = type.fields().get(i);
            Object value = values[i];
            Object old = earlierValues[i];
            // a part of the round may also be replaced whole, unless it is the only one that names the round
            boolean isEntered = (bits & 12) != 0 || !parts.equals(MessageRound.holder(parts));
            if (value != null && old != null && value.getClass() == old.getClass() && isEntered && isOf(round, value)) {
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
