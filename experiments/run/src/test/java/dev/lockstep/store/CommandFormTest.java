package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Protocol;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandFormTest {

    private static final Path LIBRARY = Path.of("/repository/scenarios.jar");
    private static final Optional<Path> CLI = Optional.of(Path.of("/repository/experiments.jar"));
    private static final String ARGS = " \"-Dexec.args=replay c.json\"";
    private static final String DEFAULT_MAIN =
            "<properties><exec.mainClass>dev.lockstep.cli.Lockstep</exec.mainClass></properties>";

    private static final String FIXED_MAIN =
            "<plugin><artifactId>exec-maven-plugin</artifactId><configuration><mainClass>my.Main</mainClass></configuration></plugin>";

    private final Properties system = new Properties();

    @TempDir
    private Path root;

    @BeforeEach
    void workInTheRoot() {
        system.setProperty("user.dir", root.toString());
    }

    @Test
    void mavenInTheCheckoutSelectsTheModuleAndRepeatsTheProtocolJar() throws IOException {
        system.setProperty("classworlds.conf", "m2.conf");
        system.setProperty("protocol.jar", "/my protocol.jar");
        assertThat(replay(checkout()))
                .isEqualTo("mvn -q -pl experiments -am compile exec:java \"-Dprotocol.jar=/my protocol.jar\"" + ARGS);
    }

    @Test
    void aTestIsRerunByMavenOnlyIfMavenCompiledIt() throws IOException {
        Installation installed = new Installation(LIBRARY, Optional.empty(), List.of(LIBRARY));
        Path classes = root.resolve("target/test-classes");
        assertThat(CommandForm.forTestMethod(classes, "a.B#c", "p=7", installed, system))
                .isEmpty();
        Files.writeString(root.resolve("pom.xml"), "");
        assertThat(CommandForm.forTestMethod(classes, "a.B#c", "p=7", installed, system))
                .contains("mvn -q -f " + word(root.resolve("pom.xml")) + " test \"-Dtest=a.B#c\" -Dp=7");
    }

    @Test
    void anIdeInTheCheckoutGetsTheLauncher() throws IOException {
        assertThat(replay(checkout()).replace("\"", "")).isEqualTo(root.resolve("lockstep") + " replay c.json");
    }

    @Test
    void aUsersProjectNamesTheMainClassUnlessItIsTheDefault() throws IOException {
        assertThat(replay(project("", "classes")))
                .isEqualTo("mvn -q compile exec:java \"-Dexec.mainClass=dev.lockstep.cli.Lockstep\"" + ARGS);
        assertThat(replay(project(DEFAULT_MAIN, "classes"))).isEqualTo("mvn -q compile exec:java" + ARGS);
    }

    @Test
    void aProjectOutsideTheWorkingDirectoryIsNamed() throws IOException {
        system.setProperty("user.dir", "/elsewhere");
        assertThat(replay(project(DEFAULT_MAIN, "classes")))
                .isEqualTo("mvn -q -f " + word(root.resolve("pom.xml")) + " compile exec:java" + ARGS);
    }

    @Test
    void aTestKeepsTheTestClassPath() throws IOException {
        assertThat(replay(project(DEFAULT_MAIN, "test-classes")))
                .isEqualTo("mvn -q -f " + word(root.resolve("pom.xml"))
                        + " test-compile exec:java \"-Dexec.classpathScope=test\"" + ARGS);
    }

    @Test
    void aPomThatFixesAnotherMainClassGetsPlainJava() throws IOException {
        assertThat(replay(project(FIXED_MAIN, "classes")))
                .isEqualTo("java -cp " + word(root.resolve("target/classes") + File.pathSeparator + LIBRARY)
                        + " dev.lockstep.cli.Lockstep replay c.json");
    }

    @Test
    void aCommentInThePomHasNoEffect() throws IOException {
        assertThat(replay(project("<!--" + FIXED_MAIN + DEFAULT_MAIN + "-->", "classes")))
                .isEqualTo("mvn -q compile exec:java \"-Dexec.mainClass=dev.lockstep.cli.Lockstep\"" + ARGS);
    }

    @Test
    void aProjectWithoutTheCommandLineGetsTheInstalledProgram() throws IOException {
        List<Path> classPath = project("", "classes").classPath();
        assertThat(replay(new Installation(LIBRARY, Optional.empty(), classPath)))
                .isEqualTo("lockstep replay c.json");
    }

    @Test
    void theExecutableJarIsRepeatedAsTyped() throws IOException {
        Path jar = Files.createFile(root.resolve("lockstep.jar"));
        system.setProperty("java.class.path", "lockstep.jar");
        assertThat(replay(new Installation(jar, Optional.of(jar), List.of(jar))))
                .isEqualTo("java -jar lockstep.jar replay c.json");
    }

    @Test
    void argumentsAreQuotedForBothMavenAndTheShell() throws IOException {
        assertThat(CommandForm.of(project("", "classes"), system).command(List.of("a $b", "it's!")))
                .endsWith(" " + word("-Dexec.args='a $b' 'it'\"'\"'s!'"));
    }

    @Test
    void aGradleProjectThatRunsTheCommandLineGetsGradle() throws IOException {
        Path main = root.resolve("build/classes/java/main");
        Path test = main.resolveSibling("test");
        Installation running = new Installation(LIBRARY, CLI, List.of(main, LIBRARY));
        Installation testing = new Installation(LIBRARY, CLI, List.of(test, main, LIBRARY));
        Files.writeString(root.resolve("build.gradle"), "application { mainClass = 'my.Main' }");
        assertThat(replay(running)).startsWith("java -cp ");
        assertThat(CommandForm.forTestMethod(test, "a.B#c", "p=7", testing, system))
                .isEmpty();

        Files.writeString(root.resolve("build.gradle"), """
            application { mainClass = 'dev.lockstep.cli.Lockstep' }
            test { systemProperties providers.systemPropertiesPrefixedBy('lockstep.').get() }
            """);
        assertThat(replay(running)).isEqualTo("gradle -q -p " + word(root) + " run \"--args=replay c.json\"");
        assertThat(replay(testing)).isEqualTo("gradle -q -p " + word(root) + " run \"--args=replay c.json\"");
        assertThat(CommandForm.forTestMethod(test, "a.B#c", "p=7", testing, system))
                .contains("gradle -p " + word(root) + " test --tests a.B.c -Dp=7");

        Path resources = root.resolve("build/resources/test");
        Files.createDirectories(resources.resolve("META-INF/services/dev.lockstep.protocol.Protocol"));
        assertThat(replay(new Installation(LIBRARY, CLI, List.of(test, resources, main, LIBRARY))))
                .as("gradle run does not load a protocol from the tests")
                .startsWith("java -cp ");
    }

    @Test
    void aStoredCommandAsksForTheClassesOfAProtocolThatIsNotBuiltIn() {
        Installation plainJava = new Installation(LIBRARY, CLI, List.of(root.resolve("out"), LIBRARY));
        CommandForm form = CommandForm.of(plainJava, system);

        assertThat(form.withoutLocalPaths(Stream.of(Protocol.class)).apply(replay(plainJava)))
                .isEqualTo("lockstep replay c.json");
        assertThat(form.withoutLocalPaths(Stream.of(Protocol.class, Test.class)).apply(replay(plainJava)))
                .isEqualTo("lockstep --with YOUR_PROTOCOL_CLASSES replay c.json");
    }

    private static String word(Object text) {
        return ShellWords.join(List.of(text.toString()));
    }

    private String replay(Installation installation) {
        return CommandForm.of(installation, system).command(List.of("replay", "c.json"));
    }

    private Installation checkout() throws IOException {
        Files.createFile(root.resolve("lockstep"));
        Files.createDirectory(root.resolve("sim-kernel"));
        Path classes = root.resolve("experiments/target/classes");
        return new Installation(root.resolve("scenarios.jar"), Optional.of(classes), List.of(classes));
    }

    private Installation project(String pom, String classes) throws IOException {
        Files.writeString(
                root.resolve("pom.xml"), "<project xmlns='http://maven.apache.org/POM/4.0.0'>" + pom + "</project>");
        return new Installation(LIBRARY, CLI, List.of(root.resolve("target").resolve(classes), LIBRARY));
    }
}
