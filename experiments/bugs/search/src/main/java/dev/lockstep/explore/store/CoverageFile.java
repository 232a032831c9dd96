package dev.lockstep.explore.store;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.LockstepVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The coverage of an exploration, saved next to its {@link HuntFile}.
 *
 * @param format always {@code lockstep-coverage}
 * @param formatVersion the version of the format, starting at 1
 * @param lockstepVersion the version of Lockstep that wrote the file
 * @param coverage the coverage of all runs
 */
public record CoverageFile(String format, int formatVersion, String lockstepVersion, CoverageSummary coverage) {

    private static final FileFormat FORMAT = new FileFormat("lockstep-coverage", 1, List.of());

    /** Saves coverage next to the given hunt file. */
    public static void write(CoverageSummary coverage, Path huntFile) {
        CoverageFile content = new CoverageFile(FORMAT.name(), FORMAT.version(), LockstepVersion.current(), coverage);
        AtomicFiles.write(nextTo(huntFile), LockstepMapper.json().write(content) + "\n");
    }

    /** Returns the progress with the coverage that is saved next to its hunt file, or unchanged if there is none. */
    public static Trail addTo(Trail trail, Path huntFile) {
        Path file = nextTo(huntFile);
        if (!Files.exists(file)) {
            return trail;
        }
        return new Trail(
                trail.hunt().withCoverage(FORMAT.read(file, CoverageFile.class).coverage),
                trail.states(),
                trail.mergedRuns());
    }

    /** Returns the coverage file of a hunt file. */
    public static Path nextTo(Path huntFile) {
        return huntFile.resolveSibling(String.valueOf(huntFile.getFileName()).replaceFirst("^hunt-", "coverage-"));
    }
}
