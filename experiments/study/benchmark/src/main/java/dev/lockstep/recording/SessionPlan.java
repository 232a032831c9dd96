package dev.lockstep.recording;

import dev.lockstep.sweep.Redaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The description of a command that is about to run.
 *
 * @param kind the command, such as {@code sweep} or {@code baseline save}
 * @param command the command-line arguments, without the values of the settings that a preset ignores
 * @param subject the name of the scenario or suite
 * @param runs the number of planned runs, or null if unknown
 */
public record SessionPlan(
        String kind,
        List<String> command,
        String subject,
        @Nullable Integer runs) {

    public SessionPlan {
        command = Redaction.ofArguments(command);
    }
}
