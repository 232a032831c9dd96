package dev.lockstep.recording;

import org.jspecify.annotations.Nullable;

/**
 * The last line of a session that was not aborted.
 *
 * @param endedAt the end time, in ISO 8601 and UTC
 * @param exitCode the exit code of the command
 * @param fingerprint the combined fingerprint of all runs as 16 hexadecimal digits, or null if there is none
 */
public record EndLine(
        String endedAt, int exitCode, @Nullable String fingerprint) {}
