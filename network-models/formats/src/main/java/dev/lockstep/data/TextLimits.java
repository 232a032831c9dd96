package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;

/**
 * Limits on input size. They are far above any legitimate input, and far below the sizes that would exhaust CPU or
 * memory.
 */
@Internal
public final class TextLimits {

    /**
     * The maximum length of input that may be YAML, in characters. Input known to be JSON is limited only by the
     * maximum string length.
     */
    static final int MAX_CHARACTERS = 100_000_000;
    /** The maximum nesting depth. */
    public static final int MAX_DEPTH = 100;
    /** The maximum length of a field name, in characters. */
    static final int MAX_NAME_LENGTH = 50_000;
    /** The maximum total number of values produced by alias expansion. */
    static final int MAX_ALIAS_VALUES = 1_000_000;

    /** The maximum number of bytes per character. */
    private static final int MAX_BYTES_PER_CHARACTER = 4;

    private static final long MAX_DOCUMENT_BYTES = (long) MAX_BYTES_PER_CHARACTER * MAX_CHARACTERS;

    private TextLimits() {}

    /** Returns the size to which the file that a field names may expand. */
    static long maxBytes(String field) {
        return field.equals("scenario") || field.equals("suite") ? MAX_DOCUMENT_BYTES : HeapLimit.MAX_ARRAY_LENGTH;
    }

    /**
     * Rejects a file that is too large to be valid YAML input, without reading it.
     *
     * @param field the field or option that names the file, for the error message
     * @throws InvalidInputException if the file is too large
     */
    public static void requireSmall(String field, Path file) {
        try {
            long bytes = Files.size(file);
            if (bytes > MAX_DOCUMENT_BYTES) {
                throw new InvalidInputException(field + "=" + file + " has " + bytes + " bytes, but must have at most "
                        + MAX_CHARACTERS + " characters");
            }
        } catch (IOException e) {
            throw new InvalidInputException(field + "=" + file + " must be a readable file", e);
        }
    }

    /** Returns the first line of a Jackson error, without its reference to the Java method that defines a limit. */
    public static String reason(JacksonException e) {
        return e.getOriginalMessage()
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst(", from `StreamReadConstraints[^`]*`", "")
                .replaceFirst("^Duplicate Object property \"(.*)\"$", "Duplicate field '$1'")
                .replace("property name", "field name")
                .replaceFirst(" \\(for \\w+ starting at \\[Source: .*", "");
    }

    static void requireShort(String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw new InvalidInputException(
                    "the input has " + text.length() + " characters, but must have at most " + MAX_CHARACTERS);
        }
    }
}
