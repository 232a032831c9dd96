package dev.lockstep.recording;

import dev.lockstep.random.Mix;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;

/** Generates session IDs from the start time in UTC and a suffix that distinguishes sessions within the same second. */
final class SessionId {

    private SessionId() {}

    /** Returns a new ID such as {@code 20261121-143000-1f0c9a77}. */
    static String next(Instant now) {
        long key = Mix.mix(
                Mix.mix(ProcessHandle.current().pid(), System.nanoTime()),
                now.getEpochSecond() * 1_000_000_000L + now.getNano());
        // Avoids a formatter, whose initialization would dominate the startup time of a session.
        String second = now.truncatedTo(ChronoUnit.SECONDS).toString();
        return second.replaceAll("[-:Z]", "").replace('T', '-') + "-"
                + HexFormat.of().toHexDigits((int) key);
    }
}
