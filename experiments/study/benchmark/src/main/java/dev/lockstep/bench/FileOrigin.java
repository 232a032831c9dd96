package dev.lockstep.bench;

import dev.lockstep.node.Internal;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The location of the suite or scenario file from which a baseline was saved.
 *
 * @param file the path, relative to the baseline file if there is one, and otherwise absolute
 * @param inProject the path from the working directory of that time; null if the file was outside it
 */
@Internal
public record FileOrigin(String file, @Nullable String inProject) {

    /** Returns the location of a file, unless it is a pipe or device, which cannot be read again. */
    public static Optional<FileOrigin> of(Path path) {
        Path file = absolute(path);
        if (!Files.isRegularFile(file) || file.startsWith("/dev/fd") || file.startsWith("/dev/stdin")) {
            return Optional.empty();
        }
        String inProject = file.startsWith(workingDirectory()) ? relative(workingDirectory(), file) : null;
        return Optional.of(new FileOrigin(file.toString(), inProject));
    }

    /** Returns the form that a baseline file stores, so that both can move together. */
    FileOrigin relativeTo(Path baseline) {
        return new FileOrigin(relative(directoryOf(baseline), Path.of(file)), inProject);
    }

    /**
     * Returns the places where the file may be now, the most likely first. A baseline inside the project moves with it. One
     * outside, as in the run database, may serve several checkouts, and the working directory says which is meant.
     *
     * @param baseline the file of the baseline; null in the run database
     */
    public List<Path> places(@Nullable Path baseline) {
        Path recorded = absolute(
                baseline == null ? Path.of(file) : directoryOf(baseline).resolve(file));
        if (inProject == null) {
            return List.of(recorded);
        }
        Path here = absolute(Path.of(inProject));
        boolean movesWithFile = baseline != null
                && projectOf(recorded).map(directoryOf(baseline)::startsWith).orElse(true);
        return (movesWithFile ? Stream.of(recorded, here) : Stream.of(here, recorded))
                .distinct()
                .toList();
    }

    /** Returns a path as the user would type it. */
    public static String shown(Path place) {
        return (place.startsWith(workingDirectory()) ? workingDirectory().relativize(place) : place).toString();
    }

    /** Returns the project of one of the places, unless it is the working directory. */
    Optional<Path> otherProjectOf(Path place) {
        return projectOf(place).filter(path -> !path.equals(workingDirectory()));
    }

    /** Returns the directory that corresponds to the working directory in which the baseline was saved. */
    private Optional<Path> projectOf(Path place) {
        return inProject == null || !place.endsWith(inProject)
                ? Optional.empty()
                : Optional.of(place.resolve("../".repeat(Path.of(inProject).getNameCount()))
                        .normalize());
    }

    private static String relative(Path from, Path to) {
        Path path = Objects.equals(from.getRoot(), to.getRoot()) ? from.relativize(to) : to;
        return path.toString().replace(File.separatorChar, '/');
    }

    private static Path directoryOf(Path baseline) {
        return absolute(baseline.resolveSibling(""));
    }

    private static Path workingDirectory() {
        return absolute(Path.of(""));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
