package dev.lockstep.data;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How large texts may be. The limits are far above what anybody writes or Lockstep itself does, and far below what would
 * keep a machine busy or fill its memory.
 */
@Internal
public final class TextLimits {

    /** Characters of a text that is YAML, or may be; what is JSON for sure has no limit but that of a string. */
    static final int MOST_CHARACTERS = 100_000_000;
    /** Values inside of each other. */
    public static final int DEEPEST = 100;
    /** Characters of the name of a field. */
    static final int LONGEST_NAME = 50_000;
    /** Values that aliases repeat, in all. */
    static final int MOST_REPEATED = 1_000_000;

    /** A character takes at most so many bytes. */
    private static final int MOST_BYTES = 4;

    private TextLimits() {}

    /**
     * Refuses a file that cannot be read as YAML by its size, so that nobody waits for it.
     *
     * @param field the field or option that names the file, for the message
     * @throws InvalidInputException if the file is too large
     */
    public static void requireSmall(String field, Path file) {
        try {
            long bytes = Files.size(file);
            if (bytes > (long) MOST_BYTES * MOST_CHARACTERS) {
                throw new InvalidInputException(field + "=" + file + " has " + bytes + " bytes, but must have at most "
                        + MOST_CHARACTERS + " characters");
            }
        } catch (IOException e) {
            throw new InvalidInputException(field + "=" + file + " must be a readable file", e);
        }
    }

    /** The first line of what Jackson found wrong, without the name of the Java method that holds a limit. */
    public static String reason(JsonProcessingException e) {
        return e.getOriginalMessage()
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst(", from `StreamReadConstraints[^`]*`", "");
    }

    static void requireShort(String text) {
        if (text.length() > MOST_CHARACTERS) {
            throw new InvalidInputException(
                    "the input has " + text.length() + " characters, but must have at most " + MOST_CHARACTERS);
        }
    }
}
