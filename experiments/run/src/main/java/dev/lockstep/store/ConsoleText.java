package dev.lockstep.store;

import dev.lockstep.node.Internal;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Replaces the Unicode symbols of tables and charts with ASCII for consoles that cannot show them. Other text is
 * unchanged.
 */
@Internal
public final class ConsoleText {

    /** The system property that turns ASCII output on or off regardless of the locale. */
    private static final String PROPERTY = "lockstep.ascii";

    private static final String SIGNS = "─━│·●–−µ✗×↑↓⚠▁▂▃▄▅▆▇█⁻²³⁶⁹";

    /** One character per symbol, so that columns stay aligned. */
    private static final String REPLACEMENTS = "-=|.o--uxx^v!_.:-=+*#-2369";

    private ConsoleText() {}

    /**
     * Returns whether the user selected the C locale. If no locale is set, as in containers, the terminal is usually
     * UTF-8.
     */
    public static boolean isAsciiLocale() {
        String locale = Stream.of("LC_ALL", "LC_CTYPE", "LANG")
                .map(System::getenv)
                .filter(value -> value != null && !value.isEmpty())
                .findFirst()
                .orElse("");
        String chosen = System.getProperty(PROPERTY);
        return chosen == null ? locale.equals("C") || locale.equals("POSIX") : Boolean.parseBoolean(chosen);
    }

    /**
     * Adapts a UTF-8 stream of human-readable output to the C locale, or to a console with another encoding.
     *
     * @param name {@code stdout} or {@code stderr}
     * @param isInteractive whether standard output is known to be a terminal
     */
    public static PrintStream forConsole(PrintStream stream, String name, boolean isInteractive) {
        Charset charset = consoleCharset(System.getProperties(), name, isInteractive);
        return isAsciiLocale() || !charset.equals(StandardCharsets.UTF_8) ? withAsciiSigns(stream, charset) : stream;
    }

    /** Returns the encoding of a standard stream's console, or UTF-8 for a file or pipe. */
    static Charset consoleCharset(Properties system, String name, boolean isInteractive) {
        // a stream that is no console reports the native encoding
        String reported = system.getProperty(name + ".encoding", "");
        boolean isConsole = !reported.equals(system.getProperty("native.encoding"))
                || (isInteractive && reported.equals(system.getProperty("stdout.encoding")));
        return charset(isConsole ? reported : "");
    }

    /** Returns UTF-8 for an unknown name, and for ASCII, which the JVM reports if no locale is set. */
    private static Charset charset(String name) {
        try {
            Charset charset = Charset.forName(name);
            return charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
        } catch (IllegalArgumentException unknown) {
            return StandardCharsets.UTF_8;
        }
    }

    /** Returns standard output for the Java API. It uses ASCII symbols unless its encoding is UTF-8. */
    public static PrintStream standardOutput() {
        String encoding = System.getProperty("stdout.encoding", "");
        if (encoding.toUpperCase(Locale.ROOT).startsWith("UTF")) {
            return System.out;
        }
        // a build tool may have replaced the stream, so only the stream knows how to encode letters
        return charset(encoding).equals(StandardCharsets.UTF_8)
                ? withAsciiSigns(System.out, StandardCharsets.UTF_8)
                : new AsciiSigns(System.out, System.out::print);
    }

    /** Returns {@link #standardOutput()} for {@code System.out}, and any other stream unchanged. */
    public static PrintStream adapted(PrintStream stream) {
        return stream.equals(System.out) ? standardOutput() : stream;
    }

    /** Returns the underlying stream, which does not replace symbols, for JSON and CSV. */
    public static PrintStream verbatim(PrintStream stream) {
        return stream instanceof AsciiSigns signs ? signs.target : stream;
    }

    static PrintStream withAsciiSigns(PrintStream stream, Charset charset) {
        return new AsciiSigns(stream, text -> stream.writeBytes(text.getBytes(charset)));
    }

    static String toAscii(String text) {
        String ascii = text.replaceAll("(?<=[.,;:]) ± ", " +/- ")
                .replace(" ± ", "+/-")
                .replace("  ±", " +-")
                .replace("±", "+-")
                .replace("≤", "<=")
                .replace("≥", ">=")
                .replace("√", "sqrt ")
                .replace("⌈", "ceil(")
                .replace("⌉", ")")
                .replace("←", "<-")
                .replace("…", "...")
                .replace("→", "->")
                .replace("§", "section ")
                .replaceAll("[⁻²³⁶⁹]+", "^$0");
        for (int i = 0; i < SIGNS.length(); i++) {
            ascii = ascii.replace(SIGNS.charAt(i), REPLACEMENTS.charAt(i));
        }
        return ascii;
    }

    private static final class AsciiSigns extends PrintStream {

        private final PrintStream target;
        private final Consumer<String> printer;

        AsciiSigns(PrintStream target, Consumer<String> printer) {
            super(target, false, StandardCharsets.UTF_8);
            this.target = target;
            this.printer = printer;
        }

        /** The print methods call this with whole characters, so nothing needs to be buffered. */
        @Override
        public void write(byte[] bytes, int offset, int length) {
            printer.accept(toAscii(new String(bytes, offset, length, StandardCharsets.UTF_8)));
        }
    }
}
