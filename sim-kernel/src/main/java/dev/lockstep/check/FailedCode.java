package dev.lockstep.check;

import dev.lockstep.host.EndlessLoopError;
import dev.lockstep.host.Observer;
import dev.lockstep.hosting.LoggedException;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProcessExit;
import dev.lockstep.node.RunRejectedException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts exceptions and errors from the code under test into violations. The message names the component that threw,
 * the exception, and the innermost stack frame that belongs to neither the JDK nor the simulator.
 */
public final class FailedCode {

    /** The rule that a callback violates by not returning. */
    @Internal
    public static final String NEVER_RETURNS = "callback-never-returns";

    /**
     * The {@code node-failed} check: no replica or client throws an exception, fails an assertion or hangs in a
     * callback.
     */
    public static final String NODE = "node-failed";
    /**
     * The {@code observer-failed} check: no invariant, measure or other observer throws an exception. Such a run has no
     * verdict.
     */
    public static final String OBSERVER = "observer-failed";

    /** The {@code deadlock} check: the threads of a node have no lock cycle, and do not hang. */
    public static final String DEADLOCK = "deadlock";

    /** The name of the violation for a Byzantine behaviour that does what no adversary can. */
    @Internal
    public static final String BEHAVIOUR = "behaviour-failed";

    private static final List<String> HOST_PACKAGES = List.of(
            "dev.lockstep.application.",
            "dev.lockstep.byzantine.",
            "dev.lockstep.check.",
            "dev.lockstep.host.",
            "dev.lockstep.hosting.",
            "dev.lockstep.kernel.",
            "dev.lockstep.machine.",
            "dev.lockstep.node.",
            "dev.lockstep.random.",
            "dev.lockstep.realtime.",
            "dev.lockstep.server.",
            "dev.lockstep.threads.",
            "simulated.java.");

    /** The methods through which a host enters the code of a node. */
    private static final List<String> CALLBACKS =
            List.of("start", "receive", "timeout", "replica", "client", "preload", "<init>");

    private static final int MAX_FRAMES = 5;

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 10;

    private FailedCode() {}

    /**
     * Returns whether a violation with this name means that the code under test threw or deadlocked, rather than that a
     * property was violated.
     */
    public static boolean isNamed(String invariant) {
        return invariant.equals(NODE)
                || invariant.equals(OBSERVER)
                || invariant.equals(DEADLOCK)
                || invariant.equals(BEHAVIOUR);
    }

    /**
     * Returns whether the failure is a linkage error: the code under test was compiled against different library
     * versions, so a class, method or field is missing or incompatible.
     */
    @Internal
    public static boolean isLinkageFailure(Throwable failure) {
        boolean isAbsent = failure instanceof NoClassDefFoundError
                && !String.valueOf(failure.getMessage()).startsWith("Could not initialize");
        return isAbsent || failure instanceof IncompatibleClassChangeError;
    }

    /**
     * Returns the {@link OutOfMemoryError} in the failure's cause chain, or null. Such an error hits whichever code
     * allocates next and depends on the heap size, so it is never a violation: {@link #ofNode} and {@link #ofObserver}
     * rethrow it.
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

    /** Returns the rejection of the run's input, such as a hosted library, in the failure's cause chain, or null. */
    @Internal
    public static @Nullable RunRejectedException rejection(Throwable failure) {
        return causeOfType(failure, RunRejectedException.class);
    }

    /**
     * Rethrows failures that say nothing about the code under test: an {@link #outOfMemory} error or a
     * {@link #rejection}.
     */
    @Internal
    public static void rethrowUnlessViolation(Throwable failure) {
        rethrowOutOfMemory(failure);
        RunRejectedException rejected = rejection(failure);
        if (rejected != null) {
            throw rejected;
        }
    }

    /** Returns whether the failure is the node's fault, rather than a limit of the heap or of the simulator. */
    @Internal
    public static boolean isViolation(Throwable failure) {
        return outOfMemory(failure) == null && rejection(failure) == null;
    }

    /**
     * Returns whether the failure would terminate a real process. A deadlock or an endless loop would not, so no supervisor would restart
     * the node.
     */
    @Internal
    public static boolean isCrash(Throwable failure) {
        return isViolation(failure) && !isComplete(failure) && !(failure instanceof EndlessLoopError);
    }

