package dev.lockstep.threads.files;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeFileSystemTest {
    private final TestDisk disk = new TestDisk();
    private final NodePath file = disk.path("/file");

    @Test
    void eachWayToSyncReachesTheHostOnceAndHoldsNoMonitor() throws IOException {
        try (FileChannel directory = FileChannel.open(disk.path("/"), READ);
                OutputStream stream = Files.newOutputStream(file, CREATE, DSYNC);
                GuestRandomAccessFile random = new GuestRandomAccessFile(file, "rwd")) {
            disk.duringSync = () -> assertThat(
                            ManagementFactory.getThreadMXBean().dumpAllThreads(true, false))
                    .filteredOn(thread ->
                            thread.getThreadName().equals(Thread.currentThread().getName()))
                    .singleElement()
                    .satisfies(thread -> assertThat(thread.getLockedMonitors()).isEmpty());
            directory.force(true);
            stream.write(new byte[2000]);
            random.writeUTF("text");
            random.getFD().sync();
            random.getChannel().force(false);
        }
        assertThat(disk.syncs).isEqualTo(5);
    }

    @Test
    void flushingAndClosingDoNotSync() throws IOException {
        try (OutputStream stream = Files.newOutputStream(file)) {
            stream.write(1);
            stream.flush();
        }
        assertThat(Files.exists(disk.afterPowerLoss().path("/file"))).isFalse();
    }

    @Test
    void anotherThreadCanWriteDuringASynchronousWrite() throws IOException {
        try (GuestRandomAccessFile random = new GuestRandomAccessFile(file, "rws")) {
            disk.duringSync = () -> {
                disk.duringSync = () -> {};
                try {
                    random.writeBytes("second");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
            random.writeBytes("first ");
            assertThat(random.getFilePointer()).isEqualTo(12);
        }
        assertThat(Files.readString(file)).isEqualTo("first second");
    }

    @Test
    void aFullDiskRejectsWhatTakesSpaceButAllowsDeletingTruncatingAndSyncing() throws IOException {
        try (FileChannel channel = FileChannel.open(Files.writeString(file, "content"), WRITE)) {
            disk.isFull = true;
            ByteBuffer source = ByteBuffer.allocate(10);
            assertThatThrownBy(() -> channel.write(source)).hasMessage("No space left on device");
            assertThat(source.remaining()).isEqualTo(10);
            assertThatThrownBy(() -> Files.createFile(disk.path("new"))).hasMessage("new: No space left on device");
            assertThat(Files.getFileStore(file).getUsableSpace()).isZero();
            assertThat(channel.truncate(3).size()).isEqualTo(3);
            Files.delete(file);
            channel.force(true);
        }
        assertThat(disk.afterPowerLoss().state()).containsOnlyKeys("", "tmp");
    }

    @Test
    void aFailingDiskRejectsEveryChangeAndSyncButCanBeRead() throws IOException {
        try (GuestRandomAccessFile random = new GuestRandomAccessFile(file, "rw")) {
            random.writeInt(7);
            Map<String, String> state = disk.state();
            int writes = disk.writes();
            disk.isFailing = true;
            assertThatThrownBy(() -> random.write(1)).hasMessage("Input/output error");
            assertThatThrownBy(() -> random.setLength(0)).hasMessage("Input/output error");
            assertThatThrownBy(() -> random.getChannel().force(true)).hasMessage("Input/output error");
            assertThatThrownBy(() -> random.getFD().sync()).isInstanceOf(SyncFailedException.class);
            assertThatThrownBy(() -> Files.delete(file)).hasMessage("/file: Input/output error");
            assertThatThrownBy(() -> new GuestRandomAccessFile(disk.path("new"), "rw"))
                    .isInstanceOf(FileNotFoundException.class)
                    .hasMessage("new (Input/output error)");
            assertThat(disk.state()).isEqualTo(state);
            assertThat(disk.writes()).isEqualTo(writes);
            assertThat(disk.syncs).isZero();
        }
    }

    @Test
    void anInterruptClosesAChannelButNotAStream() throws IOException {
        try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
            disk.duringSync = () -> disk.isInterrupted = true;
            assertThatThrownBy(() -> channel.force(true)).isInstanceOf(ClosedByInterruptException.class);
            assertThat(channel.isOpen()).isFalse();
        }
        assertThat(Files.readString(Files.writeString(file, "content"))).isEqualTo("content");
    }

    @Test
    void aLockExcludesOverlappingOnesUntilItsChannelClosesOrTheNodeRestarts() throws IOException {
        try (FileChannel second = FileChannel.open(file, CREATE, WRITE)) {
            FileLock lock;
            try (FileChannel first = FileChannel.open(file, WRITE)) {
                lock = first.tryLock(0, 10, false);
                assertThatThrownBy(second::tryLock).isInstanceOf(OverlappingFileLockException.class);
                second.lock(10, 10, false).release();
            }
            assertThat(lock.isValid()).isFalse();
            assertThat(second.tryLock().isValid()).isTrue();
            try (FileChannel restarted =
                    FileChannel.open(disk.afterKeeping(disk.writes()).path("file"), WRITE)) {
                assertThat(restarted.tryLock().isValid()).isTrue();
            }
        }
    }

    @Test
    void listingsAreSortedAndCanBeFilteredByAGlob() throws IOException {
        for (String name : List.of("log_2", "meta", "log_1")) {
            Files.createFile(disk.path("/tmp/" + name));
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(disk.path("/tmp"), "log_*")) {
            List<String> names = new ArrayList<>();
            entries.forEach(entry -> names.add(entry.toString()));
            assertThat(names).containsExactly("/tmp/log_1", "/tmp/log_2");
        }
    }

    @Test
    void timesComeFromTheNodesClockAndAttributesSurviveARestart() throws IOException {
        disk.nowMillis = 1234;
        Files.writeString(file, "content");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r-x-w---x"));

        NodePath recovered = disk.afterKeeping(disk.writes()).path("/file");
        assertThat(Files.getAttribute(recovered, "lastModifiedTime")).isEqualTo(FileTime.fromMillis(1234));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(recovered)))
                .isEqualTo("r-x-w---x");
    }

    @Test
    void aReadOnlyMappingShowsLaterWritesAndOutlivesItsChannel() throws IOException {
        ByteBuffer mapped;
        try (FileChannel channel = FileChannel.open(Files.writeString(file, "0123456789"))) {
            mapped = channel.map(FileChannel.MapMode.READ_ONLY, 2, 6);
            assertThatThrownBy(() -> channel.map(FileChannel.MapMode.READ_ONLY, 2, 9))
                    .isInstanceOf(IOException.class);
        }
        Files.writeString(file, "abcd", WRITE);
        assertThat(StandardCharsets.UTF_8.decode(mapped).toString()).isEqualTo("cd4567");
        Files.writeString(file, "xyz");
        assertThat(StandardCharsets.UTF_8.decode(mapped.clear()).toString()).isEqualTo("z\0\0\0\0\0");
        assertThat(mapped.isReadOnly()).isTrue();
    }

    @Test
    void transferFromCopiesTheRestOfTheSource() throws IOException {
        try (FileChannel source = FileChannel.open(Files.writeString(disk.path("source"), "0123456789"));
                FileChannel target = FileChannel.open(file, CREATE, WRITE)) {
            assertThat(target.transferFrom(source.position(4), 0, Long.MAX_VALUE))
                    .isEqualTo(6);
        }
        assertThat(Files.readString(file)).isEqualTo("456789");
    }

    @Test
    void aPathSurvivesTheRoundTripThroughAUri() {
        NodePath path = disk.path("/a b/c%d");
        assertThat(path.toUri()).hasToString("file:///a%20b/c%25d");
        assertThat(disk.files.provider().getPath(path.toUri()).equals(path)).isTrue();
    }
}
