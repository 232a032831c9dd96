package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MavenResolverTest {
    private static final List<String> SERVER = List.of("org.example:server:1");

    @TempDir
    private Path directory;

    @Test
    void mavenRunsOnceForAllWorkersAndLaterProcesses() throws IOException {
        Path jar = ClassPathEntriesTest.writeJar(directory.resolve("server-1.jar"));
        MavenResolver resolver = resolverOfStub(jar);

        assertThat(IntStream.range(0, 8).parallel().mapToObj(worker -> resolver.resolve("jars", SERVER)))
                .containsOnly(List.of(jar));
        assertThat(resolverOfStub(jar).resolve("jars", SERVER)).containsExactly(jar);
        assertThat(mavenCalls()).isEqualTo(1);
    }

    @Tag("ci")
    @Test
    void aSnapshotOrADeletedJarIsResolvedAgainByTheNextProcess() throws IOException {
        Path snapshot = ClassPathEntriesTest.writeJar(directory.resolve("server-1-SNAPSHOT.jar"));
        for (Path jar : List.of(snapshot, snapshot, directory.resolve("deleted.jar"), snapshot)) {
            assertThat(resolverOfStub(jar).resolve("jars", SERVER)).containsExactly(jar);
        }
        assertThat(mavenCalls()).isEqualTo(4);
    }

    @Test
    void aCacheThatCannotBeWrittenIsNotUsed() throws IOException {
        Path jar = ClassPathEntriesTest.writeJar(directory.resolve("server-1.jar"));
        Files.writeString(directory.resolve("cache"), "not a directory");

        assertThat(resolverOfStub(jar).resolve("jars", SERVER)).containsExactly(jar);
    }

    @Test
    void mavenRunsOnceForAnArtifactThatItCannotResolve() throws IOException {
        MavenResolver resolver = resolverOfStub(null);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> resolver.resolve("jars", SERVER)).hasMessageContaining("cannot be resolved");
        }
        assertThat(mavenCalls()).isEqualTo(1);
    }

    @Test
    void aMissingMavenIsNamed() {
        MavenResolver resolver = new MavenResolver(
                () -> new MavenCommand(List.of(directory.resolve("mvn").toString()), null), directory);

        assertThatThrownBy(() -> resolver.resolve("jars", SERVER))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("jars=org.example:server:1 requires Maven", "add it to the PATH");
    }

    @Test
    void twoVersionsOfOneArtifactAreRejected() throws IOException {
        MavenResolver resolver = resolverOfStub(directory);

        assertThatThrownBy(() -> resolver.resolve("jars", List.of("g:a:1", "g:a:2")))
                .hasMessageEndingWith("must name only one version of each artifact");
    }

    @ParameterizedTest
    @CsvSource({
        "g:a:1, jar, ''",
        "g:a:1:linux, jar, linux",
        "g:a:jar:1, jar, ''",
        "g:a:jar:1:compile, jar, ''",
        "g:a:jar:linux:1, jar, linux",
        "g:a:test-jar:tests:1:test, test-jar, tests"
    })
    void coordinatesMayBeWrittenAsMavenPrintsThem(String text, String type, String classifier) {
        assertThat(MavenCoordinates.parse(text)).contains(new MavenCoordinates("g", "a", type, classifier, "1"));
    }

    @Test
    void onlyTheOptionsThatAffectResolutionAreTakenFromTheEnclosingBuild() throws IOException {
        Path settings = Files.createFile(directory.resolve("ci.xml"));
        String local = "-Dmaven.repo.local=" + directory.resolve("r");
        List<String> build = List.of("-pl", "module", "-s", "ci.xml", "--offline", "-Pci", "-Dtest=A", local, "test");

        assertThat(MavenCommand.of("mvn", build, directory.resolve("module")).words())
                .containsExactly("mvn", "-s", settings.toString(), "-o", "-P", "ci", local);
    }

    @Test
    void aRelativeLocalRepositoryIsThatOfTheEnclosingBuild() throws IOException {
        Path local = Files.createDirectory(directory.resolve("local"));

        assertThat(MavenCommand.of("mvn", List.of("-Dmaven.repo.local=local"), directory.resolve("module"))
                        .words())
                .containsExactly("mvn", "-Dmaven.repo.local=" + local);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-s a.xml",
                "-sa.xml",
                "--settings=a.xml",
                "--global-settings  a.xml",
                "-gs a.xml -t b.xml",
                "-f a/pom.xml",
                "-pl a,b",
                "-l build.log",
                "-Dmaven.repo.local=r",
                "--define settings.security=a.xml"
            })
    void mavenInheritsNoArgumentThatDependsOnTheDirectory(String option) {
        assertThat(MavenCommand.inherited("-fae -U " + option + " --strict-checksums -Dmirror=eu-s1"))
                .isEqualToNormalizingWhitespace("-fae -U --strict-checksums -Dmirror=eu-s1");
    }

    /** Maven's plugin comes from the local repository of this build, so that the test needs no network. */
    @Test
    @Tag("slow")
    @Tag("full")
    void mavenResolvesRuntimeDependenciesWithTheUsersSettings() throws IOException {
        Path plugins =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        assumeTrue(
                Files.exists(plugins.resolve(
                        "org/apache/maven/plugins/maven-dependency-plugin/3.11.0/maven-dependency-plugin-3.11.0.jar")),
                "the dependency plugin has not been downloaded");
        publish("server", dependency("codec", "runtime") + dependency("mocks", "test") + dependency("api", "provided"));
        publish("codec", "");
        Files.writeString(
                Files.createDirectory(directory.resolve(".mvn")).resolve("maven.config"), "--settings=settings.xml");
        Path settings = Files.writeString(directory.resolve("settings.xml"), """
                <settings><localRepository>%s</localRepository>
                  <mirrors><mirror><id>plugins</id><mirrorOf>*,!test</mirrorOf><url>%s</url></mirror></mirrors>
                  <profiles><profile><id>test</id><activation><activeByDefault>true</activeByDefault></activation>
                    <repositories><repository><id>test</id><url>%s</url></repository></repositories>
                  </profile></profiles>
                </settings>
                """.formatted(
                        directory.resolve("local"),
                        plugins.toUri(),
                        directory.resolve("remote").toUri()));
        MavenResolver resolver = new MavenResolver(
                () -> MavenCommand.of("mvn", List.of("-gs", settings.toString()), directory.resolve("module")),
                directory.resolve("cache"));

        assertThat(ClassPathEntries.resolve(
                        "jars", List.of("org.example:server:jar:1", directory.toString()), resolver))
                .containsExactly(
                        directory.resolve("local/org/example/server/1/server-1.jar"),
                        directory.resolve("local/org/example/codec/1/codec-1.jar"),
                        directory);
        assertThatThrownBy(() -> resolver.resolve("jars", List.of("org.example:server:2")))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("cannot be resolved by Maven", "org.example:server:jar:2")
                .hasMessageNotContainingAny("\n", "Help", "class-path");
    }

    private void publish(String artifact, String dependencies) throws IOException {
        Path release = directory.resolve("remote/org/example/" + artifact + "/1");
        ClassPathEntriesTest.writeJar(release.resolve(artifact + "-1.jar"));
        Files.writeString(
                release.resolve(artifact + "-1.pom"),
                "<project><modelVersion>4.0.0</modelVersion>" + coordinates(artifact) + "<dependencies>" + dependencies
                        + "</dependencies></project>");
    }

    private static String dependency(String artifact, String scope) {
        return "<dependency>" + coordinates(artifact) + "<scope>" + scope + "</scope></dependency>";
    }

    private static String coordinates(String artifact) {
        return "<groupId>org.example</groupId><artifactId>" + artifact + "</artifactId><version>1</version>";
    }

    /** Returns a resolver whose Maven counts its calls and resolves everything to one jar, or fails without one. */
    private MavenResolver resolverOfStub(Path jar) throws IOException {
        Files.writeString(directory.resolve("answer"), jar == null ? "" : jar.toString());
        List<String> words = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                StubMaven.class.getName(),
                directory.toString());
        return new MavenResolver(() -> new MavenCommand(words, null), directory.resolve("cache"));
    }

    static final class StubMaven {

        private static final String OUTPUT = "-Dmdep.outputFile=";

        public static void main(String[] words) throws IOException {
            Files.writeString(Path.of(words[0], "calls"), "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Path answer = Path.of(words[0], "answer");
            if (Files.size(answer) == 0) {
                System.exit(1);
            }
            for (String word : words) {
                if (word.startsWith(OUTPUT)) {
                    Files.copy(answer, Path.of(word.substring(OUTPUT.length())));
                }
            }
        }
    }

    private int mavenCalls() throws IOException {
        return Files.readAllLines(directory.resolve("calls")).size();
    }
}
