package dev.lockstep.realtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Counts the bytes that this process writes to disk on Linux, except on the threads of observers, which write the history. */
final class DiskWrites {

    private static final String COUNTER = "write_bytes:";

    /** Directories relative to {@code /proc}. */
    private final List<String> excludedThreads = new CopyOnWriteArrayList<>();

    void excludeCurrentThread() {
        try {
            excludedThreads.add(
                    Files.readSymbolicLink(Path.of("/proc/thread-self")).toString());
        } catch (IOException | UnsupportedOperationException notLinux) {
            // the process has no counter either
        }
    }

    /** Returns the total so far, or null if the platform does not report it. */
    @Nullable
    Long totalBytes() {
        long excluded = 0;
        for (String thread : excludedThreads) {
            excluded += Objects.requireNonNullElse(ResourceSampler.procNumber(thread, "io", COUNTER), 0L);
        }
        Long total = ResourceSampler.procNumber("self", "io", COUNTER);
        return total == null ? null : total - excluded;
    }
}
