package dev.lockstep.data;

import java.io.Closeable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DatabindException;

/** An error in one field, thrown before its path is known. Jackson adds the path as the exception propagates. */
final class FieldException extends DatabindException {

    private static final long serialVersionUID = 1L;

    /** How the message is combined with the path. */
    enum Kind {
        /** The message is a rule to append to {@code path=value}. */
        VALUE,
        /**
         * The message starts with {@code name=value} or {@code name is missing}, where name is a field below the path.
         */
        FIELD,
        /** The message starts with {@code [index]}, which selects an element of the list at the path. */
        ELEMENT,
        /** The message is self-contained. */
        OTHER
    }

    private final transient Kind kind;
    private final transient @Nullable List<String> known;

    FieldException(@Nullable Closeable parser, Kind kind, String message) {
        this(parser, kind, message, null);
    }

    private FieldException(@Nullable Closeable parser, Kind kind, String message, @Nullable List<String> known) {
        super(parser, message);
        this.kind = kind;
        this.known = known;
    }

    /** Returns the error for a field that is not among the known ones. */
    static FieldException ofUnknown(Closeable parser, String name, List<String> known) {
        return new FieldException(parser, Kind.VALUE, Suggestions.isUnknown(name, known), known);
    }

    /** Converts the error of a value parser, whose message has the form {@code name=value rule}. */
    static FieldException ofText(@Nullable Closeable parser, IllegalArgumentException cause) {
        String message = String.valueOf(cause.getMessage());
        int rule = message.indexOf(" must ");
        return rule < 0
                ? new FieldException(parser, Kind.OTHER, message)
                : new FieldException(parser, Kind.VALUE, message.substring(rule + 1));
    }

    Kind kind() {
        return kind;
    }

    /** Returns the fields that are allowed instead, or null unless the field is unknown. */
    @Nullable
    List<String> known() {
        return known;
    }
}
