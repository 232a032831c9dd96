package dev.lockstep.recording;

import dev.lockstep.node.Internal;
import java.util.List;

/**
 * The spool line with the verdict that a command has reported.
 *
 * @param status the name of its {@link dev.lockstep.scenario.Conclusion}
 * @param findings the first of the lines that explain it
 */
@Internal
public record VerdictLine(String status, List<String> findings) {}
