package dev.lockstep.hosting;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.ProtocolEvent;

/**
 * A line that a hosted library has logged. It does not affect the fingerprint.
 *
 * @param logger the name of the logger, or {@code stdout} or {@code stderr}
 * @param thread the name of the simulated thread
 * @param text the formatted message, followed by the exception if there is one
 * @param thrown the class and throw site of that exception's root cause; empty if there is none
 */
public record LogLine(Level level, String logger, String thread, String text, String thrown) implements ProtocolEvent, DiagnosticEvent {

/** Creates a line without an exception. */
public LogLine(Level level, String logger, String thread, String text) { this(level, logger, thread, text, ""); }
    /** The severity of a line, lowest first. */
    public enum Level {
        INFO,
        WARN,
        ERROR
    }
}
