package dev.lockstep.recording;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * The spool line with the verdict that a command has reported.
 *
 * @param status {@code PASSED}, {@code UNDECIDED}, {@code FAILED}, {@code NO_VERDICT} or {@code INTERRUPTED}
 * @param findings the first of the lines that explain it
 */
@Internal
public record VerdictLine(String status, List<String> findings) {}
