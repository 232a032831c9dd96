package dev.lockstep.store;

import dev.lockstep.node.Internal;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Replaces the Unicode symbols of tables and charts with ASCII for consoles that cannot show them. Other text is
 * unchanged.
 */
@Internal
public final class ConsoleText {

    /** The system property that turns ASCII output on or off regardless of the locale. */
    private static final String PROPERTY = "lockstep.ascii";

    private static final String SIGNS = "─━│·●–µ✗▁▂▃▄▅▆▇█";

    /** One character per symbol, so that columns stay aligned. */
    private static final String REPLACEMENTS = "-=|.o-ux_.:-=+*#";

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

    /** Wraps a UTF-8 stream of human-readable output so that it uses ASCII symbols in the C locale. */
    public static PrintStream forLocale(PrintStream stream) {
        return isAsciiLocale() ? withAsciiSigns(stream) : stream;
    }

    /** Returns standard output for the Java API. It uses ASCII symbols unless its encoding is UTF-8. */
    public static PrintStream standardOutput() {
        String encoding = System.getProperty(
                "stdout.encoding", System.getProperty("sun.stdout.encoding", System.getProperty("file.encoding", "")));
        return encoding.toUpperCase(Locale.ROOT).startsWith("UTF") ? System.out : withAsciiSigns(System.out);
    }

    /** Returns the underlying stream, which does not replace symbols, for JSON and CSV. */
    public static PrintStream verbatim(PrintStream stream) {
        return stream instanceof AsciiSigns signs ? signs.target : stream;
    }

    static PrintStream withAsciiSigns(PrintStream stream) {
        return new AsciiSigns(stream);
    }

    static String toAscii(String text) {
        String ascii = text.replace(" ± ", "+/-")
                .replace("±", "+-")
                .replace("…", "...")
                .replace("→", "->")
                .replace("§", "section ");
        for (int i = 0; i < SIGNS.length(); i++) {
            ascii = ascii.replace(SIGNS.charAt(i), REPLACEMENTS.charAt(i));
        }
        return ascii;
    }

    private static final class AsciiSigns extends PrintStream {

        private final PrintStream target;

        AsciiSigns(PrintStream target) {
            super(target, false, StandardCharsets.UTF_8);
            this.target = target;
        }

        /** The print methods call this with whole characters, so nothing needs to be buffered. */
        @Override
        public void write(byte[] bytes, int offset, int length) {
            target.writeBytes(toAscii(new String(bytes, offset, length, StandardCharsets.UTF_8))
                    .getBytes(StandardCharsets.UTF_8));
        }
    }
}
