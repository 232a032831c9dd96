package dev.lockstep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.store.LockstepVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code .ci/program} and {@code .ci/examples} build the generated project and run its tests. */
class InitCommandTest {

    private static final String PROTOCOL = "src/main/java/org/example/abd/QuorumRegister.java";

    @TempDir
    private Path directory;

    @Test
    void aProjectHasAProtocolOfUnderAHundredLinesAndNoPlaceholders() throws IOException {
        Path project = directory.resolve("new/abd");
        assertThat(execute(0, "init", project.toString())).contains("Created the protocol abd", "mvn test");
        assertThat(Files.readAllLines(project.resolve(PROTOCOL))).hasSizeLessThan(100);
        assertThat(project.resolve("pom.xml")).content().contains(">" + LockstepVersion.artifact() + "<");
        for (Path file : filesIn(project)) {
            assertThat(file).content().doesNotContainPattern("@[A-Z_]+@");
        }
    }

    @Test
    void aProjectLeavesMavensCollectorToItsUser() {
        execute(0, "init", directory + "/abd");

        assertThat(directory.resolve("abd/.mvn/jvm.config")).content().doesNotContain("GC");
    }

    @Test
    void everyWayOfStartingTunesTheCompilerAlike() throws IOException {
        execute(0, "init", directory + "/maven");
        execute(0, "init", "--gradle", directory + "/gradle");
        List<String> tuning = compilerOptions(Path.of("../../../.mvn/jvm.config"));

        assertThat(tuning).isNotEmpty();
        assertThat(List.of(
                        Path.of("../../../lockstep"),
                        Path.of("../../../lockstep.cmd"),
                        directory.resolve("maven/.mvn/jvm.config"),
                        directory.resolve("maven/.run/Application.run.xml"),
                        directory.resolve("maven/.vscode/settings.json"),
                        directory.resolve("maven/LatencyExperiment.launch"),
                        directory.resolve("gradle/build.gradle")))
                .allSatisfy(
                        file -> assertThat(compilerOptions(file)).as("%s", file).isEqualTo(tuning));
    }

