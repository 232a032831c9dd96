package dev.lockstep.threads.scheduler;

import dev.lockstep.threads.substitution.Replaces;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.StackWalker.StackFrame;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows a guest its stacks without the frames of the runtime, and with the JDK's names for the copies. */
public final class GuestStackTraces {
    private static final StackTraceElement BOTTOM =
            new StackTraceElement(null, "java.base", null, Thread.class.getName(), "run", "Thread.java", -1);

    private GuestStackTraces() {}

    @Replaces(value = Throwable.class, delegates = true)
    public static StackTraceElement @Nullable [] getStackTrace(Throwable thrown) {
        StackTraceElement[] stack = thrown.getStackTrace();
        return stack == null ? null : visible(stack);
    }

    @Replaces(value = Throwable.class, delegates = true)
    public static void printStackTrace(Throwable thrown, PrintStream out) {
        clean(thrown, Collections.newSetFromMap(new IdentityHashMap<>()));
        thrown.printStackTrace(out);
    }

    @Replaces(value = Throwable.class, delegates = true)
    public static void printStackTrace(Throwable thrown, PrintWriter out) {
        clean(thrown, Collections.newSetFromMap(new IdentityHashMap<>()));
        thrown.printStackTrace(out);
    }

    @Replaces(StackWalker.class)
    public static <T> T walk(StackWalker walker, Function<? super Stream<StackFrame>, ? extends T> function) {
        return walker.walk(frames -> function.apply(
                frames.takeWhile(frame -> !CallSites.isBottom(frame.getClassName(), frame.getMethodName()))
                        .filter(frame -> !isHidden(frame.getClassName(), frame.getMethodName()))
                        .<StackFrame>map(VisibleFrame::new)));
    }

    @Replaces(StackWalker.class)
    public static void forEach(StackWalker walker, Consumer<? super StackFrame> action) {
        walk(walker, Stream::toList).forEach(action);
    }

    private static void clean(@Nullable Throwable thrown, Set<Throwable> visited) {
        if (thrown != null && visited.add(thrown)) {
            StackTraceElement[] stack = getStackTrace(thrown);
            if (stack != null) {
                thrown.setStackTrace(stack);
            }
            clean(thrown.getCause(), visited);
            for (Throwable suppressed : thrown.getSuppressed()) {
                clean(suppressed, visited);
            }
        }
    }

    /** Returns the frames that a guest sees of a stack. */
    public static StackTraceElement[] visible(StackTraceElement[] stack) {
        List<StackTraceElement> frames = new ArrayList<>();
        boolean isInThreadRun = false;
        for (StackTraceElement frame : stack) {
            if (CallSites.isBottom(frame.getClassName(), frame.getMethodName())) {
                if (isInThreadRun) {
                    frames.add(BOTTOM);
                }
                break;
            }
            isInThreadRun = frame.getClassName().equals(GuestThread.class.getName());
            if (!isHidden(frame.getClassName(), frame.getMethodName())) {
                frames.add(renamed(frame));
            }
        }
        return frames.toArray(StackTraceElement[]::new);
    }

    private static boolean isHidden(String type, String method) {
        return CallSites.isHidden(type) || method.startsWith(CallSites.BRIDGE);
    }

    private static StackTraceElement renamed(StackTraceElement frame) {
        if (frame.getClassName().contains("$Proxy") && frame.getFileName() == null) {
            return new StackTraceElement(
                    VisibleNames.withoutNumbers(frame.getClassName()), frame.getMethodName(), null, -1);
        }
        String type = CallSites.originalClass(frame.getClassName());
        String method = CallSites.originalMethod(frame.getMethodName());
        boolean isCopy = !type.equals(frame.getClassName());
        return !isCopy && method.equals(frame.getMethodName())
                ? frame
                : new StackTraceElement(
                        null,
                        isCopy ? "java.base" : null,
                        null,
                        type,
                        method,
                        frame.getFileName(),
                        frame.getLineNumber());
    }

    private record VisibleFrame(StackFrame frame) implements StackFrame {
        @Override
        public String getClassName() {
            return CallSites.originalClass(frame.getClassName());
        }

        @Override
        public String getMethodName() {
            return CallSites.originalMethod(frame.getMethodName());
        }

        @Override
        public StackTraceElement toStackTraceElement() {
            return renamed(frame.toStackTraceElement());
        }

        @Override
        public String toString() {
            return toStackTraceElement().toString();
        }

        @Override
        public Class<?> getDeclaringClass() {
            return frame.getDeclaringClass();
        }

        @Override
        public MethodType getMethodType() {
            return frame.getMethodType();
        }

        @Override
        public String getDescriptor() {
            return frame.getDescriptor();
        }

        @Override
        public int getByteCodeIndex() {
            return frame.getByteCodeIndex();
        }

        @Override
        public String getFileName() {
            return frame.getFileName();
        }

        @Override
        public int getLineNumber() {
            return frame.getLineNumber();
        }

        @Override
        public boolean isNativeMethod() {
            return frame.isNativeMethod();
        }
    }
}
