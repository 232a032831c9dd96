package dev.lockstep.check;

import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes violations of what code under test throws, errors included. They say who threw what, and at which place of that code:
 * neither in the JDK nor in the host that was called from there.
 */
public final class FailedCode {

    /** Name of the violation if a node or a client threw. */
    public static final String NODE = "node-failed";
    /** Name of the violation if an invariant, a measure or something else that watches the run threw. */
    public static final String OBSERVER = "observer-failed";

    private static final List<String> OF_HOSTS = List.of(
            "dev.lockstep.byzantine.",
            "dev.lockstep.check.",
            "dev.lockstep.host.",
            "dev.lockstep.hosting.",
            "dev.lockstep.kernel.",
            "dev.lockstep.machine.",
            "dev.lockstep.node.",
            "dev.lockstep.random.",
            "dev.lockstep.realtime.");

    private static final int MOST_PLACES = 5;

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 10;

    private FailedCode() {}

    /** Whether a violation of this name says that code under test threw, and not that a property does not hold. */
    public static boolean isNamed(String invariant) {
        return invariant.equals(NODE) || invariant.equals(OBSERVER);
    }

    /**
     * Whether code under test was compiled for other versions of its libraries than those that are there: a class, a method or a field
     * is missing, or not what it was.
     */
    @Internal
    public static boolean isMisfit(Throwable failure) {
        boolean isAbsent = failure instanceof NoClassDefFoundError
                && !String.valueOf(failure.getMessage()).startsWith("Could not initialize");
        return isAbsent || failure instanceof IncompatibleClassChangeError;
    }

    /**
     * The {@link OutOfMemoryError} that a failure is or was caused by, or null. It hits whichever code allocates next, and depends on
     * the heap size, so it is never a violation: {@link #ofNode} and {@link #ofObserver} rethrow it.
     */
    @Internal
    public static @Nullable OutOfMemoryError outOfMemory(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; depth <= MAX_CAUSES && cause != null; depth++) {
            if (cause instanceof OutOfMemoryError error) {
                return error;
            }
            cause = cause.getCause();
        }
        return null;
    }

    /** Throws the {@link #outOfMemory} error of a failure, if it has one. */
    @Internal
    public static void rethrowOutOfMemory(Throwable failure) {
        OutOfMemoryError error = outOfMemory(failure);
        if (error != null) {
            throw error;
        }
    }

    /**
     * The code of a node threw.
     *
     * @param does what the node was doing, such as {@code starting}
     */
    public static InvariantViolation ofNode(int node, String does, Throwable failure) {
        return thrown(NODE, "node " + node + ", " + does + ",", failure).nodes(node);
    }

    /**
     * The code of a node does not come to an end.
     *
     * @param does what the node was doing
     * @param frames what its thread does, as long as that does not change, innermost first
     */
    @Internal
    public static InvariantViolation ofBusyNode(int node, String does, List<StackTraceElement> frames) {
        String places = frames.stream()
                .filter(FailedCode::isUnderTest)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .distinct()
                .limit(MOST_PLACES)
                .collect(Collectors.joining(", called by "));
        return new InvariantViolation(
                        NODE,
                        "node " + node + ", " + does + ", does not return"
                                + (places.isEmpty() ? "" : ": it is in " + places))
                .ruleAt("callback-never-returns", places)
                .nodes(node);
    }

    /** Somebody who watches a run threw, and did not mean to say that a property does not hold. */
    public static InvariantViolation ofObserver(Observer observer, Throwable failure) {
        String who = observer instanceof Invariant invariant
                ? "the check " + invariant.name()
                : observer.getClass().getSimpleName();
        return thrown(OBSERVER, who, failure);
    }

    /** The failure is identified by the class and the throw site of its root cause, as a wrapper is the same for many. */
    private static InvariantViolation thrown(String check, String who, Throwable failure) {
        rethrowOutOfMemory(failure);
        Throwable root = failure;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        List<StackTraceElement> frames = root instanceof StackOverflowError
                ? List.of()
                : Arrays.stream(root.getStackTrace())
                        .filter(FailedCode::isUnderTest)
                        .toList();
        return new InvariantViolation(check, who + " threw " + describe(failure), failure)
                .ruleAt(root.getClass().getName(), ThrowSite.of(frames));
    }

    /** What was thrown and where, in one line that is the same when the run is repeated. */
    private static String describe(Throwable failure) {
        String thrown = failure.toString()
                .replaceAll("\\s*\\R\\s*", " ")
                // identity hashes, and the addresses of hidden classes
                .replaceAll("(?<=[\\w;])@[0-9a-f]{1,8}\\b|/0x[0-9a-f]{8,16}\\b", "");
        // where the stack ends is not a matter of the code alone
        return failure instanceof StackOverflowError ? thrown : thrown + place(failure.getStackTrace());
    }

    private static boolean isUnderTest(StackTraceElement frame) {
        // the classes of the JDK are in modules, and nothing else is that is on the class path
        boolean isJdk = frame.getModuleName() != null && frame.getModuleName().startsWith("java.");
        boolean isHidden = frame.getClassName().contains("$$Lambda");
        return !isJdk && !isHidden && OF_HOSTS.stream().noneMatch(frame.getClassName()::startsWith);
    }

    private static String place(StackTraceElement[] frames) {
        return placeUnderTest(Arrays.asList(frames))
                .map(place -> " at " + place)
                .orElse("");
    }

    /** The innermost place of code under test, such as {@code org.example.Server.handle(Server.java:17)}. */
    @Internal
    public static Optional<String> placeUnderTest(List<StackTraceElement> frames) {
        return frames.stream()
                .filter(FailedCode::isUnderTest)
                .findFirst()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")");
    }
}