    /** Returns whether a node threw a violation that already says what is wrong, and is no exception of its own code. */
    private static boolean isComplete(Throwable failure) {
        return failure instanceof InvariantViolation violation
                && (violation.invariant().equals(DEADLOCK)
                        || violation.invariant().equals(BEHAVIOUR));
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
     * Returns the violation for a node that threw, exited or reported a deadlock.
     *
     * @param activity the activity of the node, such as {@code starting}
     */
    public static InvariantViolation ofNode(int node, String activity, Throwable failure) {
        return ofNode(node, "node " + node, activity, failure);
    }

    /** Returns the violation for a failed node with the given name, such as {@code client 3}. */
    @Internal
    public static InvariantViolation ofNode(int node, String name, String activity, Throwable failure) {
        if (isComplete(failure)) {
            InvariantViolation violation = (InvariantViolation) failure;
            return violation.facts().nodes().isEmpty() ? violation.nodes(node) : violation;
        }
        String subject = name + ", " + activity + ",";
        if (failure instanceof EndlessLoopError) {
            return new InvariantViolation(
                            NODE,
                            subject + " does not return: it loops" + loopLocation(failure) + ", with "
                                    + failure.getMessage())
                    .ruleAt(NEVER_RETURNS, loopingMethod(failure))
                    .nodes(node);
        }
        if (failure instanceof ProcessExit exit) {
            if (exit.getCause() != null) {
                return thrown(NODE, subject, exit.getCause()).nodes(node);
            }
            if (ProcessExit.isIntended(exit)) {
                return new InvariantViolation(NODE, String.valueOf(exit.getMessage()), exit).nodes(node);
            }
            // the call site of an identified exit is the same for every cause
            String site = exit.identity() == null ? location(exit.getStackTrace()) : "";
            return new InvariantViolation(NODE, subject + " ended its process" + site + ": " + exit.getMessage(), exit)
                    .ruleAt("process-exit", siteOf(exit))
                    .nodes(node);
        }
        return thrown(NODE, subject, failure).nodes(node);
    }

    /** Returns the violation for a behaviour that is sending a signed value of another node which it has never seen. */
    @Internal
    public static InvariantViolation ofForgery(int node, String behaviour, Object forgery, int signer) {
        return new InvariantViolation(
                        BEHAVIOUR,
                        "the behaviour " + behaviour + " of node " + node + " forged the signature of node " + signer
                                + " in a " + forgery.getClass().getSimpleName()
                                + location(new Throwable().getStackTrace())
                                + ". This is an error of the behaviour, not of the protocol: it may use only signed values that it has seen, or sign them itself")
                .ruleAt("forgery-by-" + behaviour, "")
                .nodes(node);
    }

    /** Returns the violation for a node that completed an operation or an administrative action that was not outstanding. */
    @Internal
    public static InvariantViolation ofCompletion(int node, String detail) {
        return new InvariantViolation(NODE, detail).ruleAt("completes-once", "").nodes(node);
    }

    /**
     * Returns the violation for a callback that does not return.
     *
     * @param activity the activity of the node
     * @param frames the stable part of its thread's stack, innermost first
     */
    @Internal
    public static InvariantViolation ofBusyNode(
            int node, String name, String activity, List<StackTraceElement> frames) {
        return new InvariantViolation(NODE, name + ", " + activity + ", " + describeHang(frames))
                .ruleAt(NEVER_RETURNS, methodsUnderTest(frames))
                .nodes(node);
    }

    /** Describes a call that hangs in these frames, innermost first, as the predicate of a sentence. */
    @Internal
    public static String describeHang(List<StackTraceElement> frames) {
        String methods = methodsUnderTest(frames);
        return "does not return" + (methods.isEmpty() ? "" : ": it is in " + methods);
    }

    /** Returns the lines from the effect out to the node's callback. The frames beyond it depend on who runs the node. */
    private static String loopLocation(Throwable loop) {
        StringBuilder text = new StringBuilder();
        List<StackTraceElement> frames = framesUnderTest(loop);
        for (int i = 0; i < Math.min(frames.size(), MAX_FRAMES); i++) {
            text.append(i == 0 ? " at " : ", called by ").append(describe(frames.get(i)));
            if (CALLBACKS.contains(frames.get(i).getMethodName())) {
                break;
            }
        }
        return text.toString();
    }

    /** Omits the callers, which differ between runs that reach the same loop. */
    private static String loopingMethod(Throwable loop) {
        return methodsUnderTest(framesUnderTest(loop).stream().limit(1).toList());
    }

    private static String methodsUnderTest(List<StackTraceElement> frames) {
        return frames.stream()
                .filter(FailedCode::isUnderTest)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .distinct()
                .limit(MAX_FRAMES)
                .collect(Collectors.joining(", called by "));
    }

    /**
     * Returns the violation for an observer that threw an unexpected exception, as opposed to reporting a violated
     * property.
     */
    public static InvariantViolation ofObserver(Observer observer, Throwable failure) {
        if (failure instanceof RunRejectedException rejected) {
            throw rejected;
        }
        String subject = observer instanceof Invariant invariant
                ? "the check " + invariant.name()
                : observer.getClass().getSimpleName();
        return thrown(OBSERVER, subject, failure);
    }

    /**
     * Identifies the failure by the class and throw site of its root cause, because many failures share the same
     * wrapper.
     */
    private static InvariantViolation thrown(String check, String subject, Throwable failure) {
        rethrowOutOfMemory(failure);
        Throwable root = rootCause(failure);
        return new InvariantViolation(check, subject + " threw " + describe(failure), failure)
                .ruleAt(root.getClass().getName(), throwSite(root));
    }

    /** Identifies an exception that a thread is about to log. */
    @Internal
    public static LoggedException logged(String thread, Throwable thrown) {
        return new LoggedException(thread, identify(thrown));
    }

    /** Returns the class and throw site of an exception's root cause. */
    private static String identify(Throwable failure) {
        Throwable root = rootCause(failure);
        return root.getClass().getName() + " " + throwSite(root);
    }

    /** Identifies an exit by its status, its callers and the exception that led to it. Programs often share each of them. */
    private static String siteOf(ProcessExit exit) {
        String site = Objects.requireNonNullElse(exit.identity(), String.valueOf(exit.getMessage())) + " at "
                + ThrowSite.ofExit(framesUnderTest(exit));
        Throwable handled = exit.handled();
        return handled == null ? site : site + " after " + identify(handled);
    }

    private static Throwable rootCause(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root;
    }

    private static String throwSite(Throwable failure) {
        return failure instanceof StackOverflowError ? "" : ThrowSite.of(framesUnderTest(failure));
    }

    private static List<StackTraceElement> framesUnderTest(Throwable failure) {
        return Arrays.stream(failure.getStackTrace())
                .filter(FailedCode::isUnderTest)
                .toList();
    }

    /** Describes the exception and its location in one line that is identical in every replay. */
    @Internal
    public static String describe(Throwable failure) {
        String thrown = failure.toString()
                .replaceAll("\\s*\\R\\s*", " ")
                // remove identity hashes and the addresses of hidden classes
                .replaceAll("(?<=[\\w;])@[0-9a-f]{1,8}\\b|/0x[0-9a-f]{8,16}\\b", "");
        // the frame at which the stack overflows also depends on the JVM
        return failure instanceof StackOverflowError ? thrown : thrown + location(failure.getStackTrace());
    }

    private static boolean isUnderTest(StackTraceElement frame) {
        // JDK classes are in named modules; classes on the class path are not
        boolean isJdk = frame.getModuleName() != null && frame.getModuleName().startsWith("java.");
        boolean isHidden = frame.getClassName().contains("$$Lambda");
        return !isJdk && !isHidden && HOST_PACKAGES.stream().noneMatch(frame.getClassName()::startsWith);
    }

    private static String location(StackTraceElement[] frames) {
        return locationUnderTest(Arrays.asList(frames))
                .map(location -> " at " + location)
                .orElse("");
    }

    /**
     * Returns the innermost frame of the code under test, such as {@code org.example.Server.handle(Server.java:17)}.
     */
    @Internal
    public static Optional<String> locationUnderTest(List<StackTraceElement> frames) {
        return frames.stream().filter(FailedCode::isUnderTest).findFirst().map(FailedCode::describe);
    }

    private static String describe(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                + frame.getLineNumber() + ")";
    }
}
