package dev.lockstep.threads.scheduler;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Presents the stacks of guest threads as they would look without the runtime. */
public final class CallSites {
    /** Precedes the names of the JDK classes of which guests have a rewritten copy. */
    public static final String COPY_PREFIX = "simulated.";

    /** The method that the initializer of a class becomes. */
    public static final String INITIALIZER = "$initialize";

    /** Begins the name of a method that the rewriter has added for a method reference. */
    public static final String BRIDGE = "$bridge";

    /** Ends the name of the class that holds the static fields of another. */
    public static final String STATICS_SUFFIX = "$$Statics";

    private static final String RUNTIME = "dev.lockstep.threads.";
    private static final int MAX_FRAMES = 12;

    private CallSites() {}

    /** The frames without those of the runtime and of reflection, which differ between the first run in a JVM and later ones. */
    public static StackTraceElement[] ofGuest(StackTraceElement[] stack) {
        List<StackTraceElement> frames = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            String type = frame.getClassName();
            if (type.equals(GuestThread.class.getName())
                    && frame.getMethodName().equals("execute")) {
                break;
            }
            if (!type.startsWith(RUNTIME)
                    && !type.startsWith("jdk.internal.reflect.")
                    && !type.endsWith(STATICS_SUFFIX)) {
                frames.add(new StackTraceElement(
                        type.startsWith(COPY_PREFIX) ? type.substring(COPY_PREFIX.length()) : type,
                        frame.getMethodName().equals(INITIALIZER) ? "<clinit>" : frame.getMethodName(),
                        frame.getFileName(),
                        frame.getLineNumber()));
            }
        }
        return frames.toArray(StackTraceElement[]::new);
    }

    /** The innermost frames of the guest, each on a line of its own. */
    static String format(StackTraceElement[] stack) {
        StackTraceElement[] frames = ofGuest(stack);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < Math.min(frames.length, MAX_FRAMES); i++) {
            text.append("\n    at ").append(frames[i]);
        }
        return frames.length > MAX_FRAMES
                ? text + "\n    ... " + (frames.length - MAX_FRAMES) + " more"
                : text.toString();
    }

    /** The innermost method outside the JDK. */
    static String innermostMethod(StackTraceElement[] stack) {
        return Arrays.stream(ofGuest(stack))
                .filter(frame -> !frame.getClassName().startsWith("java."))
                .findFirst()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .orElse("unknown");
    }

    /** Whether a linkage error is about a class that replaces one of the JDK. */
    static boolean namesSubstitute(Throwable error) {
        return String.valueOf(error.getMessage()).replace('/', '.').contains(RUNTIME);
    }

    /** Describes such an error in terms of the JDK's names. */
    static String missingMember(Throwable error) {
        return "the runtime does not implement "
                + String.valueOf(error.getMessage()).replaceAll("dev\\.lockstep\\.threads\\.\\w+\\.(Guest)?", "");
    }
}
