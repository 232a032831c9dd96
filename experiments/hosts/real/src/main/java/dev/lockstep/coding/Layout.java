package dev.lockstep.coding;

import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The fields or enum constants of one class, in the order in which a stream encodes them. A self-describing stream
 * contains this list before the first instance of the class, in the form {@code term:long votedFor:int command}.
 */
final class Layout {

    /** A field, with the name of its type if that is primitive, or an enum constant. */
    record Member(String name, String primitive) {
        static Member of(String name, Class<?> type) {
            return new Member(name, type.isPrimitive() ? type.getName() : "");
        }

        @Override
        public String toString() {
            return primitive.isEmpty() ? name : name + ":" + primitive;
        }
    }

    private final Class<?> type;
    private final List<Member> current;
    private final ObjectCoder.Format format;
    private final StoredTypes types;
    private boolean isWritten;

    Layout(Class<?> type, List<Member> current, ObjectCoder.Format format, StoredTypes types) {
        this.type = type;
        this.current = current;
        this.format = format;
        this.types = types;
    }

    /** Writes the layout if the stream needs it. Called before each instance is written. */
    void write(Output output) {
        if (!isWritten && format == ObjectCoder.Format.SELF_DESCRIBING) {
            output.writeString(current.stream().map(Member::toString).collect(Collectors.joining(" ")));
            isWritten = true;
        }
    }

    /**
     * Reads the layout before the first instance. Returns the stored members under their current names; a dropped
     * member has an empty name.
     */
    List<Member> read(Input input) {
        String text = switch (format) {
            case SELF_DESCRIBING, STORAGE_3, STORAGE_2 -> input.readString();
            case STORAGE_1 -> types.format1Layout(type);
            case POSITIONAL -> null;
        };
        return text == null
                ? current
                : Splitter.on(' ').omitEmptyStrings().splitToList(text).stream()
                        .map(this::parse)
                        .toList();
    }

    private Member parse(String text) {
        List<String> parts = Splitter.on(':').splitToList(text + ":");
        String name = parts.get(0);
        return new Member(find(name) >= 0 ? name : types.memberName(type, name), parts.get(1));
    }

    /** Returns the current position of a stored member. */
    int indexOf(Member stored) {
        int index = find(stored.name());
        if (index < 0) {
            throw new IllegalArgumentException(
                    type.getName() + " no longer has the stored member '" + stored.name() + "'; if it was renamed, add "
                            + type.getName() + "#" + stored.name() + "=NEW_NAME to " + StoredTypes.MIGRATIONS);
        }
        return index;
    }

    /**
     * Rejects a plain class with a field that changed its type or is new, because no constructor runs that could
     * initialize it.
     */
    void requireAllIn(List<Member> stored) {
        for (Member member : current) {
            if (stored.stream().anyMatch(old -> old.name().equals(member.name()) && !old.equals(member))) {
                throw new IllegalArgumentException(
                        "the type of " + type.getName() + "." + member.name() + " has changed");
            }
            if (!stored.contains(member) && !types.isOptional(type, member.name())) {
                throw new IllegalArgumentException(type.getName() + " is not a record and has the new field '"
                        + member.name() + "'; if zero or null is a valid value, add " + type.getName() + "+"
                        + member.name() + " to " + StoredTypes.MIGRATIONS);
            }
        }
    }

    private int find(String name) {
        return current.stream().map(Member::name).toList().indexOf(name);
    }
}
