package dev.lockstep.history;

import org.jspecify.annotations.Nullable;

/**
 * A session in the run database: one execution of a command.
 *
 * @param session the session id
 * @param kind the command, such as {@code sweep}
 * @param command the command line
 * @param subject the name of the scenario or suite
 * @param state {@code ended}, {@code running} or {@code broken off} (aborted)
 * @param runsPlanned the planned number of runs, or null if unknown
 * @param startedAt the start time, in ISO 8601 format and UTC
 * @param endedAt the end time in the same format, or null
 * @param exitCode the command's exit code, or null
 * @param fingerprint the combined fingerprint of all runs, or that of the only run, or null
 * @param lockstepVersion the Lockstep version, including the commit it was built from
 * @param commit that commit
 * @param changed whether the build had uncommitted changes
 * @param host the host name
 * @param system the operating system
 * @param processors the number of processors
 * @param jvm a description of the JVM
 * @param runs the number of completed runs
 * @param failed the number of runs that failed a check
 * @param operationsPerSecond the mean throughput of the runs, or null if their scenarios differ, or one failed a check
 * @param latencyP99Millis the mean of the runs' p99 latencies, or null
 * @param undecided the number of runs that failed no check, but had undecided checks or none at all; 0 if the
 *     command passed, because it then did not count them
 */
public record SessionRow(
        String session,
        String kind,
        String command,
        String subject,
        String state,
        @Nullable Integer runsPlanned,
        String startedAt,
        @Nullable String endedAt,
        @Nullable Integer exitCode,
        @Nullable String fingerprint,
        String lockstepVersion,
        String commit,
        boolean changed,
        String host,
        String system,
        int processors,
        String jvm,
        long runs,
        long failed,
        @Nullable Double operationsPerSecond,
        @Nullable Double latencyP99Millis,
        long undecided) {

    /** Returns the last segment of the id, which is enough to identify the session. */
    public String shortId() {
        return session.substring(session.lastIndexOf('-') + 1);
    }
}
