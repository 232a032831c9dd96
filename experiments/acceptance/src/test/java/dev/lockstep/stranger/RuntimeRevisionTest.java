package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.RunFile;
import dev.lockstep.store.StoredScenario;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.example.revision.WitnessProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A revision records where a file comes from. It selects no behaviour. */
class RuntimeRevisionTest {
    private static final String FIELDS = "protocol: raft, nodes: 3, duration: 2s, workload: {openLoop: {rate: 50}}";
    private static final String COMMIT = "commit 4c4e9e5ab";

    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

    @TempDir
    private Path directory;

    private Path released;

    @BeforeEach
    void addProtocol() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), WitnessProtocol.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual));
        released = directory.resolve("capsule.json");
        try (var in = getClass().getResourceAsStream("/released/formats/dc2fe39/capsule-threaded.json")) {
            Files.copy(in, released);
        }
    }

    @AfterEach
    void removeProtocol() {
        Thread.currentThread().setContextClassLoader(usual);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "gossip"})
    void aScenarioOfAnEarlierRevisionGivesTheSameRunAsOneThatNamesNone(String protocol) {
        String fields = "protocol: " + protocol + ", duration: 2s, workload: {openLoop: {rate: 50}}";

        for (int revision : new int[] {1, 7, RuntimeRevision.LATEST}) {
            assertThat(fingerprint(fields + ", runtimeRevision: " + revision)).isEqualTo(fingerprint(fields));
        }
    }

    @Test
    void aFileOfAnEarlierRevisionRunsWithANoteThatNamesTheCommit() throws IOException {
        String file = file("{" + FIELDS + ", runtimeRevision: 7}");

        assertThat(execute(0, "run", file)).contains("saved in revision 7", COMMIT);
        assertThat(execute(0, "run", file, "--json"))
                .containsPattern("\"runtimeRevision\" ?: ?" + RuntimeRevision.LATEST + "\\b");
    }

    @Test
    void aFileOfTheCurrentRevisionHasNoNote() {
        assertThat(Scenario.fromYaml("{" + FIELDS + ", runtimeRevision: " + RuntimeRevision.LATEST + "}")
                        .notes())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --set runtimeRevision=7",
                "sweep --set runtimeRevision=7",
                "sweep --set runtimeRevision=7,8",
                "compare --arm runtimeRevision=7",
                "explore --set runtimeRevision=7"
            })
    void aRequestForAnEarlierRevisionIsRejectedWithTheCommit(String command) throws IOException {
        String[] words = command.split(" ", -1);

        assertThat(execute(2, words[0], file("{" + FIELDS + "}"), words[1], words[2]))
                .contains("runtimeRevision=7", COMMIT);
    }

    @Test
    void anExperimentThatVariesTheRevisionIsRejected() {
        Scenario scenario = Scenario.fromYaml("{" + FIELDS + "}");

        assertThatThrownBy(() ->
                        Experiment.of(scenario).vary("runtimeRevision", 7, 8).run())
                .hasMessageContainingAll("runtimeRevision=7", COMMIT);
    }

    @Test
    void aBuilderRejectsAnEarlierRevision() {
        assertThatThrownBy(
                        () -> Scenario.builder("raft").set("runtimeRevision", 7).build())
                .hasMessageContainingAll("runtimeRevision=7", COMMIT);
    }

    @Test
    void aRevisionOfALaterReleaseIsRejected() throws IOException {
        int later = RuntimeRevision.LATEST + 1;
        String message = "runtimeRevision=" + later + " must be between 1 and " + RuntimeRevision.LATEST;

        assertThat(execute(2, "run", file("{" + FIELDS + ", runtimeRevision: " + later + "}")))
                .contains(message);
        assertThat(execute(2, "run", file("{" + FIELDS + "}"), "--set", "runtimeRevision=" + later))
                .contains(message);
    }

    @Tag("ci")
    @Test
    void aThreadedCapsuleOfTheFirstRevisionFailsAgain() {
        assertThat(execute(1, "replay", released.toString()))
                .contains("still violate the check", "revision 1", COMMIT, "written on JDK 17")
                .doesNotContain("JAVA_HOME");
    }

    @Tag("ci")
    @Test
    void theShrunkFilesOfAnEarlierCapsuleNameTheCurrentRevision() throws IOException {
        execute(1, "shrink", released.toString(), "--runs", "5");

        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(file -> file.toString().matches(".*([.]yaml|[.]java|shrunk[.]json)")))
                    .hasSize(3)
                    .allSatisfy(file -> assertThat(file)
                            .content()
                            .containsPattern("runtimeRevision\"?: ?" + RuntimeRevision.LATEST + "\\b"));
        }
    }

    @Tag("ci")
    @Test
    void aNewRunOfAnEarlierScenarioIsStoredWithTheCurrentRevision() {
        Run run = Runner.prepare(Capsule.read(released).resolvedScenario(), 1);
        RunResult result = run.execute(ProgressListener.NONE);
        RunFile stored = RunFile.read(RunFile.of(run, result).write(directory));

        assertThat(StoredScenario.revisionOf(stored.scenario())).isEqualTo(RuntimeRevision.LATEST);
        assertThat(Runner.run(stored.resolvedScenario(), 1).fingerprint()).isEqualTo(result.fingerprint());
    }

    private static String fingerprint(String fields) {
        return Runner.run(Scenario.fromYaml("{" + fields + "}"), 1).fingerprint();
    }

    private String file(String yaml) throws IOException {
        return Files.writeString(directory.resolve("scenario.yml"), yaml).toString();
    }

    /** Returns what a command prints, on one line. */
    private static String execute(int exitCode, String... arguments) {
        CapturedOutput output = new CapturedOutput();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        int actual = Verbose.execute(arguments, out, out);
        String text = output.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text.replaceAll("\\s+", " ");
    }
}
