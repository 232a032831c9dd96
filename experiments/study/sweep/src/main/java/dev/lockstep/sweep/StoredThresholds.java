package dev.lockstep.sweep;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.FileFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The thresholds that a sweep ran with. They also apply to a merge, and decide whether its stored runs have passed.
 *
 * @param unmet those that not every run is known to have met, including the critical ones of a suite; null in version 1
 */
@Internal
public record StoredThresholds(
        String format,
        int formatVersion,
        List<String> thresholds,
        @Nullable List<String> unmet) {

    static final String FILE = "thresholds.json";

    private static final FileFormat FORMAT = new FileFormat("lockstep-thresholds", 2, List.of());

    /** Stores the thresholds, unless there are none: a sweep that is resumed without any keeps its earlier ones. */
    public static void write(Path directory, List<String> thresholds, List<String> unmet) {
        if (!thresholds.isEmpty() || !unmet.isEmpty()) {
            StoredThresholds stored = new StoredThresholds(FORMAT.name(), FORMAT.version(), thresholds, unmet);
            AtomicFiles.write(directory.resolve(FILE), LockstepMapper.json().write(stored) + "\n");
        }
    }

    /** Returns the distinct thresholds of the given shards. */
    public static List<String> read(List<Path> directories) {
        return directories.stream()
                .flatMap(StoredThresholds::in)
                .flatMap(stored -> stored.thresholds.stream())
                .distinct()
                .toList();
    }

    /** Returns the thresholds that the runs in a directory are not known to have met. */
    public static Stream<String> unmetIn(Path directory) {
        return in(directory).flatMap(stored -> Objects.requireNonNullElse(stored.unmet, stored.thresholds).stream());
    }

    private static Stream<StoredThresholds> in(Path directory) {
        return Stream.of(directory.resolve(FILE))
                .filter(Files::exists)
                .map(file -> FORMAT.read(file, StoredThresholds.class));
    }
}
