package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes the references to the changed parts of a message follow them. A certificate then matches its block, although its
 * signatures do not.
 */
record Rehasher(MessageSchema schema, int self) {

    /** Returns the variant with the new hash of each part that differs from the original. */
    Message rehashed(Message original, Message variant) {
        Map<Long, Long> hashes = new TreeMap<>();
        addChangedHashes(original, variant, hashes);
        return (Message) rehash(variant, hashes);
    }

    /** Maps the hash of each changed part to its new one. */
    @SuppressWarnings("ReferenceEquality")
    private void addChangedHashes(@Nullable Object before, @Nullable Object after, Map<Long, Long> hashes) {
        if (before == null || after == null || before == after) {
            return;
        } else if (before instanceof Message old && after instanceof Message changed) {
            hashes.put(old.contentHash(), changed.contentHash());
        }
        List<?> oldParts = schema.editableParts(before, self);
        List<?> newParts = schema.editableParts(after, self);
        for (int i = 0; i < Math.min(oldParts.size(), newParts.size()); i++) {
            addChangedHashes(oldParts.get(i), newParts.get(i), hashes);
        }
    }

    private Object rehash(Object value, Map<Long, Long> hashes) {
        List<?> parts = schema.editableParts(value, self);
        List<@Nullable Object> rehashed = new ArrayList<>();
        parts.forEach(part -> rehashed.add(part == null ? null : rehash(part, hashes)));
        if (rehashed.equals(parts)) {
            return schema.rehash(value, hashes);
        }
        return schema.withParts(value, rehashed, self);
    }
}
