package dev.lockstep.shrink;

import com.google.common.io.MoreFiles;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FileNames;
import dev.lockstep.store.ProjectPaths;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * The files written for a shrunk failure. Each of them reproduces the same run.
 *
 * @param capsule the reproduction file
 * @param scenario the scenario as minimal YAML
 * @param test the source of a JUnit 5 regression test
 */
@Internal
public record ShrunkFiles(Path capsule, Path scenario, Path test) {

    private static final String PREFIX = "capsule-";
    private static final String SUFFIX = "-shrunk";

    /**
     * Writes the files to a directory, creating it if necessary. Their names are derived from that of the original
     * capsule.
     *
     * @param original the file of the original capsule
     * @param shrunk the shrunk capsule
     * @throws dev.lockstep.data.InvalidInputException if a file cannot be written
     */
    public static ShrunkFiles write(Path original, Capsule shrunk, Path directory) {
        return write(original, shrunk, directory, file -> false);
    }

    /** Like {@link #write(Path, Capsule, Path)}, but chooses other names if the scenario would replace an input. */
    public static ShrunkFiles write(Path original, Capsule shrunk, Path directory, Predicate<Path> isInput) {
        String run = freeName(
                run(original), name -> isInput.test(directory.resolve(FileNames.derived("", name, SUFFIX + ".yaml"))));
        Path capsule = directory.resolve(FileNames.derived(PREFIX, run, SUFFIX + ".json"));
        shrunk.writeTo(capsule);
        return write(capsule, directory.resolve(FileNames.derived("", run, SUFFIX + ".yaml")), run, shrunk);
    }

    /**
     * Writes the scenario and the test next to a capsule that is already shrunk.
     *
     * @param capsule the file of the capsule
     * @param isInput whether a file must not be replaced
     * @throws dev.lockstep.data.InvalidInputException if a file cannot be written
     */
    public static ShrunkFiles beside(Path capsule, Capsule shrunk, Predicate<Path> isInput) {
        String run = freeName(
                run(capsule), name -> isInput.test(capsule.resolveSibling(FileNames.derived("", name, ".yaml"))));
        return write(capsule, capsule.resolveSibling(FileNames.derived("", run, ".yaml")), run, shrunk);
    }

    private static String freeName(String run, Predicate<String> isTaken) {
        String name = run;
        for (int number = 2; isTaken.test(name); number++) {
            name = run + "-" + number;
        }
        return name;
    }

    private static ShrunkFiles write(Path capsule, Path scenario, String run, Capsule shrunk) {
        Path directory = capsule.resolveSibling("");
        AtomicFiles.write(
                scenario,
                "# violates " + shrunk.violation().invariant().replaceAll("\\R", " ") + "\nseed: " + shrunk.seed()
                        + "\n"
                        + ScenarioText.saved(shrunk, tree -> ProjectPaths.forScenarioFile(tree, directory))
                        + "\n");
        TestSource test = TestSource.of(run, shrunk, directory);
        if (isTaken(capsule.resolveSibling(test.className() + ".java"), test)) {
            test = TestSource.of(run + "-" + FileNames.hash(run), shrunk, directory);
        }
        Path source = capsule.resolveSibling(test.className() + ".java");
        AtomicFiles.write(source, test.text());
        return new ShrunkFiles(capsule, scenario, source);
    }

    /**
     * Returns whether the file holds the test of another scenario. Class names drop case and punctuation, so they can
     * collide.
     */
    private static boolean isTaken(Path source, TestSource test) {
        try {
            return FileNames.existsOnlyInOtherCase(source)
                    || (Files.exists(source) && !test.hasSameScenarioAs(Files.readString(source)));
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** Returns whether a path has the form of a scenario that {@link #write} puts into a directory. */
    public static boolean isScenarioIn(Path directory, String path) {
        File file = new File(path).getAbsoluteFile();
        return path.endsWith(SUFFIX + ".yaml")
                && new File(directory.toAbsolutePath().toFile(), file.getName())
                        .toURI()
                        .normalize()
                        .equals(file.toURI().normalize());
    }

    /** Returns the base name shared by all files of a run. */
    private static String run(Path capsule) {
        return MoreFiles.getNameWithoutExtension(capsule)
                .replaceFirst("^" + PREFIX, "")
                .replaceFirst(SUFFIX + "$", "");
    }
}
