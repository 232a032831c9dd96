package dev.lockstep.threads.jdk;

import dev.lockstep.check.FailedCode;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts a guest's log and console output into {@link LogLine} events. Formatting calls guest code, which may take
 * locks and so affect the schedule. The level is therefore fixed: INFO and above is always formatted, and lower levels
 * never are.
 */
public final class Logging {
    private static final int MAX_LENGTH = 2_000;
    private static final int MAX_CAUSES = 5;

    /** Receives log lines. A real process has its own. */
    public interface Sink {
        void log(LogLine.Level level, String logger, String message, @Nullable Throwable thrown);
    }

    private Logging() {}

    /** Replaces the field {@code System.out}. */
    public static PrintStream out() {
        return console().out;
    }

    /** Replaces the field {@code System.err}. */
    public static PrintStream err() {
        return console().err;
    }

    @Replaces(System.class)
    public static void setOut(PrintStream stream) {
        console().out = stream;
    }

    @Replaces(System.class)
    public static void setErr(PrintStream stream) {
        console().err = stream;
    }

    @Replaces(value = Throwable.class, delegates = true)
    @SuppressWarnings("ReferenceEquality") // whether the guest has replaced the stream
    public static void printStackTrace(Throwable thrown) {
        Console console = console();
        if (console.err == console.initialErr) {
            log(LogLine.Level.WARN, "stderr", "", thrown);
            return;
        }
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            console.err.println((depth > 0 ? "Caused by: " : "") + cause);
            for (StackTraceElement frame : CallSites.ofGuest(cause.getStackTrace())) {
                console.err.println("\tat " + frame);
            }
            cause = cause.getCause();
        }
        List.copyOf(console.exceptionListeners).forEach(listener -> listener.accept(thrown));
    }

    /** Adds a listener for the exceptions that the current incarnation logs. */
    public static void addExceptionListener(Consumer<Throwable> listener) {
        console().exceptionListeners.add(listener);
    }

    static void log(LogLine.Level level, String logger, String message, @Nullable Throwable thrown) {
        String line = text(level, message, thrown);
        String thread = GuestThread.currentThread().getName();
        if (thrown != null) {
            Incarnation.current().emit(FailedCode.logged(thread, thrown));
        }
        Incarnation.current().emit(new LogLine(level, logger, thread, line));
        if (thrown != null) {
            List.copyOf(console().exceptionListeners).forEach(listener -> listener.accept(thrown));
        }
    }

    /** Returns a message followed by its exception, as the checks see it. */
    public static String text(LogLine.Level level, String message, @Nullable Throwable thrown) {
        StringBuilder text = new StringBuilder(message);
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            text.append(depth > 0 ? ", caused by " : message.isEmpty() ? "" : ": ")
                    .append(cause);
            if (cause.getCause() == null && level == LogLine.Level.ERROR) {
                Arrays.stream(CallSites.ofGuest(cause.getStackTrace()))
                        .limit(3)
                        .forEach(frame -> text.append(" at ").append(frame));
            }
            cause = cause.getCause();
        }
        return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text.toString();
    }

    /** Returns a stream that logs each of its lines. */
    public static PrintStream stream(LogLine.Level level, String name, Sink sink) {
        return new PrintStream(new Lines(level, name, sink), true, StandardCharsets.UTF_8);
    }

    private static Console console() {
        return Incarnation.current().service(Console.class, Console::new);
    }

    private static final class Console {
        private final List<Consumer<Throwable>> exceptionListeners = new ArrayList<>();
        private final PrintStream initialErr = stream(LogLine.Level.WARN, "stderr", Logging::log);
        private PrintStream out = stream(LogLine.Level.INFO, "stdout", Logging::log);
        private PrintStream err = initialErr;
    }

    private static final class Lines extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final LogLine.Level level;
        private final String name;
        private final Sink sink;

        Lines(LogLine.Level level, String name, Sink sink) {
            this.sink = sink;
            this.level = level;
            this.name = name;
        }

        @Override
        public void write(int next) {
            if (next == '\n') {
                sink.log(level, name, line.toString(StandardCharsets.UTF_8).stripTrailing(), null);
                line.reset();
            } else if (line.size() <= MAX_LENGTH) {
                line.write(next);
            }
        }
    }
}
