package dev.lockstep.cli.shared;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.store.CommandForm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.example.primarybackup.PrimaryBackupProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Protocols that are named on the command line. The one here is a copy of the classes of another one, under names of the same
 * length that the tests do not have on their class path.
 */
class AddedProtocolsTest {

    private static final String SERVICE = "META-INF/services/dev.lockstep.protocol.Protocol";
    private static final int FIRST_BYTE_OF_VERSION = 6;

    @TempDir
    private Path folder;

    @BeforeEach
    void startAsALauncherDoes() {
        System.setProperty(CommandForm.PROPERTY, "lockstep");
    }

    @AfterEach
    void forgetTheLauncher() {
        System.clearProperty(CommandForm.PROPERTY);
    }

    @Tag("ci")
    @Test
    void aProtocolInAFolderRunsAndPrintedCommandsNameTheFolder() throws Exception {
        writeProtocol("dev/lockstep/protocol/Protocol");
        Path scenario = Files.writeString(folder.resolve("mine.yaml"), """
            protocol: primary-backap
            clients: 2
            duration: 3s
            faults:
              - partition: {at: 1500ms, lasts: 1s, groups: [[0], [1, 2]]}
            """);
        assertThat(execute("--with", folder.toString(), "run", scenario.toString(), "--out", folder + "/out")
                        .replace("\"", ""))
                .startsWith("1")
                .contains("replay   lockstep --with " + folder + " replay " + folder.resolve("out/capsule"));
        assertThat(execute("list", "--with", folder.toString())).startsWith("0").contains("primary-backap");
        assertThat(execute("list")).doesNotContain("primary-backap");
    }

    @Test
    void aProtocolForANewerJavaIsRefusedInOneLine() throws Exception {
        writeProtocol("dev/lockstep/protocol/Protocol");
        Path type = folder.resolve("org/example/primarybackap/PrimaryBackupProtocol.class");
        byte[] bytes = Files.readAllBytes(type);
        bytes[FIRST_BYTE_OF_VERSION] = 1;
        Files.write(type, bytes);
        assertRefused(
                folder.toString(), "must be built for Java " + Runtime.version().feature());
    }

    @Test
    void aProtocolForAnotherLockstepIsRefusedInOneLine() throws Exception {
        writeProtocol("dev/lockstep/protocol/Protocal");
        assertRefused(folder.toString(), "must be compatible with Lockstep ");
    }

    @Test
    void aLibraryOfAnotherVersionIsNamedWhenTheRunComesToIt() throws Exception {
        writeProtocol("dev/lockstep/protocol/Protocol");
        Path library = folder.resolve("org/example/primarybackap/Table.class");
        String changed = new String(Files.readAllBytes(library), ISO_8859_1).replace("isEvicted", "isEvictad");
        Files.write(library, changed.getBytes(ISO_8859_1));
        Path scenario = Files.writeString(folder.resolve("mine.yaml"), "{protocol: primary-backap, duration: 3s}");

        assertThat(execute("--with", folder.toString(), "run", scenario.toString()))
                .startsWith("2")
                .contains("lockstep: --with " + folder + " must be built against the library versions")
                .contains(folder.getFileName() + " (java.lang.NoSuchMethodError: ");
    }

    @Test
    void whatIsNoProtocolIsRefusedInOneLine() throws IOException {
        Path text = Files.writeString(folder.resolve("notes.txt"), "no jar");
        Path project = Files.createDirectory(folder.resolve("project"));
        Files.writeString(project.resolve("pom.xml"), "<project/>");
        assertRefused(folder.toString(), "must contain a protocol: a file " + SERVICE);
        assertRefused(text.toString(), "must be a jar");
        assertRefused(folder + "/no.jar", "there is no such file");
        assertRefused(project.toString(), "run mvn compile");
    }

    @Test
    void aGradleProjectIsLoadedOnceItIsCompiled() throws Exception {
        Path project = Files.createDirectory(folder.resolve("project"));
        Files.createFile(project.resolve("build.gradle"));
        assertRefused(project.toString(), "run gradle classes");
        writeProtocol("dev/lockstep/protocol/Protocol");
        Path classes = Files.createDirectories(project.resolve("build/classes/java/main"));
        Path resources = Files.createDirectories(project.resolve("build/resources/main"));
        Files.move(folder.resolve("org"), classes.resolve("org"));
        Files.move(folder.resolve("META-INF"), resources.resolve("META-INF"));
        assertThat(execute("list", "--with", project.toString()))
                .startsWith("0")
                .contains("primary-backap");
    }

    private void writeProtocol(String contract) throws Exception {
        Path classes = Path.of(PrimaryBackupProtocol.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .resolve("org/example/primarybackup");
        Path copies = Files.createDirectories(folder.resolve("org/example/primarybackap"));
        try (Stream<Path> files = Files.list(classes)) {
            for (Path file :
                    files.filter(file -> !file.toString().contains("Test")).toList()) {
                String renamed = new String(Files.readAllBytes(file), ISO_8859_1)
                        .replace("primarybackup", "primarybackap")
                        .replace("primary-backup", "primary-backap")
                        .replace("dev/lockstep/protocol/Protocol", contract);
                Files.write(copies.resolve(file.getFileName()), renamed.getBytes(ISO_8859_1));
            }
        }
        Files.createDirectories(folder.resolve(SERVICE).getParent());
        Files.writeString(folder.resolve(SERVICE), "org.example.primarybackap.PrimaryBackupProtocol\n");
    }

    private void assertRefused(String place, String reason) {
        assertThat(execute("--with", place, "list"))
                .startsWith("2lockstep: --with " + place + " ")
                .contains(reason)
                .hasLineCount(1);
    }

    /** The exit code, and all that was printed. */
    private static String execute(String... words) {
        ByteArrayOutputStream printed = new CapturedOutput();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(words, stream, stream);
        return exitCode + printed.toString(StandardCharsets.UTF_8);
    }
}
