package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.random.Distribution;
import dev.lockstep.threads.GuestProgram;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.FileWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Guests that use the JDK's file classes. */
class FilesTest {
    private static final long MILLISECOND = 1_000_000;

    /** One node whose fsync takes 10 ms. */
    private static Stage stage(long seed, Class<? extends Script> script, Object... arguments) {
        return stage(seed, GuestProgram.of(script, arguments));
    }

    private static Stage stage(long seed, GuestProgram program) {
        Stage stage = new Stage(seed, program, 0);
        stage.simulation.addNode(
                context -> program.node(), CostModel.FREE, new DiskModel(Distribution.constant(10 * MILLISECOND), 0));
        return stage;
    }

    private static List<String> saidAfterCrash(Stage stage, long atMillis, DiskFate fate) {
        stage.simulation.runUntil(atMillis * MILLISECOND);
        stage.simulation.crash(0, fate);
        stage.said.clear();
        stage.simulation.restart(0);
        return stage.run().said;
    }

    static final class AppendsToALog extends Script {
        @Override
        void run() throws IOException {
            File log = new File("log");
            say(log.exists() ? log.length() : "no log");
            try (FileOutputStream out = new FileOutputStream(log, true)) {
                out.write(new byte[100]);
                out.getFD().sync();
                out.write(new byte[1000]);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"5, LOSE_UNSYNCED, no log", "15, LOSE_UNSYNCED, 100", "15, KEEP, 1100", "15, WIPE, no log"})
    void aCrashKeepsWhatTheDiskKeeps(long atMillis, DiskFate fate, String found) {
        assertThat(saidAfterCrash(stage(1, AppendsToALog.class), atMillis, fate))
                .containsExactly(found);
    }

    @Test
    void aTornWriteEndsAtASectorBoundaryAndANewFileCanBeMissing() {
        Set<String> lengths = new TreeSet<>();
        for (int seed = 0; seed < 20; seed++) {
            lengths.addAll(saidAfterCrash(stage(seed, AppendsToALog.class), 15, DiskFate.TORN_TAIL));
        }
        assertThat(lengths)
                .isSubsetOf("no log", "100", "512", "1024", "1100")
                .contains("no log", "100", "1024", "1100");
    }

    @Test
    void withDurableNewFilesASyncedFileIsNeverMissing() {
        for (int seed = 0; seed < 20; seed++) {
            Stage stage = stage(seed, GuestProgram.of(AppendsToALog.class).withDurableNewFiles(true));
            assertThat(saidAfterCrash(stage, 15, DiskFate.TORN_TAIL)).doesNotContain("no log");
        }
    }

    static final class SyncsOneFileOfTwo extends Script {
        private final boolean syncsBoth;

        SyncsOneFileOfTwo(boolean syncsBoth) {
            this.syncsBoth = syncsBoth;
        }

