package dev.lockstep.check;

import dev.lockstep.host.Observer;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProcessExit;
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

    /** Name of the violation if threads of a node wait for each other's locks. */
    public static final String DEADLOCK = "deadlock";

    private static final List<String> OF_HOSTS = List.of(
            "dev.lockstep.byzantine.",
            "dev.lockstep.check.",
            "dev.lockstep.host.",
            "dev.lockstep.hosting.",
            "dev.lockstep.kernel.",
            "dev.lockstep.machine.",
            "dev.lockstep.node.",
            "dev.lockstep.random.",
            "dev.lockstep.realtime.",
            "dev.lockstep.threads.",
            "simulated.java.");

    private static final int MOST_PLACES = 5;

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 10;

    private FailedCode() {}

    /** Whether a violation of this name says that code under test threw or deadlocked, and not that a property does not hold. */
    public static boolean isNamed(String invariant) {
        return invariant.equals(NODE) || invariant.equals(OBSERVER) || invariant.equals(DEADLOCK);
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
        return causeOfType(failure, OutOfMemoryError.class);
    }

    /** Throws the {@link #outOfMemory} error of a failure, if it has one. */
    @Internal
    public static void rethrowOutOfMemory(Throwable failure) {
        OutOfMemoryError error = outOfMemory(failure);
        if (error != null) {
            throw error;
        }
    }

    /** The rejection of a hosted library that a failure is or was caused by, or null. */
    @Internal
    public static @Nullable UnsupportedGuestException unsupportedGuest(Throwable failure) {
        return causeOfType(failure, UnsupportedGuestException.class);
    }

    /** Throws what says nothing about the code under test: an {@link #outOfMemory} error or an {@link #unsupportedGuest}. */
    @Internal
    public static void rethrowUnlessViolation(Throwable failure) {
        rethrowOutOfMemory(failure);
        UnsupportedGuestException rejected = unsupportedGuest(failure);
        if (rejected != null) {
            throw rejected;
        }
    }

    /** Whether what a node threw is a failure of the node, and not one of the heap size or of the simulator's abilities. */
    @Internal
    public static boolean isViolation(Throwable failure) {
        return outOfMemory(failure) == null && unsupportedGuest(failure) == null;
    }

    /** Whether what a node threw would end a real process. A deadlock does not, so no supervisor would restart it. */
    @Internal
    public static boolean isCrash(Throwable failure) {
        return isViolation(failure) && !isDeadlock(failure);
    }

    private static boolean isDeadlock(Throwable failure) {
        return failure instanceof InvariantViolation violation
                && violation.invariant().equals(DEADLOCK);
    }

    private static <T extends Throwable> @Nullable T causeOfType(Throwable failure, Class<T> type) {
        Throwable cause = failure;
        for (int depth = 0; depth <= MAX_CAUSES && cause != null; depth++) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
            cause = cause.getCause();
        }
        return null;
    }

    /**
     * The code of a node threw, exited or reported a deadlock.
     *
     * @param does what the node was doing, such as {@code starting}
     */
    public static InvariantViolation ofNode(int node, String does, Throwable failure) {
        if (isDeadlock(failure)) {
            InvariantViolation deadlock = (InvariantViolation) failure;
            return deadlock.facts().nodes().isEmpty() ? deadlock.nodes(node) : deadlock;
        }
        String who = "node " + node + ", " + does + ",";
        if (failure instanceof ProcessExit exit) {
            if (exit.getCause() != null) {
                return thrown(NODE, who, exit.getCause()).nodes(node);
            }
            return new InvariantViolation(
                            NODE,
                            who + " ended its process" + place(exit.getStackTrace()) + ": " + exit.getMessage(),
                            exit)
                    .ruleAt("process-exit", ThrowSite.of(framesUnderTest(exit)))
                    .nodes(node);
        }
        return thrown(NODE, who, failure).nodes(node);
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
        List<StackTraceElement> frames = root instanceof StackOverflowError ? List.of() : framesUnderTest(root);
        return new InvariantViolation(check, who + " threw " + describe(failure), failure)
                .ruleAt(root.getClass().getName(), ThrowSite.of(frames));
    }

    private static List<StackTraceElement> framesUnderTest(Throwable failure) {
        return Arrays.stream(failure.getStackTrace())
                .filter(FailedCode::isUnderTest)
                .toList();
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
