package dev.lockstep.hosting;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;

/**
 * A line that a hosted library has logged. It does not affect the fingerprint.
 *
 * @param logger the name of the logger, or {@code stdout} or {@code stderr}
 * @param thread the name of the simulated thread
 * @param text the formatted message, followed by the exception if there is one
 */
public record LogLine(Level level, String logger, String thread, String text)
        implements ProtocolEvent, DiagnosticEvent {
    private static final int KIND_WORDS = 6;
    private static final String SEPARATORS = " \t\r\n=,;:()[]{}";

    /**
     * Returns what the lines of one logging statement have in common: the simple name of the logger, and the first words of the
     * message. Words with digits or slashes are ids, counters, addresses and paths, and become {@code #}.
     */
    @Internal
    public String kind() {
        StringBuilder kind = new StringBuilder()
                .append(logger, logger.lastIndexOf('.') + 1, logger.length())
                .append(':');
        int words = 0;
        for (int start = 0, end = 0; end < text.length() && words < KIND_WORDS; start = ++end) {
            boolean isVariable = false;
            for (; end < text.length() && SEPARATORS.indexOf(text.charAt(end)) < 0; end++) {
                isVariable |= Character.isDigit(text.charAt(end)) || text.charAt(end) == '/';
            }
            if (end > start) {
                kind.append(' ').append(isVariable ? "#" : text.substring(start, end));
                words++;
            }
        }
        return kind.toString();
    }

    /** The severity of a line, lowest first. */
    public enum Level {
        INFO,
        WARN,
        ERROR
    }
}
