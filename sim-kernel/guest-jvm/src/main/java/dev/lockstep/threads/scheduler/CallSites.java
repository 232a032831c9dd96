package dev.lockstep.threads.scheduler;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Filters and formats guest stack traces so that they look as they would on a plain JVM. */
public final class CallSites {
    /** The name prefix of the guests' rewritten copies of JDK classes. */
    public static final String COPY_PREFIX = "simulated.";

    /** The name of the method that replaces a class's static initializer. */
    public static final String INITIALIZER = "$initialize";

    /** The name prefix of the bridge methods that the rewriter adds for method references. */
    public static final String BRIDGE = "$bridge";

    /** The name suffix of the generated class that holds a guest class's static fields. */
    public static final String STATICS_SUFFIX = "$$Statics";

    /** The result of {@link #innermostMethod} for a stack with only JDK frames. */
    static final String UNKNOWN = "unknown";

    private static final String RUNTIME = "dev.lockstep.threads.";
    private static final int MAX_FRAMES = 12;

    private CallSites() {}

    /**
     * Removes the runtime's frames and reflection frames, which differ between the first run in a JVM and later runs.
     */
    public static StackTraceElement[] ofGuest(StackTraceElement[] stack) {
        List<StackTraceElement> frames = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            String type = frame.getClassName();
            if (isBottom(type, frame.getMethodName())) {
                break;
            }
            if (!isHidden(type)) {
                frames.add(new StackTraceElement(
                        originalClass(type),
                        originalMethod(frame.getMethodName()),
                        frame.getFileName(),
                        frame.getLineNumber()));
            }
        }
        return frames.toArray(StackTraceElement[]::new);
    }

    /** Returns whether this frame and those below it belong to the carrier or the host. */
    static boolean isBottom(String type, String method) {
        return type.equals(GuestThread.class.getName()) && method.equals("execute");
    }

    static boolean isHidden(String type) {
        return type.startsWith(RUNTIME) || type.startsWith("jdk.internal.reflect.") || type.endsWith(STATICS_SUFFIX);
    }

    static String originalClass(String type) {
        return type.startsWith(COPY_PREFIX) ? type.substring(COPY_PREFIX.length()) : type;
    }

    static String originalMethod(String method) {
        return method.equals(INITIALIZER) ? "<clinit>" : method;
    }

    /** Removes the frames inside the JDK method that the guest has called. */
    static StackTraceElement[] fromGuestCall(StackTraceElement[] stack) {
        int outermostInJdk = 0;
        for (int i = 0; i < stack.length; i++) {
            if (stack[i].getModuleName() != null) {
                outermostInJdk = i;
            } else if (!stack[i].getClassName().startsWith(RUNTIME)) {
                return Arrays.copyOfRange(stack, outermostInJdk, stack.length);
            }
        }
        return stack;
    }

    /** Formats the innermost guest frames, one per line. */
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

    /** Returns the innermost method outside the JDK. */
    static String innermostMethod(StackTraceElement[] stack) {
        return Arrays.stream(ofGuest(stack))
                .filter(frame -> !frame.getClassName().startsWith("java.")
                        && !frame.getClassName().startsWith("sun.security.")
                        && !frame.getClassName().startsWith("sun.net.")
                        && !frame.getClassName().startsWith("jdk.internal.net."))
                .findFirst()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .orElse(UNKNOWN);
    }

    /** Returns whether a linkage error refers to a JDK substitute. */
    static boolean namesSubstitute(Throwable error) {
        return String.valueOf(error.getMessage()).replace('/', '.').contains(RUNTIME);
    }

    /** Describes a linkage error in a substitute, using the JDK's class names. */
    static String missingMember(Throwable error) {
        return "the runtime does not implement "
                + String.valueOf(error.getMessage()).replaceAll("dev\\.lockstep\\.threads\\.\\w+\\.(Guest)?", "");
    }
}
