package dev.lockstep.recording;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a spool file, which describes the session.
 *
 * @param format always {@code lockstep-spool}
 * @param formatVersion the version of the file format, starting at 1
 * @param id the unique session ID, which begins with the start time
 * @param kind the command, such as {@code sweep} or {@code baseline save}
 * @param command the command-line arguments
 * @param subject the name of the scenario or suite
 * @param runsPlanned the number of planned runs, or null if unknown
 * @param startedAt the start time, in ISO 8601 and UTC
 * @param lockstepVersion the Lockstep version
 * @param commit the commit that Lockstep was built from, or {@code unknown}
 * @param changed whether the build included uncommitted changes
 * @param machine the machine that ran the session
 */
public record SessionLine(
        String format,
        int formatVersion,
        String id,
        String kind,
        List<String> command,
        String subject,
        @Nullable Integer runsPlanned,
        String startedAt,
        String lockstepVersion,
        String commit,
        boolean changed,
        Machine machine) {

    public SessionLine {
        command = List.copyOf(command);
    }
}
