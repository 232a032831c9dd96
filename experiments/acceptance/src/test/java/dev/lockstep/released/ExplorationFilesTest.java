package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.PROTOCOL;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.bound;
import static dev.lockstep.released.ReleasedFiles.copy;
import static dev.lockstep.released.ReleasedFiles.edit;
import static dev.lockstep.released.ReleasedFiles.execute;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.explore.store.CoverageFile;
import dev.lockstep.node.RuntimeRevision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The exploration directories of each release. */
class ExplorationFilesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "8bb952b/explore, hunt-mine.json, 1",
        "identity.zip, dc2fe39/explore-small/hunt-small.json, 1",
        "df2b22c/explore, hunt-e2.json, 4",
        "97b98fb04/explore, hunt-small.json, 6",
        "4c4e9e5ab/explore.zip, explore/hunt-small.json, 10"
    })
    void anExplorationOpensWholeWithItsRevision(String source, String name, int revision) throws IOException {
        copy(source, directory);

        HuntFile file = HuntFile.read(directory.resolve(name));

        assertWhole(((ObjectNode) tree(directory.resolve(name))).without("hunted"), file);
        assertThat(file.revision()).isEqualTo(revision);
        assertThat(file.trail(directory).hunt().findings()).hasSameSizeAs(file.findings());
    }

    @Test
    void anExplorationOfABuildWithoutGitIsOfAnEarlierRevision() throws IOException {
        copy("df2b22c/explore", directory);
        Path file = directory.resolve("hunt-e2.json");
        edit(file, text -> text.replace("+df2b22c", "+unknown"));

        assertThat(HuntFile.read(file).revision()).isEqualTo(5);
    }

    @Test
    void anExplorationIsFoundByItsFormerFileName() throws IOException {
        Files.copy(FORMATS.resolve("8bb952b/explore/hunt-mine.json"), directory.resolve("hunt-two-words.json"));

        assertThat(HuntFile.storedStrategy(directory, "two words")).contains(StrategyName.MIXED);
    }

    @ParameterizedTest
    @CsvSource({"df2b22c/project/explored, '', store", "4c4e9e5ab/explore.zip, explore, small"})
    void coverageOpensWhole(String source, String subdirectory, String name) throws IOException {
        copy(source, directory);
        Path file = directory.resolve(subdirectory).resolve("hunt-" + name + ".json");

        CoverageSummary coverage = CoverageFile.addTo(Trail.NONE, file).hunt().coverage();

        assertWhole(tree(CoverageFile.nextTo(file)).path("coverage"), Objects.requireNonNull(coverage));
    }

    @ParameterizedTest
    @CsvSource({
        "identity.zip, dc2fe39/explore-small/corpus-small",
        "97b98fb04/explore, corpus-small",
        "4c4e9e5ab/explore.zip, explore/corpus-small"
    })
    void theScenarioOfACorpusKeepsEveryField(String source, String corpus) throws IOException {
        copy(source, directory);

        JsonNode stored =
                tree(CorpusStore.list(directory.resolve(corpus)).get(0)).path("scenario");

        assertWhole(stored, bound(stored));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "8bb952b, raft", "8bb952b, pbft", "8bb952b, swim", "8bb952b, raft-across-regions", "8bb952b, small",
        "dc2fe39, raft", "dc2fe39, pbft", "dc2fe39, swim", "dc2fe39, raft-across-regions", "dc2fe39, small"
    })
    void anExplorationWithoutFailuresStartsAgainAndKeepsItsResults(String release, String name) throws IOException {
        copy("identity.zip", directory);
        Path out = directory.resolve(release + "/explore-" + name);
        String hunt = "hunt-" + name + ".json";
        String before = Files.readString(out.resolve(hunt));

        assertThat(explore(0, name.equals("small") ? directory.resolve("small.yaml") : name, "1", out))
                .contains("which commit 4c4e9e5ab repeats", "starts again");

        assertThat(HuntFile.read(out.resolve(hunt)).revision()).isEqualTo(RuntimeRevision.LATEST);
        assertThat(out.resolve("earlier-1/" + hunt)).hasContent(before);
    }

    @Test
    void anExplorationOfAnotherSizeOrOtherSeedsIsRejected() throws IOException {
        copy("identity.zip", directory);
        Path file = directory.resolve("small.yaml");
        edit(file, text -> text.replace("nodes: 3", "nodes: 5"));

        assertThat(explore(2, file, "1", directory.resolve("dc2fe39/explore-small")))
                .contains("nodes changed from 3 to 5");
        assertThat(explore(2, "raft", "2..3", directory.resolve("8bb952b/explore-raft")))
                .contains("--seeds changed from 1 to 2..3");
    }

    @Tag("ci")
    @Test
    void anExplorationWhoseFailuresRemainCountsThemInsteadOfReportingThemAgain() throws IOException {
        copy("8bb952b/explore", directory);
        for (String capsule : List.of("capsule-mine-seed-1.json", "capsule-mine-seed-2.json")) {
            edit(
                    directory.resolve(capsule),
                    text -> text.replaceAll("\"detail\":\"[^\"]*\"", "\"detail\":\"reworded\""));
        }

        execute(
                1,
                "explore",
                directory.resolve("mine.yaml"),
                "--seeds=1..8",
                "--jobs=1",
                "--cover=none",
                "--out",
                directory,
                "--with",
                PROTOCOL);

        List<Finding> findings = HuntFile.read(directory.resolve("hunt-mine.json"))
                .trail(directory)
                .hunt()
                .findings();
        assertThat(findings)
                .extracting(finding -> finding.capsule().violation().invariant())
                .startsWith("at-most-one-primary", "recovery")
                .doesNotHaveDuplicates();
        assertThat(findings.get(0).times()).isGreaterThan(1);
    }

    private static String explore(int exitCode, Object scenario, String seeds, Path out) {
        return execute(exitCode, "explore", scenario, "--seeds", seeds, "--jobs=1", "--cover=none", "--out", out);
    }
}