        @Override
        void run() throws IOException {
            File data = new File("/data");
            if (data.exists()) {
                say(data.length());
                return;
            }
            try (FileOutputStream out = new FileOutputStream(data);
                    RandomAccessFile marker = new RandomAccessFile("/marker", "rwd")) {
                out.write(new byte[100]);
                services.emitWhenDurable(new Said("durable"));
                marker.write(1);
                if (syncsBoth) {
                    out.getFD().sync();
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 20ms durable", "false, 30000ms durable"})
    void anEventWaitsUntilEveryFileIsSyncedOrWrittenBack(boolean syncsBoth, String said) {
        assertThat(stage(1, SyncsOneFileOfTwo.class, syncsBoth).run().timed).containsExactly(said);
    }

    @Test
    void aSyncOfOneFileDoesNotSaveAnotherAndTheLogSaysSo() {
        Stage stage = stage(1, SyncsOneFileOfTwo.class, false);

        assertThat(saidAfterCrash(stage, 1000, DiskFate.LOSE_UNSYNCED)).containsExactly("0");
        assertThat(stage.logged)
                .containsExactly(new LogLine(
                        LogLine.Level.INFO,
                        "disk",
                        "kernel",
                        "The power failure lost 100 of 100 unsynced bytes written to /data"));
    }

    static final class ForcesWhileAnotherThreadWrites extends Script {
        @Override
        void run() throws Exception {
            try (FileChannel channel = FileChannel.open(Path.of("log"), CREATE, WRITE)) {
                Thread.sleep(1);
                fork("other", () -> {
                    Thread.sleep(2);
                    say("wrote " + channel.write(ByteBuffer.allocate(3)));
                });
                channel.force(false);
                say("forced");
            } catch (IOException e) {
                say(e.getMessage());
            }
        }
    }

    @Test
    void aSlowDiskDelaysOnlyTheThreadThatForces() {
        Stage stage = stage(1, ForcesWhileAnotherThreadWrites.class);
        stage.simulation.setDiskFactor(0, 5);
        assertThat(stage.run().timed).containsExactly("3ms wrote 3", "51ms forced");
    }

    @Test
    void aForceInProgressWaitsForAHungDisk() {
        Stage stage = stage(1, ForcesWhileAnotherThreadWrites.class);
        stage.simulation.expectDiskHang(0);
        stage.simulation.schedule(2_000_000, host -> host.setDiskHung(0, true));
        stage.simulation.schedule(102_000_000, host -> host.setDiskHung(0, false));
        assertThat(stage.run().timed).containsExactly("3ms wrote 3", "111ms forced");
    }

    @Test
    void aFailingDiskThrowsInTheGuest() {
        Stage stage = stage(1, ForcesWhileAnotherThreadWrites.class);
        stage.simulation.setDiskFailing(0, true);
        assertThat(stage.run().said).containsExactly("log: Input/output error");
    }

    static final class IsInterruptedInForce extends Script {
        @Override
        void run() throws Exception {
            Thread writer = fork("writer", () -> {
                try (FileChannel channel = FileChannel.open(Path.of("log"), CREATE, WRITE)) {
                    channel.force(true);
                } catch (ClosedByInterruptException e) {
                    say("closed " + Thread.interrupted());
                }
            });
            Thread.sleep(1);
            writer.interrupt();
        }
    }

    @Test
    void anInterruptClosesTheChannel() {
        assertThat(stage(1, IsInterruptedInForce.class).run().timed).containsExactly("10ms closed true");
    }

    /** The JDK's writers hold a real monitor while they close the stream. */
    static final class SyncsBelowJdkWrappers extends Script {
        @Override
        void run() throws IOException {
            FileOutputStream file = new FileOutputStream("vote") {
                @Override
                public void close() throws IOException {
                    getFD().sync();
                    super.close();
                }
            };
            try (Writer writer = new BufferedWriter(new OutputStreamWriter(file, UTF_8))) {
                writer.write("term 1");
            }
            try (Writer writer = Files.newBufferedWriter(Path.of("term"), CREATE, DSYNC)) {
                writer.write("2");
            }
            say(Files.readString(Path.of("vote")) + Files.readString(Path.of("term")));
        }
    }

    @Test
    void aThreadCanWaitAndBeKilledInASyncBelowAJdkWriter() {
        assertThat(saidAfterCrash(stage(1, SyncsBelowJdkWrappers.class), 5, DiskFate.KEEP))
                .containsExactly("term 12");
    }

    static final class WritesInEveryWay extends Script {
        private final String directory;

        WritesInEveryWay(String directory) {
            this.directory = directory;
        }

        @Override
        void run() throws Exception {
            File root = new File(directory) {};
            say(root.exists() + " " + root.mkdirs() + " " + root.mkdirs());
            new PrintWriter(directory + "/a", UTF_8).append("a").close();
            new PrintStream(new File(root, "b"), "UTF-8").append("b").close();
            new FileWriter(new File(root, "c"), UTF_8).append("c").close();
            try (RandomAccessFile file = new RandomAccessFile(directory + "/d", "rw")) {
                file.writeBytes("d");
            }
            Files.writeString(Paths.get(directory, "e"), "e");
            Files.writeString(FileSystems.getDefault().getPath(directory, "f"), "f");
            Files.writeString(Path.of(new File(root, "g").toURI()), "g");
            Files.writeString(File.createTempFile("hhh", null, root).toPath(), "h");
            Files.writeString(Files.createTempFile(root.toPath(), "i", null), "i");
            File last = Files.createTempDirectory("j").resolve("j").toFile();
            say(last.createNewFile() + " " + last.createNewFile() + " " + last.renameTo(new File(root, "j")));
            StringBuilder all = new StringBuilder();
            for (File file : new TreeSet<>(List.of(root.listFiles(File::isFile)))) {
                try (BufferedReader reader = new BufferedReader(new FileReader(file, UTF_8))) {
                    all.append(reader.readLine());
                }
            }
            say(all + " " + root.delete());
            say(new File("x/../y").getCanonicalPath());
            try (InputStream in = new FileInputStream("missing")) {
                say(in.read());
            } catch (FileNotFoundException e) {
                say(e.getMessage());
            }
        }
    }

    static final class NamesFiles extends Script {
        @Override
        void run() throws Exception {
            File file = new File("/data" + File.separator + "log", "1");
            say(file + " " + file.getPath() + " " + file.getParent() + " " + file.isAbsolute());
            say(File.separatorChar
                    + File.pathSeparator
                    + Path.of(file.toString()).getNameCount());
            say(Stream.of(file).map(File::getPath).toList());
        }
    }

    @Test
    void aFileHasTheSyntaxOfLinuxOnEveryHost() {
        assertThat(Stage.run(NamesFiles.class).said)
                .containsExactly("/data/log/1 /data/log/1 /data/log true", "/:3", "[/data/log/1]");
    }

    @Test
    void noRealFileAppears(@TempDir Path directory) {
        assertThat(Stage.run(WritesInEveryWay.class, directory.toString().replace(File.separatorChar, '/')).said)
                .containsExactly(
                        "false true false",
                        "true false true",
                        "abcdefghinull false",
                        "/y",
                        "missing (No such file or directory)");
        assertThat(directory).isEmptyDirectory();
    }

    static final class RewritesAFile extends Script {
        @Override
        void run() throws Exception {
            Files.write(Path.of("kept"), new byte[1_000_000]);
            for (int i = 0; i < 100; i++) {
                Files.write(Path.of("rewritten"), new byte[100_000]);
            }
        }
    }

    @Test
    void compactedFilesStillCountAsStored() {
        assertThat(Stage.run(RewritesAFile.class).simulation.hooks().storedBytes(0))
                .isBetween(1_100_000L, 2_600_000L);
    }
}
