package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFilesTest.execute;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Directories that the releases wrote resume with the same command line, whatever fields scenarios have gained since. */
class StoredIdentityTest {

    @TempDir
    private Path directory;

    @BeforeEach
    void extract() throws IOException {
        try (ZipFile zip = new ZipFile("src/test/resources/released/formats/identity.zip")) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                String text = new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                // so that the version differs from that of any build
                Files.writeString(file, text.replace("0.1.0-SNAPSHOT+", "earlier+"));
            }
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "8bb952b, raft", "8bb952b, pbft", "8bb952b, swim", "8bb952b, raft-across-regions", "8bb952b, small",
        "dc2fe39, raft", "dc2fe39, pbft", "dc2fe39, swim", "dc2fe39, raft-across-regions", "dc2fe39, small"
    })
    void anExplorationStartsAgainAndKeepsItsResults(String release, String name) {
        String scenario = name.equals("small") ? path("small.yaml") : name;

        assertThat(explore(scenario, "1", release + "/explore-" + name))
                .startsWith("0")
                .contains("which commit 4c4e9e5ab repeats", "starts again");
        assertThat(directory.resolve(release + "/explore-" + name + "/earlier-1"))
                .isNotEmptyDirectory();
    }

    @Test
    void anExplorationOfAnotherSizeOrOtherSeedsIsRejected() throws IOException {
        Path file = directory.resolve("small.yaml");
        Files.writeString(file, Files.readString(file).replace("nodes: 3", "nodes: 5"));

        assertThat(explore(file.toString(), "1", "dc2fe39/explore-small"))
                .startsWith("2")
                .contains("nodes changed from 3 to 5");
        assertThat(explore("raft", "2..3", "8bb952b/explore-raft"))
                .startsWith("2")
                .contains("--seeds changed from 1 to 2..3");
    }

    @ParameterizedTest
    @Tag("ci")
    @ValueSource(strings = {"5e15499", "8bb952b", "dc2fe39"})
    void aSweepOfACatalogEntryIsReportedInItsRevision(String release) {
        assertThat(resumeSweep(release)).startsWith("0").contains("after 2 runs", "which commit 4c4e9e5ab repeats");
    }

    private String resumeSweep(String release) {
        String words = "sweep raft-across-regions --set duration=6s --set faults=[] --set nodes=3,5 --seeds 1 --resume"
                + " --history none --out " + path(release + "/sweep");
        return execute(words.split(" ", 15));
    }

    @Test
    void aCapsuleWithMisspelledTypesStillReplays() {
        assertThat(execute("replay", path("dc2fe39/typo/capsule-typo-seed-1.json")))
                .startsWith("1")
                .contains("event-limit");
    }

    private String explore(String scenario, String seeds, String out) {
        return execute("explore", scenario, "--seeds", seeds, "--jobs", "1", "--cover", "none", "--out", path(out));
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }
}
