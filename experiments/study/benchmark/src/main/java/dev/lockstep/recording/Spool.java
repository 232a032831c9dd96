package dev.lockstep.recording;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.store.FileFormat;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The naming scheme and line format of spool files. */
final class Spool {

    static final FileFormat FORMAT = new FileFormat("lockstep-spool", 3, List.of());

    static final String SESSION = "session";
    static final String SCENARIO = "scenario";
    static final String RUN = "run";
    static final String THRESHOLDS = "thresholds";
    static final String VERDICT = "verdict";
    static final String PAGE = "page";
    static final String END = "end";

    /** The field of a run that has its {@link RunOrigin}. Version 1 lacks it. */
    static final String ORIGIN = "origin";

    /**
     * The position of the one byte that a session locks. It is beyond all content, because Windows lets no other process
     * read a locked byte. It is within the lock on the whole file that earlier releases take.
     */
    static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

    private static final String RUNNING = ".running";
    private static final String ENDED = ".ended";

    private Spool() {}

    /** Returns the name of an active spool file, which identifies the session and this process. */
    static String runningName(String session) {
        return session + ownSuffix();
    }

    static String endedName(String session) {
        return session + ENDED;
    }

    static boolean isRunning(String name) {
        return name.endsWith(RUNNING);
    }

    static boolean isEnded(String name) {
        return name.endsWith(ENDED);
    }

    /** Returns whether this process is writing the file. */
    static boolean isOwn(String name) {
        return name.endsWith(ownSuffix());
    }

    /** Formats a line as a JSON object with a single field, whose name is the kind of line. */
    static String line(String kind, Object value) {
        return LockstepMapper.json().write(Map.of(kind, value));
    }

    /** Returns the suffix that identifies this process. It includes the start time, because process IDs are reused. */
    private static String ownSuffix() {
        ProcessHandle process = ProcessHandle.current();
        long started =
                process.info().startInstant().map(Instant::getEpochSecond).orElse(0L);
        return "." + process.pid() + "-" + started + RUNNING;
    }
}
