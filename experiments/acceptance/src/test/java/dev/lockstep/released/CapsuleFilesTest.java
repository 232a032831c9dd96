package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.PROTOCOL;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.copy;
import static dev.lockstep.released.ReleasedFiles.editTree;
import static dev.lockstep.released.ReleasedFiles.execute;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The capsules of each release. Those of whole servers and threads are replayed by the tests that compile their programs. */
class CapsuleFilesTest {
    private static final String OF_USER = "8bb952b/explore/capsule-mine-seed-1.json";
    private static final String COMMIT = "commit 4c4e9e5ab";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "5e15499/capsule.json, 4, recovery",
        "8bb952b/explore/capsule-mine-seed-1.json, 4, at-most-one-primary",
        "dc2fe39/capsule-threaded.json, 1, node-failed",
        "df2b22c/capsule-pbft.json, 4, answered-is-executed",
        "97b98fb04/capsule-small-seed-1.json, 6, event-limit",
        "4c4e9e5ab/capsule-stuck-seed-1.json, 10, event-limit"
    })
    void aCapsuleOpensWholeWithItsRevision(String name, int revision, String property) throws IOException {
        Capsule capsule = Capsule.read(FORMATS.resolve(name));

        assertWhole(tree(FORMATS.resolve(name)), capsule);
        assertThat(capsule.revision()).isEqualTo(revision);
        assertThat(capsule.violation().invariant()).isEqualTo(property);
    }

    @Test
    void aCapsuleWithinAnInterruptedSweepKeepsItsCheck() throws IOException {
        String row = Files.readAllLines(FORMATS.resolve("4c4e9e5ab/failing-ahead.jsonl"))
                .get(0);
        JsonNode stored = LockstepMapper.json().readTree(row).path("capsule");

        assertWhole(stored.path("details"), Capsule.read("run=0", stored));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "5e15499/capsule.json, recovery",
        "8bb952b/explore/capsule-mine-seed-1.json, at-most-one-primary",
        "8bb952b/explore/capsule-mine-seed-2.json, recovery",
        "df2b22c/capsule-pbft.json, answered-is-executed",
        "97b98fb04/capsule-small-seed-1.json, event-limit",
        "4c4e9e5ab/capsule-stuck-seed-1.json, event-limit"
    })
    void aCapsuleFailsTheSameCheckAgain(String name, String property) {
        assertThat(execute(1, "replay", FORMATS.resolve(name), "--with", PROTOCOL, "--json"))
                .contains(property)
                .doesNotContain(LastingReplay.Outcome.ANOTHER.words());
    }

    @Tag("ci")
    @Test
    void aCapsuleWithMisspelledTypesFailsAgain() throws IOException {
        copy("identity.zip", directory);

        assertThat(execute(1, "replay", directory.resolve("dc2fe39/typo/capsule-typo-seed-1.json")))
                .contains("event-limit")
                .doesNotContain("another check");
    }

    @Tag("ci")
    @Test
    void aShrunkCapsuleGainsTheCurrentRevisionItsCheckItsClassesAndItsThrowSite() throws IOException {
        Capsule shrunk = Capsule.read(shrunk());

        assertThat(shrunk.revision()).isEqualTo(RuntimeRevision.LATEST);
        assertThat(shrunk.check()).isEqualTo("at-most-one-primary");
        assertThat(shrunk.classes()).containsKey("org.example.released");
        assertThat(shrunk.violation().facts().site()).contains("AtMostOnePrimary.observe");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(file -> file.toString().matches(".*\\.(yaml|java)")))
                    .hasSize(2)
                    .allSatisfy(file ->
                            assertThat(file).content().containsOnlyOnce("runtimeRevision: " + RuntimeRevision.LATEST));
        }
    }

    @Tag("ci")
    @Test
    void aLostFailureOfAUsersProtocolWithoutHashesIsUndecided() throws IOException {
        Path file = withoutFaults(copied(OF_USER));

        assertThat(execute(4, "replay", file, "--with", PROTOCOL)).contains("UNDECIDED", COMMIT, "may be unchanged");
        assertThat(execute(4, "replay", file, "--with", PROTOCOL, "--json")).contains("\"undecided\"");
        assertThat(execute(4, "replay", "--all", directory, "--with", PROTOCOL)).contains("1 undecided");
    }

    @Tag("ci")
    @Test
    void aFailureOrAnUnreadableCapsuleDecidesTheExitCodeOfASuite() throws IOException {
        withoutFaults(copied(OF_USER));

        Files.writeString(directory.resolve("capsule-truncated.json"), "{");
        execute(2, "replay", "--all", directory, "--with", PROTOCOL);

        copied("4c4e9e5ab/capsule-stuck-seed-1.json");
        assertThat(execute(1, "replay", "--all", directory, "--with", PROTOCOL))
                .contains("1 of 3 capsules fail, 1 undecided, 1 cannot be read");
    }

    @Tag("ci")
    @Test
    void aLostFailureOfAUsersProtocolPassesOnlyIfItsClassesHaveChanged() throws IOException {
        Path file = withoutFaults(shrunk());
        editTree(
                file,
                capsule -> capsule.withObjectProperty("scenario").put("runtimeRevision", RuntimeRevision.LATEST - 1));
        assertThat(execute(4, "replay", file, "--with", PROTOCOL)).contains("UNDECIDED", "is unchanged");

        editTree(file, capsule -> capsule.withObjectProperty("classes").put("org.example.released", "before the fix"));
        assertThat(execute(0, "replay", file, "--with", PROTOCOL)).contains("PASSED", "org.example.released changed");
    }

    @Tag("ci")
    @Test
    void aLostFailureOfABuiltInProtocolPasses() throws IOException {
        Path file = copied("5e15499/capsule.json");
        editTree(
                file,
                capsule -> capsule.withObjectProperty("scenario")
                        .put("duration", "30s")
                        .withObjectProperty("checks")
                        .put("recovery", "10s"));

        assertThat(execute(0, "replay", file)).contains("PASSED", COMMIT);
    }

    private Path copied(String name) throws IOException {
        copy(name, directory);
        return directory.resolve(Path.of(name).getFileName());
    }

    private Path shrunk() throws IOException {
        execute(1, "shrink", copied(OF_USER), "--runs", 5, "--out", directory, "--with", PROTOCOL);
        return directory.resolve("capsule-mine-seed-1-shrunk.json");
    }

    /** Imitates a simulator that hides the failure. */
    private static Path withoutFaults(Path file) throws IOException {
        editTree(file, capsule -> {
            capsule.set("faults", LockstepMapper.json().toTree(FaultPlan.NONE));
            capsule.withObjectProperty("scenario").put("duration", "10s").remove("network");
            capsule.remove("anchors");
        });
        return file;
    }
}
