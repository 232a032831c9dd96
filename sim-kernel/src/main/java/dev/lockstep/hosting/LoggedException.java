package dev.lockstep.hosting;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;

/**
 * Precedes a log line that has an exception.
 *
 * @param thread the thread whose next line it is
 * @param identity the class and throw site of the exception's root cause
 */
@Internal
public record LoggedException(String thread, String identity) implements DiagnosticEvent {}