    private static List<String> compilerOptions(Path file) throws IOException {
        return Pattern.compile("-XX:\\w*(Tier4|Inline|Loop)\\w*=\\d+")
                .matcher(Files.readString(file))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void aReplicatedLogHasAboutTwoHundredLinesAndNothingOfTheRegister() throws IOException {
        assertThat(execute(0, "init", "--template", "replicated-log", directory + "/paxos"))
                .contains("Created the replicated log paxos");
        execute(0, "init", "--template", "replicated-log", "--gradle", directory + "/gradle");
        assertThat(Files.readAllLines(directory.resolve("paxos/src/main/java/org/example/paxos/Replica.java")))
                .hasSizeLessThan(220);
        assertThat(directory.resolve("gradle/build.gradle")).content().contains("net.jqwik", "LatencyExperiment");
        for (Path file : filesIn(directory)) {
            assertThat(file).content().doesNotContainPattern("@[A-Z_]+@|#if |#end|QuorumRegister");
        }
    }

    @Test
    void aBftProjectHasAShortReplicaAndNothingOfTheOtherProtocols() throws IOException {
        assertThat(execute(0, "init", "--template", "bft", directory + "/chain"))
                .contains("Created the BFT protocol chain");
        execute(0, "init", "--template", "bft", "--gradle", directory + "/gradle");
        assertThat(Files.readAllLines(directory.resolve("chain/src/main/java/org/example/chain/Replica.java")))
                .hasSizeLessThan(360);
        assertThat(directory.resolve("gradle/build.gradle")).content().contains("net.jqwik", "LatencyExperiment");
        for (Path file : filesIn(directory)) {
            assertThat(file).content().doesNotContainPattern("@[A-Z_]+@|#if |#end|QuorumRegister|Paxos|\"tendermint\"");
        }
    }

    @Test
    void anExperimentHasTwoClassesAndAReadmeOfOneScreen() throws IOException {
        assertThat(execute(0, "init", "--template", "experiment", directory + "/study"))
                .contains("Created the experiment study");
        execute(0, "init", "--template", "experiment", "--gradle", directory + "/gradle");
        assertThat(filesIn(directory.resolve("study")))
                .filteredOn(file -> file.toString().endsWith(".java"))
                .hasSize(2);
        assertThat(Files.readAllLines(directory.resolve("study/README.md"))).hasSizeLessThan(40);
        assertThat(directory.resolve("gradle/build.gradle")).content().contains("net.jqwik", "LatencyExperiment");
        assertThat(directory.resolve("gradle/README.md")).content().doesNotContain("exec:");
        for (Path file : filesIn(directory)) {
            assertThat(file).content().doesNotContainPattern("@[A-Z_]+@|#if |#end|QuorumRegister|Paxos");
        }
    }

    @Test
    @Tag("slow")
    void theExperimentCompilesAndItsScenarioFailsWithTheSeedOfTheReadme() throws IOException {
        Path project = directory.resolve("study");
        execute(0, "init", "--template", "experiment", project.toString());
        compile(project, directory.resolve("classes"));
        Path scenario = project.resolve("scenario.yaml");
        assertThat(execute(0, "run", scenario.toString())).containsPattern("passed +linearizability");
        Files.writeString(scenario, Files.readString(scenario).replace("\n#", "\n"));
        execute(1, "sweep", scenario.toString(), "--seeds", "1..2", "--out", directory + "/found");
        String capsule = "capsule-study-cell-0-seed-1.json";
        assertThat(project.resolve("README.md")).content().contains(capsule);
        assertThat(execute(1, "replay", directory + "/found/capsules/" + capsule))
                .contains("reproduced: ");
    }

    @ParameterizedTest
    @EnumSource
    void noTemplateOverwritesAFile(ProjectKind kind) throws IOException {
        Path readme = Files.writeString(directory.resolve("README.md"), "mine");
        execute(2, "init", "--template", kind.toString(), directory.toString());
        assertThat(directory.toFile().list()).containsExactly("README.md");
        assertThat(readme).hasContent("mine");
    }

    @Test
    void bothKindsOfProjectSetTheOptionsOfTheTestJvmInOneProperty() {
        execute(0, "init", directory.resolve("maven").toString());
        execute(0, "init", "--gradle", directory.resolve("gradle").toString());
        String options = "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m";
        assertThat(directory.resolve("gradle/build.gradle")).content().contains("'test.jvmOptions'", options);
        assertThat(directory.resolve("maven/pom.xml"))
                .content()
                .as("JaCoCo extends the property argLine, which Surefire configuration would override")
                .containsOnlyOnce("<argLine>")
                .containsSubsequence("<test.jvmOptions>" + options, "<argLine>${test.jvmOptions} ", "</properties>");
    }

    @Test
    void aGradleProjectHasNoPomAndIsBuiltWithGradle() {
        assertThat(execute(0, "init", "--gradle", directory.toString()))
                .containsPattern("gradle .*test")
                .contains("-q run \"--args=")
                .doesNotContain("exec:java");
        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder(
                        "build.gradle",
                        "settings.gradle",
                        "README.md",
                        "scenario.yaml",
                        ".gitignore",
                        "src",
                        ".run",
                        ".vscode",
                        "LatencyExperiment.launch");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void theProtocolPassesExplorationAndFailsItWithTheBugOfTheReadme() throws IOException {
        Path project = directory.resolve("abd");
        execute(0, "init", project.toString());
        assertThat(explore(project, 0)).containsPattern("linearizability +passed");
        Path protocol = project.resolve(PROTOCOL);
        Files.writeString(protocol, Files.readString(protocol).replace("cluster.majority()", "cluster.replicas() / 2"));
        assertThat(explore(project, 1)).contains("linearizability").doesNotContain("does not declare");
    }

    @Test
    void aServerProjectNamesTheClassDirectoryOfItsBuildTool() throws IOException {
        assertThat(execute(0, "init", "--template", "server", directory + "/kv"))
                .contains("Created the server kv");
        execute(0, "init", "--template", "server", "--gradle", directory + "/gradle");
        assertThat(directory.resolve("kv/scenario.yaml")).content().contains("[target/classes]");
        assertThat(directory.resolve("gradle/scenario.yaml")).content().contains("[build/classes/java/main]");
        for (Path file : filesIn(directory)) {
            assertThat(file).content().doesNotContainPattern("@[A-Z_]+@|#if |LatencyExperiment|net.jqwik");
        }
        assertThat(execute(2, "init", "--template", "client", directory + "/other"))
                .contains("--template", "SERVER");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void theServerPassesItsScenarioAndFailsItWithTheBugOfTheReadme() throws IOException {
        assertThat(runServer("correct", "", 0)).containsPattern("passed +final-reads, linearizability");
        assertThat(runServer("buggy", "sync(file.getParent());", 1)).contains("violation of linearizability");
    }

    private String runServer(String name, String deleted, int exitCode) throws IOException {
        Path project = directory.resolve(name);
        execute(0, "init", "--template", "server", project.toString());
        Path server = project.resolve("src/main/java/org/example/" + name + "/KeyValueServer.java");
        Files.writeString(server, Files.readString(server).replace(deleted, ""));
        compile(project, project.resolve("target/classes"));
        return execute(exitCode, "run", project + "/scenario.yaml", "--out", project + "/out");
    }

    private static void compile(Path project, Path classes) throws IOException {
        List<String> javac = new ArrayList<>(
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path")));
        filesIn(project).stream()
                .map(Path::toString)
                .filter(file -> file.endsWith(".java"))
                .forEach(javac::add);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac.toArray(String[]::new)))
                .isZero();
    }

    private String explore(Path project, int exitCode) throws IOException {
        Path classes = directory.resolve("classes-" + exitCode);
        compile(project, classes);
        return execute(
                exitCode,
                "--with",
                classes.toString(),
                "--with",
                project.resolve("src/main/resources").toString(),
                "explore",
                project.resolve("scenario.yaml").toString(),
                "--seeds",
                "1..10",
                "--verbose",
                "--out",
                directory.resolve("found-" + exitCode).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "My Paxos (v2), my-paxos-v2, org.example.mypaxosv2",
        "chainReplication, chain-replication, org.example.chainreplication",
        "2pc, my-2pc, org.example.my2pc",
        "Café, cafe, org.example.cafe",
        "合意, my-protocol, org.example.myprotocol",
        "class, my-class, org.example.myclass",
        "nu-ll, my-nu-ll, org.example.mynull",
        "Raft, my-raft, org.example.myraft",
        "antientropy, my-antientropy, org.example.myantientropy",
        "echo-test, my-echo-test, org.example.myechotest",
        "'', my-protocol, org.example.myprotocol"
    })
    void anyDirectoryNameYieldsAValidAndUnusedName(String directoryName, String name, String packageName) {
        ProjectTemplate project = ProjectTemplate.forDirectory(directoryName);
        assertThat(project.name()).isEqualTo(name);
        assertThat(project.packageName()).isEqualTo(packageName);
    }

    @Test
    void aNonEmptyDirectoryOrAFileIsRejectedAndLeftAsItIs() throws IOException {
        Path pom = Files.writeString(directory.resolve("pom.xml"), "mine");
        assertThat(execute(2, "init", directory.toString())).contains("must be new or empty, but contains pom.xml");
        assertThat(execute(2, "init", directory + "/new/..")).contains("must be new or empty", "nothing was written");
        assertThat(execute(2, "init", pom.toString())).contains("pom.xml exists and is not a directory");
        assertThat(execute(2, "init", pom + "/below")).contains("pom.xml exists and is not a directory");
        assertThat(directory.toFile().list()).containsExactly("pom.xml");
        assertThat(pom).hasContent("mine");
    }

    @Test
    void aFailureHalfwayRemovesWhatWasWrittenAndKeepsTheExistingDirectory() {
        Map<String, String> files = ImmutableMap.of("src/first", "", "x".repeat(300), "");
        for (Path target : List.of(directory, directory.resolve("new/project"))) {
            assertThatThrownBy(() -> NewDirectory.write(target, files)).hasMessageEndingWith("nothing was written");
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void theLocalRepositoryIsTheOneThatMavenUses() throws IOException {
        Properties system = new Properties();
        system.setProperty("user.home", directory.toString());
        assertThat(LocalRepository.find(system, Map.of()).root()).isEqualTo(directory.resolve(".m2/repository"));
        Files.writeString(
                Files.createDirectory(directory.resolve(".m2")).resolve("settings.xml"),
                "<!-- <localRepository>old</localRepository> --><localRepository>${user.home}/r</localRepository>");
        assertThat(LocalRepository.find(system, Map.of()).root()).isEqualTo(directory.resolve("r"));
        assertThat(LocalRepository.find(system, Map.of("MAVEN_OPTS", "-Dmaven.repo.local=other -Xmx1g"))
                        .root())
                .isEqualTo(Path.of("other"));
    }

    @Test
    void aMissingOrOutdatedInstallationIsReported() throws IOException {
        LocalRepository repository = new LocalRepository(directory);
        assertThat(repository.problem().orElseThrow()).contains("is not in your local Maven repository");
        install(repository, "0000000");
        assertThat(repository.problem().orElseThrow()).contains("is from another commit (0000000, not ");
        install(repository, LockstepVersion.commit());
        assertThat(repository.problem()).isEmpty();
    }

    static void install(LocalRepository repository, String commit) throws IOException {
        for (Path file :
                List.of(repository.artifact("experiments", "jar"), repository.artifact("lockstep-bom", "pom"))) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, "");
        }
        writeVersionJar(repository.artifact("version", "jar"), commit);
    }

    static void writeVersionJar(Path version, String commit) throws IOException {
        Files.createDirectories(version.getParent());
        Files.deleteIfExists(version);
        try (FileSystem jar = FileSystems.newFileSystem(version, Map.of("create", "true"))) {
            Path properties = jar.getPath(LockstepVersion.RESOURCE);
            Files.createDirectories(properties.getParent());
            Files.writeString(properties, "commit=" + commit);
        }
    }

    private static List<Path> filesIn(Path project) throws IOException {
        try (Stream<Path> paths = Files.walk(project)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }

    private static String execute(int exitCode, String... args) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int actual = Lockstep.execute(args, stream, stream);
        String text = printed.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text;
    }
}
