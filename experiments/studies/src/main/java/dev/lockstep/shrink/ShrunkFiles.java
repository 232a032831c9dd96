package dev.lockstep.shrink;

import com.google.common.io.MoreFiles;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a shrunk failure leaves, all of which give the same run.
 *
 * @param capsule the capsule
 * @param scenario the scenario, in a few lines of YAML
 * @param test the source of a test for JUnit 5
 */
@Internal
public record ShrunkFiles(Path capsule, Path scenario, Path test) {

    private static final String PREFIX = "capsule-";
    private static final String SUFFIX = "-shrunk";

    /**
     * Writes the files into a folder, which is made if need be, under names that follow that of the capsule which was shrunk.
     *
     * @param original the file of that capsule
     * @param shrunk what it was shrunk to
     * @throws dev.lockstep.data.InvalidInputException if they cannot be written
     */
    public static ShrunkFiles write(Path original, Capsule shrunk, Path folder) {
        String run = run(original);
        Path capsule = folder.resolve(FileNames.derived(PREFIX, run, SUFFIX + ".json"));
        shrunk.writeTo(capsule);
        return write(capsule, folder.resolve(FileNames.derived("", run, SUFFIX + ".yaml")), run, shrunk);
    }

    /**
     * Writes scenario and test beside a capsule that has been shrunk already.
     *
     * @param capsule its file
     * @throws dev.lockstep.data.InvalidInputException if they cannot be written
     */
    public static ShrunkFiles beside(Path capsule, Capsule shrunk) {
        String run = run(capsule);
        return write(capsule, capsule.resolveSibling(FileNames.derived("", run, ".yaml")), run, shrunk);
    }

    private static ShrunkFiles write(Path capsule, Path scenario, String run, Capsule shrunk) {
        AtomicFiles.write(
                scenario,
                "# violates " + shrunk.violation().invariant().replaceAll("\\R", " ") + "\nseed: " + shrunk.seed()
                        + "\n" + ScenarioText.whole(shrunk.resolvedScenario()) + "\n");
        TestSource test = TestSource.of(run, shrunk);
        if (isTaken(capsule.resolveSibling(test.className() + ".java"), test)) {
            test = TestSource.of(run + "-" + FileNames.hash(run), shrunk);
        }
        Path source = capsule.resolveSibling(test.className() + ".java");
        AtomicFiles.write(source, test.text());
        return new ShrunkFiles(capsule, scenario, source);
    }

    /** Class names drop case and punctuation, so the file may hold the test of another scenario. */
    private static boolean isTaken(Path source, TestSource test) {
        try {
            return FileNames.existsOnlyInOtherCase(source)
                    || (Files.exists(source) && !test.hasSameScenarioAs(Files.readString(source)));
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** What the names of all files of a run have in common. */
    private static String run(Path capsule) {
        return MoreFiles.getNameWithoutExtension(capsule)
                .replaceFirst("^" + PREFIX, "")
                .replaceFirst(SUFFIX + "$", "");
    }
}
