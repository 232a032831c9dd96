package dev.lockstep.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.measure.linearizability.LinearizableClients;
import dev.lockstep.property.Simulations;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How stored files find and identify the classes under test, including the files of release df2b22c. */
@Tag("ci")
class StoredClassesTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/formats/df2b22c/project");
    private static final String CAPSULE = "capsule-store-seed-1.json";
    private static final String NOTE = "the classes differ from those that the capsule was written with: ";

    @TempDir
    private Path directory;

    private Project project;

    @BeforeEach
    void createProject() throws IOException {
        project = new Project(directory);
        project.copyFrom(RELEASED);
    }

    @Test
    void aCopiedCapsuleRunsTheFixedServerOfItsOwnCheckoutAndSaysSo() throws IOException {
        Project.compileServer(project.path(""), source -> source);
        project.lockstep("run ~/store.yaml --out=~/target/capsules");
        Project fixed = new Project(directory.resolve("fixed"));
        Project.compileServer(fixed.path(""), source -> source.replace("FIXED &&", ""));
        Path capsule = Files.copy(project.path("target/capsules/" + CAPSULE), fixed.path(CAPSULE));

        assertThat(fixed.lockstep("replay", capsule))
                .containsOnlyOnce(NOTE + "class directories changed")
                .contains("did not recur");
        assertThat(fixed.lockstep("replay --all ~/")).contains(NOTE, "0 of 1 capsule fails");
        assertThat(fixed.lockstep("replay --json", capsule)).contains("\"otherClasses\":\"" + NOTE);
    }

    @Test
    void aChangedGuestOfAPlugInIsReportedEvenIfTheRunIsTheSame() throws IOException {
        compilePlugIn("");
        AtomicFiles.write(
                project.path("classes/META-INF/services/" + Protocol.class.getName()),
                "org.example.diary.JournalProtocol");
        Files.writeString(project.path("diary.yaml"), "{protocol: diary, nodes: 1, clients: 1, eventLimit: 20}");
        project.lockstep("run ~/diary.yaml --with ~/classes --out=~/out");
        project.move();
        String replay = "replay --all ~/out --with ~/classes";
        assertThat(project.lockstep(replay)).contains("the same run").doesNotContain(NOTE);

        compilePlugIn("int added;");

        assertThat(project.lockstep(replay)).contains("the same run", NOTE + "org.example.diary changed");
    }

    private void compilePlugIn(String memberOfGuest) throws IOException {
        Path sources = Path.of("src/test/java/org/example/journal");
        Project.compile(
                project.path(""),
                source -> source.replace("journal", "diary")
                        .replaceFirst("class JournalServer[^{]*\\{", "$0" + memberOfGuest),
                sources.resolve("JournalProtocol.java"),
                sources.resolve("JournalServer.java"));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"sweep --set=clients=1", "explore --jobs=1 --set=options.properties.fixed=true"})
    void shardsOfTwoCheckoutsMerge(String command) throws IOException {
        Project.compileServer(project.path(""), source -> source);
        Project other = new Project(directory.resolve("other"));
        other.copyFrom(project.path(""));
        project.lockstep(command + " ~/store.yaml --seeds=1..2 --shard=1/2 --out=~/out");
        other.lockstep(command + " ~/store.yaml --seeds=1..2 --shard=2/2 --out=~/out");

        assertThat(project.lockstep("merge --out=~/all ~/out", other.path("out")))
                .contains("2 runs");
    }

    @Tag("full")
    @Test
    void aSweepIsNeitherResumedNorMergedWithOtherClasses() throws IOException {
        String sweep = "sweep ~/store.yaml --set=clients=1 --seeds=1..2 --shard=%1$d/2 --resume --out=~/out%1$d";
        Project.compileServer(project.path(""), source -> source);
        project.lockstep(sweep.formatted(1));
        Project.compileServer(project.path(""), source -> source.replace("FIXED &&", ""));
        project.lockstep(sweep.formatted(2));

        assertThatThrownBy(() -> project.lockstep(sweep.formatted(1))).hasMessageContaining("class directories");
        assertThatThrownBy(() -> project.lockstep("merge ~/out1 ~/out2 --out=~/all"))
                .hasMessageContaining("class directories");
    }

    @Test
    void releasedShardsWithATransferATraceAndHotGroupsMergeAndResume() throws IOException {
        project.lockstep("merge ~/shard-1 ~/shard-2 --out=~/all");
        project.lockstep("sweep ~/transfers.yaml --set=nodes=4,6 --seeds=1..1 --shard=1/2 --resume --out=~/shard-1");

        assertThat(Files.readAllLines(project.path("all/runs.jsonl")))
                .hasSize(2)
                .allMatch(row -> row.contains("transferLeadership"));
    }

    @Tag("full")
    @Test
    void aReleasedExplorationOfAnotherCheckoutResumes() throws IOException {
        Project.compileServer(project.path(""), source -> source);

        project.lockstep(
                "explore ~/store.yaml --seeds=1..2 --set=options.properties.fixed=true --jobs=1 --out=~/explored");

        assertThat(HuntFile.read(project.path("explored/hunt-store.json")).runs())
                .isEqualTo(2);
    }

    @Test
    void aReleasedLostWriteOfAnotherCheckoutIsReproducedByLinearizability() throws IOException {
        Project.compileServer(project.path(""), source -> source);
        Path file = project.path(CAPSULE);
        Capsule capsule = Capsule.read(file);

        LastingReplay again = LastingReplay.of(capsule, ProgressListener.NONE);

        assertThat(capsule.violation().invariant()).isEqualTo("final-reads");
        assertThat(again.replay().result().violations().get(0).invariant()).isEqualTo(LinearizableClients.NAME);
        assertThat(again.outcome()).isEqualTo(LastingReplay.Outcome.PLAN);
        project.lockstep("shrink --runs=2 --out=~/shrunk", file);
        assertThat(project.files("shrunk/.*java").get(0))
                .content()
                .contains("jars: [classes]", "assertEquals(CheckStatus.PASSED, verdict.status()");
    }

    /** The classes differ from those of the capsule, but so would any that another compiler has built. */
    @Test
    void aCapsuleOfJdk17FailsOrIsUndecidedButNeverPasses() throws IOException {
        Path file = project.path(CAPSULE);
        String hashes = "\"classes\": {\"class directories\": \"0\"}, \"seed\"";
        Files.writeString(file, Files.readString(file).replaceFirst("\"seed\"", hashes));
        Project.compileServer(project.path(""), source -> source);
        assertThatThrownBy(() -> Simulations.replay(file)).hasMessageContaining("violation of linearizability");

        Project fixed = new Project(directory.resolve("fixed"));
        Project.compileServer(fixed.path(""), source -> source.replace("FIXED &&", ""));
        fixed.acceptUndecided();
        Path copy = Files.copy(file, fixed.path(CAPSULE));
        String[] undecided = {"UNDECIDED", "4c4e9e5ab", "on JDK 17, and threads run differently"};

        assertThat(Capsule.read(copy).classDifference()).isPresent();
        assertThatThrownBy(() -> Simulations.replay(copy)).hasMessageContainingAll(undecided);
        for (String command : List.of("replay", "shrink --runs=2")) {
            assertThat(fixed.lockstep(command, copy).replaceAll("\\s+", " "))
                    .contains(undecided)
                    .doesNotContain("JAVA_HOME");
        }
    }
}
