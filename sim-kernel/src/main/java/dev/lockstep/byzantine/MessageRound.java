package dev.lockstep.byzantine;

import java.util.stream.Stream;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the round to which a message belongs, without knowing its protocol. The round consists of the integer fields with
 * a name such as {@code view} or {@code height}, in the outermost record that has any. Deeper ones usually belong to the
 * certificate of an earlier round.
 */
@Internal
public final class MessageRound {

    private static final Pattern NAME = Pattern.compile(
            "(new|next)?(view|round|height|epoch|term|ballot|slot|seq|sequence|index|instance)(number|num|no|id)?");
    private static final int MAX_DEPTH = 4;

    private static final ClassValue<int[]> POSITIONS = new ClassValue<>() {
        @Override
        protected int[] computeValue(Class<?> type) {
            return RecordType.of(type).positionsOf(MessageRound::isRound);
        }
    };

    private MessageRound() {}

    /** Returns a hash that the messages of one round have in common, whatever their types; empty if there is no round. */
    @Internal
    public static OptionalLong of(Message message) {
        Record holder = holder(message);
        if (holder == null) {
            return OptionalLong.empty();
        }
        RecordType type = RecordType.of(holder);
        @Nullable Object[] values = type.values(holder);
        long hash = 0;
        for (int position : POSITIONS.get(holder.getClass())) {
            if (values[position] instanceof Number number) {
                String name =
                        NAME.matcher(lowerCase(type.fields().get(position))).replaceFirst("$2");
                hash += Mix.mix(ContentHash.hash(name), number.longValue());
            }
        }
        return OptionalLong.of(hash);
    }

    /** Returns false if no message of a class has a round. A field that may hold a value of any class may hold a round. */
    @Internal
    public static boolean mayHaveRound(Class<?> message) {
        return mayHaveRound(message, MAX_DEPTH);
    }

    private static boolean mayHaveRound(Class<?> type, int depth) {
        if (type.isSealed()) {
            return Stream.of(type.getPermittedSubclasses()).anyMatch(subtype -> mayHaveRound(subtype, depth));
        } else if (!type.isRecord()) {
            // the JDK's interfaces are collections, which are not searched
            return type == Object.class || type == Record.class || (type.isInterface() && type.getClassLoader() != null);
        }
        return depth > 0
                && RecordType.of(type).fields().stream()
                        .anyMatch(field -> isRound(field) || mayHaveRound(field.type(), depth - 1));
    }

    /** Returns whether a field is part of the round of its record. */
    static boolean isRound(RecordType.Field field) {
        return (field.type() == long.class || field.type() == int.class)
                && NAME.matcher(lowerCase(field)).matches();
    }

    private static String lowerCase(RecordType.Field field) {
        return field.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the outermost record with a round, or null. */
    static @Nullable Record holder(Message message) {
        List<Record> level = Envelope.open(message) instanceof Record parts ? List.of(parts) : List.of();
        for (int depth = 0; depth < MAX_DEPTH && !level.isEmpty(); depth++) {
            List<Record> next = new ArrayList<>();
            for (Record candidate : level) {
                if (POSITIONS.get(candidate.getClass()).length > 0) {
                    return candidate;
                }
                for (Object part : RecordType.of(candidate).values(candidate)) {
                    if (part instanceof Record nested) {
                        next.add(nested);
                    }
                }
            }
            level = next;
        }
        return null;
    }
}
