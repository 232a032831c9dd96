package dev.lockstep.check;

import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the statement that created a violation or an exception. It distinguishes failures that have no named rule. */
final class ThrowSite {

    private static final int MAX_FRAMES = 3;
    private static final int MAX_HELPERS = 6;
    private static final Pattern EXIT_HELPER = Pattern.compile("(?i)abort|exit|fatal|halt|panic|terminate");

    private static final List<String> HELPER_PREFIXES =
            List.of("assert", "check", "ensure", "fail", "require", "verify");

    private ThrowSite() {}

    /**
     * Returns the site that is currently creating a violation. A method that takes a string may be a helper such as
     * {@code require(condition, message)} that many rules share, so its caller is part of the site.
     */
    static String ofCaller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> describe(
                        frames.dropWhile(ThrowSite::isFactory).limit(MAX_FRAMES).iterator()));
    }

    /**
     * Returns the site of an exception. A stack trace has no parameter types, so helpers such as {@code checkState} are
     * recognized by name.
     *
     * @param frames the frames of the code under test, innermost first
     */
    static String of(List<StackTraceElement> frames) {
        return withCallers(1, frames, method -> HELPER_PREFIXES.stream().anyMatch(method::startsWith));
    }

    /** Returns the site of a process exit. It includes extra callers, because most exits go through a shared helper. */
    static String ofExit(List<StackTraceElement> frames) {
        return withCallers(MAX_FRAMES, frames, EXIT_HELPER.asPredicate());
    }

    private static String withCallers(int callers, List<StackTraceElement> frames, Predicate<String> isHelper) {
        long helpers = frames.stream()
                .limit(MAX_HELPERS)
                .map(StackTraceElement::getMethodName)
                .takeWhile(isHelper)
                .count();
        return frames.stream()
                .limit(helpers + callers)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining(" < "));
    }

    private static String describe(Iterator<StackFrame> frames) {
        StringJoiner site = new StringJoiner(" < ");
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            // classes compiled with -g:none have no line numbers
            String position = frame.getLineNumber() < 0 ? "@" + frame.getByteCodeIndex() : ":" + frame.getLineNumber();
            site.add(frame.getClassName() + "." + frame.getMethodName() + position);
            if (!takesMessage(frame)) {
                break;
            }
        }
        return site.toString();
    }

    private static boolean isFactory(StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        return type == ThrowSite.class || type == InvariantViolation.class || type == Invariant.class;
    }

    private static boolean takesMessage(StackFrame frame) {
        return frame.getMethodType().parameterList().stream()
                .anyMatch(type -> CharSequence.class.isAssignableFrom(type) || type == Supplier.class);
    }
}
