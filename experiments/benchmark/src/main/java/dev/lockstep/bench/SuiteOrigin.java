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
 * The suite file from which a baseline was saved, and the options that selected its cases.
 *
 * @param file the path, relative to the baseline file if there is one, and otherwise absolute
 * @param inProject the path from the working directory of that time; null if the file was outside it
 * @param categories the selected categories; empty for all
 * @param protocols the selected protocols; empty for all
 * @param cases the selected names; empty for all
 */
@Internal
public record SuiteOrigin(
        String file, @Nullable String inProject, List<String> categories, List<String> protocols, List<String> cases) {

    public SuiteOrigin {
        categories = List.copyOf(categories);
        protocols = List.copyOf(protocols);
        cases = List.copyOf(cases);
    }

    /** Returns the origin of a suite, unless it came from a pipe or device, which cannot be read again. */
    public static Optional<SuiteOrigin> of(
            Path suite, List<String> categories, List<String> protocols, List<String> cases) {
        Path file = absolute(suite);
        if (!Files.isRegularFile(file) || file.startsWith("/dev/fd") || file.startsWith("/dev/stdin")) {
            return Optional.empty();
        }
        String inProject = file.startsWith(workingDirectory()) ? relative(workingDirectory(), file) : null;
        return Optional.of(new SuiteOrigin(file.toString(), inProject, categories, protocols, cases));
    }

    /** Returns the form that a baseline file stores, so that both can move together. */
    SuiteOrigin relativeTo(Path baseline) {
        return new SuiteOrigin(relative(directoryOf(baseline), Path.of(file)), inProject, categories, protocols, cases);
    }

    /**
     * Returns the places where the suite may be now, the most likely first. A baseline inside the project moves with it. One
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
        boolean movesWithSuite = baseline != null
                && projectOf(recorded).map(directoryOf(baseline)::startsWith).orElse(true);
        return (movesWithSuite ? Stream.of(recorded, here) : Stream.of(here, recorded))
                .distinct()
                .toList();
    }

    /** Reads the suite at one of its places. Its files are also looked up where they were when the baseline was saved. */
    public BenchSuite read(Path place) {
        Path project = projectOf(place)
                .filter(path -> !path.equals(workingDirectory()))
                .orElse(null);
        return BenchSuite.read(shown(place), project);
    }

    /** Returns a path as the user would type it. */
    public static String shown(Path place) {
        return (place.startsWith(workingDirectory()) ? workingDirectory().relativize(place) : place).toString();
    }

    /** Returns whether the options of the baseline would select a case. */
    public boolean selects(BenchCase one) {
        return allows(categories, one.category()) && allows(protocols, one.protocol()) && allows(cases, one.name());
    }

    private static boolean allows(List<String> selected, String value) {
        return selected.isEmpty() || selected.contains(value);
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
