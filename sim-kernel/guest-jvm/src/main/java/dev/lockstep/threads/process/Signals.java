package dev.lockstep.threads.process;

import com.google.common.base.Throwables;
import dev.lockstep.threads.jdk.ProcessCalls;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The signal handlers of an incarnation. Only the guest itself raises signals. */
public final class Signals {
    private static final String SIGNAL = "sun/misc/Signal";

    /** The signals on which a JVM shuts down by default, with their numbers. */
    private static final Map<String, Integer> TERMINATING = Map.of("SIGHUP", 1, "SIGINT", 2, "SIGTERM", 15);

    private static final Set<String> RESERVED = Set.of("SIGKILL", "SIGSTOP", "SIGQUIT", "SIGFPE", "SIGILL", "SIGSEGV");
    private static final int STATUS_OF_SIGNAL_ZERO = 128;

    private final Map<String, Object> handlers = new HashMap<>();

    private Signals() {}

    @ReplacesInternal(SIGNAL)
    public static Object handle(Object signal, Object handler) throws ReflectiveOperationException {
        if (RESERVED.contains(signal.toString())) {
            throw new IllegalArgumentException("Signal already used by VM or OS: " + signal);
        }
        Object previous = current().handlers.put(signal.toString(), handler);
        return previous == null ? predefined("SIG_DFL") : previous;
    }

    @ReplacesInternal(SIGNAL)
    public static void raise(Object signal) throws ReflectiveOperationException {
        Object standard = predefined("SIG_DFL");
        Object handler = current().handlers.getOrDefault(signal.toString(), standard);
        Integer number = TERMINATING.get(signal.toString());
        if (standard.equals(handler) && number != null) {
            dispatch(signal, () -> ProcessCalls.exit(STATUS_OF_SIGNAL_ZERO + number));
        } else if (standard.equals(handler) || predefined("SIG_IGN").equals(handler)) {
            throw new IllegalArgumentException("Unhandled signal: " + signal);
        } else {
            dispatch(signal, () -> call(handler, signal));
        }
    }

    /** Replaces the calls of handlers, because the predefined ones run native code. */
    public static final class Handlers {
        private Handlers() {}

        @ReplacesInternal("sun/misc/SignalHandler")
        public static void handle(Object handler, Object signal) {
            Integer number = TERMINATING.get(signal.toString());
            if (!handler.getClass().getModule().isNamed()) {
                call(handler, signal);
            } else if (number != null && handler.toString().equals("SIG_DFL")) {
                ProcessCalls.exit(STATUS_OF_SIGNAL_ZERO + number);
            }
        }
    }

    private static void dispatch(Object signal, Runnable action) {
        GuestThread thread = new GuestThread(action, signal + " handler");
        thread.setDaemon(true);
        thread.start();
    }

    private static void call(Object handler, Object signal) {
        try {
            handlerType().getMethod("handle", signal.getClass()).invoke(handler, signal);
        } catch (ReflectiveOperationException e) {
            Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
            throw new IllegalStateException("cannot call the handler of " + signal, e);
        }
    }

    private static Object predefined(String name) throws ReflectiveOperationException {
        return handlerType().getField(name).get(null);
    }

    private static Class<?> handlerType() throws ClassNotFoundException {
        return Class.forName("sun.misc.SignalHandler");
    }

    private static Signals current() {
        return Incarnation.current().service(Signals.class, Signals::new);
    }
}
