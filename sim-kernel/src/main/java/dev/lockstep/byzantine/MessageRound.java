package dev.lockstep.byzantine;

import dev.lockstep.byzantine.RecordType.Field;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the round to which a message belongs, without knowing its protocol. The round consists of the integer fields with
 * a name such as {@code view} or {@code height}, in the outermost record that has any. Deeper ones usually belong to the
 * certificate of an earlier round.
 */
@Internal
public final class MessageRound {

    private static final String POSITION = "height|slot|seq|sequence|index|instance";
    private static final Pattern NAME = Pattern.compile(
            "(?:new|next)?(view|round|epoch|term|ballot|" + POSITION + ")(?:number|num|no|id)?",
            Pattern.CASE_INSENSITIVE);
    private static final int MAX_DEPTH = 4;

    /** For each record class, the name of the part of a round that each field is, or an empty string. Empty if none is. */
    private static final ClassValue<List<String>> NAMES = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            List<String> names = RecordType.of(type).fields().stream()
                    .map(MessageRound::nameOf)
                    .toList();
            return names.stream().allMatch(String::isEmpty) ? List.of() : names;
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
        long hash = 0;
        for (Map.Entry<String, Long> field : fieldsOf(holder).entrySet()) {
            hash += Mix.mix(ContentHash.hash(field.getKey()), field.getValue());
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
            return type == Object.class
                    || type == Record.class
                    || (type.isInterface() && type.getClassLoader() != null);
        }
        return depth > 0
                && RecordType.of(type).fields().stream()
                        .anyMatch(field -> isRound(field) || mayHaveRound(field.type(), depth - 1));
    }

    /** Returns whether the round of a record is that of another, or a part of it, such as its height. */
    static boolean agree(Record part, Record whole) {
        return fieldsOf(whole).entrySet().containsAll(fieldsOf(part).entrySet());
    }

    /** Returns whether a field is part of the round of its record. */
    static boolean isRound(Field field) {
        return !nameOf(field).isEmpty();
    }

    /** Returns whether a field is a position in the log, rather than an attempt to fill it. */
    static boolean isPosition(Field field) {
        return nameOf(field).matches(POSITION);
    }

    private static String nameOf(Field field) {
        Matcher matcher = NAME.matcher(field.name());
        return (field.type() == long.class || field.type() == int.class) && matcher.matches()
                ? matcher.group(1).toLowerCase(Locale.ROOT)
                : "";
    }

    private static Map<String, Long> fieldsOf(Record holder) {
        List<String> names = NAMES.get(holder.getClass());
        @Nullable Object[] values = RecordType.of(holder).values(holder);
        Map<String, Long> fields = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            if (!names.get(i).isEmpty() && values[i] instanceof Number number) {
                fields.put(names.get(i), number.longValue());
            }
        }
        return fields;
    }

    /** Returns the outermost record with a round, or null. */
    static @Nullable Record holder(Object value) {
        Object root = value instanceof Message message ? Envelope.open(message) : value;
        List<Record> level = root instanceof Record parts ? List.of(parts) : List.of();
        for (int depth = 0; depth < MAX_DEPTH && !level.isEmpty(); depth++) {
            List<Record> next = new ArrayList<>();
            for (Record candidate : level) {
                if (!NAMES.get(candidate.getClass()).isEmpty()) {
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
