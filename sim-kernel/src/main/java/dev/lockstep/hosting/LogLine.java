package dev.lockstep.hosting;

import dev.lockstep.node.DiagnosticEvent;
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
    /** The severity of a line, lowest first. */
    public enum Level {
        INFO,
        WARN,
        ERROR
    }
}
