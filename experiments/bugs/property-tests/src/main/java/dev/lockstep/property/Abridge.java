package dev.lockstep.property;

import com.google.common.base.Ascii;
import dev.lockstep.data.NumberFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Shortens the parts of a failure for the console. */
final class Abridge {

    private static final int MAX_MESSAGE_LINES = 5;
    private static final int MAX_FRAMES = 3;
    private static final int MAX_CHARACTERS = 400;

    /** Enough for the first waiting client of a stall. */
    private static final int FIRST_DETAILS = 4;

    private static final Pattern LINE = Pattern.compile("(.{1,89}(?= |$)|.{89}) ?");
    private static final Pattern SENTENCE = Pattern.compile(" *\\d+\\.\\d{3} s  ");
    private static final Pattern FRAMEWORK =
            Pattern.compile("(java|jdk|sun|net\\.jqwik|org\\.(junit|assertj|gradle|apache\\.maven)|dev\\.lockstep)\\.");

    private Abridge() {}

    /** Returns the first lines. The last of at most {@code limit} says how many are omitted. */
    static List<String> head(List<String> lines, int limit, String whole) {
        return lines.size() <= limit
                ? lines
                : Stream.concat(lines.stream().limit(limit - 1L), Stream.of(omitted(lines.size() - limit + 1, whole)))
                        .toList();
    }

    /**
     * Returns the lines around the last sentence of a causal trace, which is the violation. The first details that follow
     * it take precedence over earlier sentences. One of at most {@code limit} lines says how many are omitted.
     */
    static List<String> trace(List<String> trace, int limit, String whole) {
        List<String> lines = trace.stream().filter(line -> !line.isBlank()).toList();
        if (lines.size() <= limit) {
            return lines;
        }
        int violation = lines.size() - 1;
        while (violation > 0 && !SENTENCE.matcher(lines.get(violation)).lookingAt()) {
            violation--;
        }
        int room = Math.max(0, limit - 1);
        int end = Math.min(lines.size(), Math.max(room, violation + Math.min(room, 1 + FIRST_DETAILS)));
        // a heading is of no use without its section
        while (end > violation + 1 && lines.get(end - 1).endsWith(":")) {
            end--;
        }
        List<String> shown = new ArrayList<>(lines.subList(Math.max(0, end - room), end));
        shown.add(end == lines.size() ? 0 : shown.size(), omitted(lines.size() - shown.size(), whole));
        return shown;
    }

    private static String omitted(int lines, String whole) {
        return "         ... " + NumberFormats.counted(lines, "more line") + " in the " + whole;
    }

    /** Returns a text below a label, broken between words so that its lines fit 100 columns. */
    static List<String> indented(String text) {
        return LINE.matcher(oneLine(text))
                .results()
                .map(line -> " ".repeat(line.start() == 0 ? 9 : 11) + line.group(1))
                .toList();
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
