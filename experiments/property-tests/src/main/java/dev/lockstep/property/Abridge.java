package dev.lockstep.property;

import com.google.common.base.Ascii;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Shortens the parts of a failure for the console. */
final class Abridge {

    private static final int MAX_MESSAGE_LINES = 5;
    private static final int MAX_FRAMES = 3;
    private static final int MAX_CHARACTERS = 400;

    private static final Pattern FRAMEWORK =
            Pattern.compile("(java|jdk|sun|net\\.jqwik|org\\.(junit|assertj|gradle|apache\\.maven)|dev\\.lockstep)\\.");

    private Abridge() {}

    /** Returns the first lines. The last of at most {@code limit} says how many are omitted. */
    static List<String> head(List<String> lines, int limit, String whole) {
        return lines.size() <= limit
                ? lines
                : Stream.concat(lines.stream().limit(limit - 1L), omitted(lines, limit, whole))
                        .toList();
    }

    /** Returns the last lines. The first of at most {@code limit} says how many are omitted. */
    static List<String> tail(List<String> lines, int limit, String whole) {
        return lines.size() <= limit
                ? lines
                : Stream.concat(omitted(lines, limit, whole), lines.stream().skip(lines.size() - limit + 1L))
                        .toList();
    }

    private static Stream<String> omitted(List<String> lines, int limit, String whole) {
        return Stream.of("         ... " + (lines.size() - limit + 1) + " more lines in the " + whole);
    }

    static String oneLine(String text) {
        return Ascii.truncate(text.strip().replaceAll("\\s+", " "), MAX_CHARACTERS, "...");
    }

    /**
     * Returns a failure with a short message, no cause, and only the top frames of the user's code. It is the same
     * object if only the frames had to change, so that an IDE can still compare expected and actual values.
     */
    static Throwable failure(Throwable failure, Class<?> testClass) {
        Throwable abridged = failure;
        if (failure instanceof ViolationError violation) {
            abridged = violation.abridged();
        } else if (messageLines(failure) > MAX_MESSAGE_LINES
                || failure.getCause() != null
                || failure.getSuppressed().length > 0) {
            String text = failure instanceof AssertionError ? failure.getMessage() : null;
            abridged = new AssertionError(oneLine(text != null ? text : failure.toString()));
        }
        abridged.setStackTrace(usersFrames(failure, testClass.getName()));
        return abridged;
    }

    /** Returns the failure, with only the top frames of the user's code left. */
    static <T extends Throwable> T withUsersFrames(T failure) {
        failure.setStackTrace(usersFrames(failure, ""));
        return failure;
    }

    private static StackTraceElement[] usersFrames(Throwable failure, String testClass) {
        return Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().equals(testClass)
                        || !FRAMEWORK.matcher(frame.getClassName()).lookingAt())
                .limit(MAX_FRAMES)
                .toArray(StackTraceElement[]::new);
    }

    static int messageLines(Throwable failure) {
        return failure.toString().split("\\R", -1).length;
    }
}
