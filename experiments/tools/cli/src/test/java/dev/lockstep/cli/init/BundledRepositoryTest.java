package dev.lockstep.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/** {@code .ci/program} builds a project against the real zip with Maven, and {@code .ci/examples} with Gradle. */
class BundledRepositoryTest {

    private static final String VERSION = "0.1.0-snapshot-1a2b3c";
    private static final ProjectTemplate PROJECT = new ProjectTemplate("abd", ProjectKind.PROTOCOL);

    @TempDir
    private Path directory;

    private Path jar;
    private LocalRepository local;
    private BundledRepository bundled;

    @BeforeEach
    void unpackAZipWithoutItsRepository() throws IOException {
        Path home = directory.resolve("lockstep");
        jar = write(home.resolve("lib/lockstep.jar"), "");
        write(home.resolve("bin/lockstep"), "");
        local = new LocalRepository(directory.resolve("local"));
        bundled = new BundledRepository(home.resolve("repository"), VERSION);
    }

    @Test
    void theRepositoryOfTheZipIsFoundAndPreferredToAnInstallation() throws IOException {
        unpackRepository();
        InitCommandTest.install(local, LockstepVersion.commit());
        assertThat(InitCommand.findBundled(jar, local)).contains(bundled);
    }

    @Test
    void aJarOutsideAZipUsesTheLocalRepository() {
        assertThat(InitCommand.findBundled(directory.resolve("lockstep.jar"), local))
                .isEmpty();
        assertThat(InitCommand.findBundled(directory.resolve("app/lib/lockstep.jar"), local))
                .isEmpty();
    }

    @Test
    void aZipWithoutItsRepositoryIsRejectedUnlessThisBuildIsInstalled() throws IOException {
        assertRejected(bundled.root() + " is missing");
        InitCommandTest.install(local, LockstepVersion.commit());
        assertThat(InitCommand.findBundled(jar, local)).isEmpty();
    }

    @Test
    void anIncompleteRepositoryOrOneOfAnotherBuildIsRejected() throws IOException {
        Files.createDirectory(bundled.root());
        assertRejected("maven-metadata.xml");
        unpackRepository();
        InitCommandTest.writeVersionJar(bundled.artifact("version", "jar"), "0000000");
        assertRejected("is from another commit (0000000, not ");
        Files.delete(bundled.artifact("protocols", "jar"));
        assertRejected("protocols-" + VERSION + ".jar");
    }

    @Test
    void aPathOfThisPlatformIsWrittenWithSlashes(@TempDir Path home) {
        BundledRepository odd = new BundledRepository(home.resolve("R&D 'a' 5%"), VERSION);

        assertThat(Path.of(URI.create(odd.mavenUrl()))).isEqualTo(odd.root());
        assertThat(odd.xmlPath()).endsWith("/R&amp;D &apos;a&apos; 5%");
        assertThat(odd.groovyPath()).endsWith("/R&D \\'a\\' 5%");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only POSIX allows this name")
    void aPathIsEncodedForEachBuildTool() throws Exception {
        BundledRepository odd = new BundledRepository(Path.of("/R&D <1> ${x} 'a' \"b\" 5% #\\@NAME@"), VERSION);
        String pom = PROJECT.files(BuildTool.MAVEN, Optional.of(odd)).get("pom.xml");
        Document xml =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(pom)));
        assertThat(xml.getElementsByTagName("lockstep.repository").item(0).getTextContent())
                .isEqualTo(odd.root().toString());
        assertThat(xml.getElementsByTagName("lockstep.repository.url").item(0).getTextContent())
                .isEqualTo("file:///R%26D%20%3C1%3E%20%24%7Bx%7D%20%27a%27%20%22b%22%205%25%20%23%5C%40NAME%40");
        assertThat(PROJECT.files(BuildTool.GRADLE, Optional.of(odd)).get("build.gradle"))
                .contains("new File('/R&D <1> ${x} \\'a\\' \"b\" 5% #\\\\@NAME@')");
    }

    @Test
    void aPlainPathIsWrittenOnceSoThatAMoveRequiresOneEdit() {
        BundledRepository plain = new BundledRepository(Path.of("/opt/lockstep-0.1/repository"), VERSION);
        assertThat(PROJECT.files(BuildTool.MAVEN, Optional.of(plain)).get("pom.xml"))
                .containsOnlyOnce("/opt/")
                .contains(">file://${lockstep.repository}<");
    }

    @ParameterizedTest
    @EnumSource
    void aProjectDescribesOnlyItsOwnBuildToolAndRepository(BuildTool tool) {
        Map<String, String> zip = PROJECT.files(tool, Optional.of(bundled));
        Map<String, String> installed = PROJECT.files(tool, Optional.empty());
        String script = tool.files.get(0);
        assertThat(zip.get(script)).contains(VERSION, "has moved").doesNotContain("mavenLocal");
        assertThat(zip.get("README.md")).contains("unpacked zip", script).doesNotContain("mvn install");
        assertThat(installed.get(script)).contains(LockstepVersion.artifact()).doesNotContain("has moved");
        assertThat(installed.get("README.md")).contains("mvn install").doesNotContain("zip");
        Pattern leftover =
                Pattern.compile("@[A-Z_]+@|#if|#end|" + (tool == BuildTool.MAVEN ? "gradle|build/" : "mvn |target/"));
        assertThat(zip.values()).noneMatch(leftover.asPredicate());
    }

    @Test
    void thePomHasTheVersionsOfJUnitAndJqwikThatLockstepIsTestedWith() throws IOException {
        String root = Files.readString(Path.of("../../../pom.xml"));
        String pom = PROJECT.files(BuildTool.MAVEN, Optional.empty()).get("pom.xml");
        Map.of("junit", "junit-bom", "jqwik", "jqwik").forEach((library, artifact) -> {
            String version = root.replaceFirst("(?s).*<" + library + "\\.version>([^<]+).*", "$1");
            assertThat(pom).containsIgnoringWhitespaces(artifact + "</artifactId><version>" + version + "<");
        });
    }

    private void assertRejected(String reason) {
        assertThatThrownBy(() -> InitCommand.findBundled(jar, local))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll(reason, "extract the complete zip again");
    }

    private void unpackRepository() throws IOException {
        write(
                bundled.root().resolve("dev/lockstep/experiments/maven-metadata.xml"),
                "<release>" + VERSION + "</release>");
        for (String id : BundledRepository.JARS) {
            write(bundled.artifact(id, "pom"), "");
            write(bundled.artifact(id, "jar"), "");
        }
        for (String id : BundledRepository.POMS) {
            write(bundled.artifact(id, "pom"), "");
        }
        InitCommandTest.writeVersionJar(bundled.artifact("version", "jar"), LockstepVersion.commit());
    }

    private static Path write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }
}
