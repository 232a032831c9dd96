package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.DiskFate;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.threads.GuestProgram;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** The files that a node has besides those that it wrote, and the order in which it lists files. */
class SystemFilesTest {
    @TempDir
    Path directory;

    static final class DescribesItsClassPath extends Script {
        @Override
        void run() throws Exception {
            ClassLoader loader = getClass().getClassLoader();
            say(System.getProperty("java.class.path"));
            say(loader.getResource("in directory.txt"));
            say(loader.getResource("packed.txt"));
            try (Stream<Path> all = Files.walk(Path.of("/classpath"))) {
                say(all.sorted().toList());
            }
            Path file = Path.of("/classpath/0/classes/in directory.txt");
            say(Files.getLastModifiedTime(file));
            say(List.of(
                    Files.isWritable(file),
                    file.toFile().delete(),
                    file.resolveSibling("new").toFile().mkdir()));
            try {
                Files.writeString(file, "changed");
            } catch (FileSystemException e) {
                say(e.getReason());
            }
            say(List.of(new File("/").list()));
        }
    }

    @Test
    void theClassPathIsReadOnlyAndHasTheSameNamesOnEveryMachine() throws IOException {
        Stage stage = Stage.run(1, GuestProgram.of(DescribesItsClassPath.class).withClassPath(classPath()));

        assertThat(stage.said)
                .containsExactly(
                        "/classpath/0/classes:/classpath/1/a library.jar",
                        "file:/classpath/0/classes/in%20directory.txt",
                        "jar:file:/classpath/1/a%20library.jar!/packed.txt",
                        "[/classpath, /classpath/0, /classpath/0/classes, /classpath/0/classes/in directory.txt, /classpath/1, /classpath/1/a library.jar]",
                        "2019-01-01T00:00:00Z",
                        "[false, false, false]",
                        "Read-only file system",
                        "[tmp]");
        assertThat(stage.simulation.hooks().storedBytes(0)).isZero();
        stage.simulation.close();
        assertThat(directory.resolve("checkout/in directory.txt")).hasContent("text");
    }

    static final class NamesRealFiles extends Script {
        private final String real;

        NamesRealFiles(String real) {
            this.real = real;
        }

        @Override
        void run() throws Exception {
            String root = "/classpath/0/classes/";
            Files.createSymbolicLink(Path.of("/own"), Path.of(real));
            for (String name : List.of(
                    real, "/own", root + "../other.xml", root + "link.xml", root + "up/other.xml", root + "inner")) {
                File file = new File(name);
                List<Body> reads = List.of(
                        () -> Files.readString(file.toPath()),
                        () -> new Scanner(file, UTF_8).close(),
                        () -> file.toURI().toURL().openStream().close(),
                        () -> DocumentBuilderFactory.newInstance()
                                .newDocumentBuilder()
                                .parse(new InputSource("file:" + name)));
                say(reads.stream().filter(NamesRealFiles::succeeds).count());
            }
            say(succeeds(() -> new ZipFile(real.replace("other.xml", "a library.jar")).close()));
            ClassLoader loader = getClass().getClassLoader();
            say(loader.getResource("link.xml") + " " + loader.getResourceAsStream("link.xml") + " "
                    + loader.getResource("../other.xml"));
            say(new TreeSet<>(List.of(new File(root).list())));
            Files.createDirectories(Path.of(real).getParent());
            TransformerFactory.newInstance()
                    .newTransformer()
                    .transform(new StreamSource(root + "inner"), new StreamResult(real));
            say(Files.readString(Path.of(real)).endsWith("<inner/>"));
        }

