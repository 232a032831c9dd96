package dev.lockstep.scenario;

import dev.lockstep.check.FailedCode;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ExternalSystem;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A failure that is counted, and fails neither a run nor a command. It is an entry of {@link Checks#known}.
 *
 * @param name the name under which it is counted, such as that of its ticket
 * @param message a regular expression that is sought in the violation's message, followed by its throw site
 * @param check the name of the check that reports it; null for any
 */
public record KnownFailure(
        String name, String message, @Nullable String check) {

    /** Precedes the name in the list of a run's checks, where the occurrences are counted. */
    @Internal
    public static final String PREFIX = "known failure ";

    /** Joins such a name and a check that the failure has switched off, wholly or in part, in a further entry of that list. */
    @Internal
    public static final String SWITCHED_OFF = " switched off ";

    private static final int SUGGESTED_WORDS = 16;

    /** The node and its activity, which precede what it logged or threw. */
    private static final Pattern SUBJECT = Pattern.compile("^.*?(logged:|threw|after logging:) ");

    private static final Pattern METHOD = Pattern.compile("(\\w+\\.[\\w$<>]+):-?\\d+");

    /**
     * Validates the fields.
     *
     * @throws IllegalArgumentException if the name is blank, or the message is malformed or matches unrelated texts
     */
    public KnownFailure {
        if (name.isBlank()) {
            throw new IllegalArgumentException("name=\"" + name + "\" must not be blank");
        }
        try {
            if (Stream.of("node 0: a", "Step 1: z")
                    .allMatch(Pattern.compile(message).asPredicate())) {
                throw new IllegalArgumentException(
                        "message=\"" + message + "\" must quote the failure: it would also hide unrelated ones");
            }
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "message=" + message + " must be a regular expression: " + e.getDescription(), e);
        }
    }

    /** Returns whether a violation is this failure. */
    @Internal
    public boolean matches(Violation violation) {
        return (check == null || check.equals(violation.invariant()))
                && Pattern.compile(message, Pattern.DOTALL)
                        .matcher(textOf(violation))
                        .find();
    }

    /** Returns the text in which a message is sought. The log lines and stacks that a violation quotes may be unrelated, and do not count. */
    @Internal
    public static String textOf(Violation violation) {
        String message = violation.invariant().equals(ExternalSystem.FINAL_READS)
                ? violation.detail().lines().findFirst().orElse("")
                : violation.summary();
        return message + " " + violation.facts().site();
    }

    /** Returns a line with the YAML of an entry that matches a violation, whatever its ids and numbers. */
    @Internal
    public static String advice(Violation violation) {
        String text = SUBJECT.matcher(violation.summary().lines().findFirst().orElse(""))
                .replaceFirst("")
                .replaceFirst(" at \\S+\\(.*", "");
        String message = Stream.of(text.split(" ", -1))
                .limit(SUGGESTED_WORDS)
                .map(word -> word.matches(".*\\d.*") ? "\\S+" : escaped(word))
                .collect(Collectors.joining(" "));
        Matcher method = METHOD.matcher(violation.facts().site());
        boolean hasException = violation.facts().site().contains("Exception ")
                || violation.invariant().equals(FailedCode.NODE);
        if (hasException && method.find()) {
            message += ".*" + escaped(method.group(1));
        }
        return "known    to only count it, add to checks.known: {name: NAME, check: " + violation.invariant()
                + ", message: '" + message.replace("'", "''") + "'}"
                + (hasException
                        ? ""
                        : "\n         This names a symptom, so it would also hide other bugs that have it.");
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\.^$|?*+()\\[\\]{}]", "\\\\$0");
    }
}
