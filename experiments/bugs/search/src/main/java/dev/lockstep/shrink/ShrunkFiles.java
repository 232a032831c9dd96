package dev.lockstep.shrink;

import com.google.common.io.MoreFiles;
import dev.lockstep.data.InputFiles;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.CapsuleFiles;
import dev.lockstep.store.FileNames;
import dev.lockstep.store.ProjectPaths;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files written for a shrunk failure. Each of them reproduces the same run.
 *
 * @param capsule the reproduction file
 * @param scenario the scenario as minimal YAML
 * @param test the source of a JUnit regression test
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
     * @param isInput the files that the scenario must not replace, so that it gets another name
     * @throws dev.lockstep.data.InvalidInputException if a file cannot be written
     */
    public static ShrunkFiles write(Path original, Capsule shrunk, Path directory, Predicate<Path> isInput) {
        Path usual = directory.resolve(FileNames.derived(PREFIX, run(original), SUFFIX + ".json"));
        // a search that continues replaces the files of its last step
        boolean continues = InputFiles.isSame(original, usual);
        List<Capsule> versions = continues ? List.of(shrunk, Capsule.read(original)) : List.of(shrunk);
        return write(CapsuleFiles.write(shrunk, usual, file -> continues), SUFFIX + ".yaml", versions, isInput);
    }

    /**
     * Writes the scenario and the test next to a capsule that is already shrunk.
     *
     * @param capsule the file of the capsule
     * @param isInput whether a file must not be replaced
     * @throws dev.lockstep.data.InvalidInputException if a file cannot be written
     */
    public static ShrunkFiles beside(Path capsule, Capsule shrunk, Predicate<Path> isInput) {
        return write(capsule, ".yaml", List.of(shrunk), isInput);
    }

    /** Writes the files of the first of some versions of a capsule. They replace only the unedited files of one of these. */
    private static ShrunkFiles write(Path capsule, String ending, List<Capsule> versions, Predicate<Path> isInput) {
        Path directory = capsule.resolveSibling("");
        List<String> scenarios =
                versions.stream().map(version -> scenario(version, directory)).toList();
        Path scenario = names(run(capsule))
                .map(name -> capsule.resolveSibling(FileNames.derived("", name, ending)))
                .filter(file -> !isInput.test(file) && isFree(file, scenarios.stream()))
                .findFirst()
                .orElseThrow();
        AtomicFiles.write(scenario, scenarios.get(0));
        Function<TestSource, Path> fileOf = test -> capsule.resolveSibling(test.className() + ".java");
        TestSource test = names(run(capsule))
                .map(name -> versions.stream()
                        .map(version -> TestSource.of(name, version, directory))
                        .toList())
                .filter(tests ->
                        isFree(fileOf.apply(tests.get(0)), tests.stream().map(TestSource::text)))
                .findFirst()
                .orElseThrow()
                .get(0);
        AtomicFiles.write(fileOf.apply(test), test.text());
        return new ShrunkFiles(capsule, scenario, fileOf.apply(test));
    }

    private static Stream<String> names(String run) {
        return Stream.iterate(1, number -> number + 1).map(number -> number == 1 ? run : run + "-" + number);
    }

    private static String scenario(Capsule shrunk, Path directory) {
        return "# violates " + shrunk.violation().invariant().replaceAll("\\R", " ") + "\nseed: " + shrunk.seed() + "\n"
                + ScenarioText.saved(shrunk, tree -> ProjectPaths.forScenarioFile(tree, directory))
                + "\n";
    }

    /** Returns whether writing a file loses nothing, because it is absent or has one of these texts. */
    private static boolean isFree(Path file, Stream<String> texts) {
        try {
            return !FileNames.existsOnlyInOtherCase(file)
                    && (!Files.exists(file) || texts.anyMatch(Files.readString(file)::equals));
        } catch (IOException unreadable) {
            return false;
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