        private static boolean succeeds(Body body) {
            try {
                body.run();
                return true;
            } catch (Exception notFound) {
                return false;
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only POSIX lets every user create symbolic links")
    void onlyTheFilesInsideAnEntryAreVisible() throws IOException {
        List<Path> classPath = classPath();
        Path classes = classPath.get(0);
        Path other = Files.writeString(directory.resolve("other.xml"), "<real/>");
        Files.createSymbolicLink(classes.resolve("link.xml"), other);
        Files.createSymbolicLink(classes.resolve("up"), directory);
        Files.createSymbolicLink(classes.resolve("inner"), Files.writeString(classes.resolve("inner.xml"), "<inner/>"));

        assertThat(Stage.run(
                                1,
                                GuestProgram.of(NamesRealFiles.class, other.toString())
                                        .withClassPath(classPath))
                        .said)
                .containsExactly(
                        "0",
                        "0",
                        "0",
                        "0",
                        "0",
                        "4",
                        "false",
                        "null null null",
                        "[in directory.txt, inner, inner.xml]",
                        "true");
        assertThat(other).hasContent("<real/>");
    }

    static final class UsesSystemDirectories extends Script {
        @Override
        void run() throws Exception {
            say(List.of(new File("/proc").exists(), new File("/sys").exists(), new File("/dev/shm").exists()));
            Files.writeString(Files.createDirectories(Path.of("/dev/shm")).resolve("ring"), "text");
            say(new TreeSet<>(List.of(new File("/dev").list())));
            try (InputStream in = new FileInputStream("/dev/urandom")) {
                say(Arrays.toString(in.readNBytes(8)));
            }
        }
    }

    @Test
    void devicesAreSeededAndTheirDirectoryIsWritable() {
        GuestProgram program = GuestProgram.of(UsesSystemDirectories.class);

        assertThat(Stage.run(1, program).said)
                .startsWith("[false, false, false]", "[null, random, shm, urandom, zero]")
                .isEqualTo(Stage.run(1, program).said)
                .isNotEqualTo(Stage.run(2, program).said);
    }

    static final class ListsFiles extends Script {
        @Override
        void run() throws Exception {
            Path data = Files.createDirectory(Path.of("data"));
            for (char name = 'a'; name <= 'l'; name++) {
                Files.createFile(data.resolve("" + name));
            }
            String before = String.join("", data.toFile().list());
            Files.createFile(data.resolve("X"));
            try (Stream<Path> files = Files.list(data)) {
                String after = files.map(file -> file.getFileName().toString()).collect(Collectors.joining());
                say(after.replace("X", "").equals(before) ? before : "reordered");
            }
        }
    }

    @Test
    void theOrderOfAListingDependsOnTheSeedAndTheNodeButNotOnOtherFiles() {
        GuestProgram program = GuestProgram.of(ListsFiles.class);
        List<String> orders = new ArrayList<>(new Stage(1, program, 2).run().said);

        assertThat(new Stage(1, program, 2).run().said).isEqualTo(orders);
        orders.addAll(new Stage(2, program, 2).run().said);
        assertThat(orders).hasSize(4).doesNotHaveDuplicates().doesNotContain("reordered", "abcdefghijkl");
    }

    static final class KeepsLinks extends Script {
        @Override
        void run() throws Exception {
            Path data = Files.createDirectories(Path.of("data"));
            if (data.toFile().list().length == 0) {
                for (char name = 'a'; name <= 'l'; name++) {
                    Files.createSymbolicLink(data.resolve("" + name), Path.of("target"));
                }
                // enough writes for a checkpoint
                for (int i = 0; i < 10; i++) {
                    Files.write(Path.of("rewritten"), new byte[100_000]);
                }
                for (Path synced : List.of(data, Path.of("/"))) {
                    try (FileChannel channel = FileChannel.open(synced)) {
                        channel.force(true);
                    }
                }
                Files.createSymbolicLink(Path.of("unsynced"), data);
            }
            say(Files.readSymbolicLink(data.resolve("l")) + " " + Files.exists(Path.of("unsynced")));
            say(String.join("", data.toFile().list()));
        }
    }

    @Test
    void aPowerFailureKeepsOnlySyncedLinksAndReordersListings() {
        Stage stage = new Stage(1, GuestProgram.of(KeepsLinks.class), 1);
        stage.simulation.runUntil(1_000_000_000L);
        stage.simulation.crash(0, DiskFate.LOSE_UNSYNCED);
        stage.simulation.restart(0);
        List<String> said = stage.run().said;

        assertThat(List.of(said.get(0), said.get(2))).containsExactly("target true", "target false");
        assertThat(said.get(3)).hasSize(12).isNotEqualTo(said.get(1));
    }

    static final class UpdatesAnArchive extends Script {
        @Override
        void run() throws Exception {
            try (FileSystem zip = FileSystems.newFileSystem(Path.of("new.zip"), Map.of("create", "true"))) {
                Files.writeString(zip.getPath("entry"), "text");
            }
        }
    }

    @Test
    void writingThroughTheZipFileSystemIsRejected() {
        assertThatThrownBy(() -> Stage.run(UpdatesAnArchive.class))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("write it with ZipOutputStream");
    }

    private List<Path> classPath() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("checkout"));
        Files.writeString(classes.resolve("in directory.txt"), "text");
        Path jar = directory.resolve("a library.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("packed.txt"));
        }
        return List.of(classes, jar);
    }
}
