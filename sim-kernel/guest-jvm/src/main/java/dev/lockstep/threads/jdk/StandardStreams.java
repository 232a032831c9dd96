package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOError;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The standard input of one incarnation, which is empty, and the indirect ways to all three standard streams. */
public final class StandardStreams {

    private InputStream in = new BufferedInputStream(InputStream.nullInputStream());

    private StandardStreams() {}

    /** Replaces the field {@code System.in}. */
    public static InputStream in() {
        return ofIncarnation().in;
    }

    @Replaces(System.class)
    public static void setIn(InputStream stream) {
        ofIncarnation().in = stream;
    }

    /** A server has no terminal. */
    @Replaces(System.class)
    public static @Nullable Console console() {
        return null;
    }

    @Replaces(IO.class)
    public static void print(@Nullable Object value) {
        Logging.out().print(Texts.printable(value));
        Logging.out().flush();
    }

    @Replaces(IO.class)
    public static void println(@Nullable Object value) {
        Logging.out().println(Texts.printable(value));
    }

    @Replaces(IO.class)
    public static void println() {
        Logging.out().println();
    }

    @Replaces(IO.class)
    public static @Nullable String readln(@Nullable String prompt) {
        print(prompt);
        return readln();
    }

    @Replaces(IO.class)
    public static @Nullable String readln() {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            int next = in().read();
            if (next < 0) {
                return null;
            }
            for (; next >= 0 && next != '\n'; next = in().read()) {
                line.write(next);
            }
        } catch (IOException e) {
            throw new IOError(e);
        }
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    /** Returns the incarnation's stream if reflection has read one of the JVM's, and otherwise the argument. */
    @SuppressWarnings({"ReferenceEquality", "SystemOut"})
    public static @Nullable Object ofProcess(@Nullable Object value) {
        if (value == null) {
            return null;
        }
        return value == System.in
                ? in()
                : value == System.out ? Logging.out() : value == System.err ? Logging.err() : value;
    }

    /** Applies {@link #ofProcess} to the result of a field's getter. */
    public static MethodHandle getterOfProcess(MethodHandle getter) throws ReflectiveOperationException {
        Class<?> type = getter.type().returnType();
        if (type != InputStream.class && type != PrintStream.class) {
            return getter;
        }
        MethodHandle filter =
                MethodHandles.lookup().findStatic(StandardStreams.class, "ofProcess", MethodType.genericMethodType(1));
        return MethodHandles.filterReturnValue(getter, filter.asType(MethodType.methodType(type, type)));
    }

    private static StandardStreams ofIncarnation() {
        return Incarnation.current().service(StandardStreams.class, StandardStreams::new);
    }
}
