package dev.lockstep.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.io.Resources;
import dev.lockstep.realtime.DiskWrite;
import dev.lockstep.realtime.DiskWrite.Append;
import dev.lockstep.realtime.DiskWrite.Put;
import dev.lockstep.realtime.DiskWrite.Replace;
import dev.lockstep.realtime.Disks.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class FileDisksTest {

    private static final String OWNER = "1 replica of a test";
    private static final Consumer<Exception> FAILED = failure -> {
        throw new IllegalStateException(failure);
    };

    @TempDir
    private Path folder;

    private Path file;

    /** Three syncs, with a record each. */
    @BeforeEach
    void write() throws Exception {
        file = folder.resolve("node-0.log");
        try (FileDisks disks = FileDisks.in(folder, OWNER, 1)) {
            Disk disk = disks.open(0, FAILED);
            assertThat(disk.kept()).isEmpty();
            for (String text : List.of("one", "two", "three")) {
                disk.write(new Append(text));
                CountDownLatch durable = new CountDownLatch(1);
                disk.sync(durable::countDown);
                durable.await();
            }
        }
    }

    private List<DiskWrite> kept(long seed) {
        try (FileDisks disks = FileDisks.in(folder, OWNER, seed)) {
            return disks.open(0, FAILED).kept();
        }
    }

    @Test
    void theNextRunFindsWhatWasWritten() {
        assertThat(kept(2)).containsExactly(new Append("one"), new Append("two"), new Append("three"));
    }

    @Test
    void contentThatWasReplacedIsGone() {
        try (FileDisks disks = FileDisks.in(folder, OWNER, 2)) {
            Disk disk = disks.open(0, FAILED);
            disk.write(new Append("four"));
            disk.write(new Replace(List.of(new Put("cell", 5L))));
            disk.write(new Append("five"));
        }
        assertThat(kept(3)).containsExactly(new Put("cell", 5L), new Append("five"));
    }

    @Test
    void aTornTailIsCutOffWhereverItIsTorn() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        int last = indexOf(whole, "three");
        for (int length = indexOf(whole, "two") + 3; length < last + 5; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThat(kept(length)).as("cut off at " + length).containsExactly(new Append("one"), new Append("two"));
        }
    }

    @Test
    void whatWasNeverDurableMayBeGarbage() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        int last = indexOf(whole, "three");
        whole[last]++;
        Files.write(file, Arrays.copyOf(whole, last + 5));
        assertThat(kept(2)).containsExactly(new Append("one"), new Append("two"));
    }

    @Test
    void damageInTheMiddleIsRefusedWithItsPlace() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        int damaged = indexOf(whole, "two");
        whole[damaged]++;
        Files.write(file, whole);
        assertThatThrownBy(() -> kept(2))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching(".*node-0.log is corrupted at byte \\d+: .*")
                .satisfies(e -> assertThat(Integer.parseInt(e.getMessage().replaceAll(".* at byte (\\d+):.*", "$1")))
                        .isBetween(indexOf(whole, "one"), damaged));
    }

    @Test
    void aRunThatEndsBeforeItsNodeBeganLeavesTheFileAsItWas() {
        kept(2);
        assertThat(kept(3)).hasSize(3);
    }

    @Test
    void damageInWhatARunTookOverIsNoTornTail() throws IOException {
        try (FileDisks disks = FileDisks.in(folder, OWNER, 2)) {
            Disk disk = disks.open(0, FAILED);
            disk.write(new Replace(disk.kept()));
        }
        byte[] whole = Files.readAllBytes(file);
        whole[indexOf(whole, "two")]++;
        Files.write(file, whole);
        assertThatThrownBy(() -> kept(3)).hasMessageContaining("is corrupted at byte");
    }

    @Test
    void aDiskThatHasFailedOnceCallsNothingDurableAgain() throws Exception {
        Path inTheWay = Files.createDirectory(folder.resolve("node-0.log.new"));
        CountDownLatch failed = new CountDownLatch(1);
        CountDownLatch durable = new CountDownLatch(1);
        try (FileDisks disks = FileDisks.in(folder, OWNER, 2)) {
            Disk disk = disks.open(0, failure -> failed.countDown());
            disk.write(new Replace(disk.kept()));
            disk.sync(durable::countDown);
            failed.await();
            Files.delete(inTheWay);
            disk.write(new Append("four"));
            disk.sync(durable::countDown);
        }
        assertThat(durable.getCount()).isOne();
        assertThat(kept(3)).hasSize(3);
    }

    @Test
    void anotherFileIsNotTakenForADisk() throws IOException {
        Files.writeString(file, "dear diary");
        assertThatThrownBy(() -> kept(2))
                .hasMessageEndingWith("node-0.log is not a storage file that this version can read");
    }

    private void useFile(String resource) throws IOException {
        Files.write(file, Resources.toByteArray(Resources.getResource(FileDisksTest.class, resource)));
    }

    @Test
    void theCollectionsInAFileOfFormat2AreReadAndCanBeWrittenAgain() throws IOException {
        useFile("collections-format-2.bin");
        try (FileDisks disks = FileDisks.in(folder, OWNER, 2)) {
            Disk disk = disks.open(0, FAILED);
            disk.write(new Replace(disk.kept()));
        }
        List<Object> read =
                kept(3).stream().map(write -> ((Append) write).logRecord()).toList();

        assertThat(read)
                .hasToString(
                        "[[1, 2, 3], [2, 1], {a=1}, [b, a], [1, 2], {2=b, 1=a}, [a, B, c], [1 x 2], {1=2}, {1={2=3}}, [1..2]]");
        assertThat(read.get(5)).isInstanceOf(ImmutableSortedMap.class);
    }

    @Test
    void aMultimapInAFileOfFormat2IsRejectedByName() throws IOException {
        useFile("multimap-format-2.bin");

        assertThatThrownBy(() -> kept(2))
                .hasMessageContainingAll("node-0.log", "ImmutableListMultimap without its content");
    }

    @Test
    void anObjectThatCannotBeSerializedFailsTheDiskAndLeavesTheFile() {
        List<Exception> failures = new ArrayList<>();
        try (FileDisks disks = FileDisks.in(folder, OWNER, 2)) {
            Disk disk = disks.open(0, failures::add);
            disk.write(new Replace(disk.kept()));
            disk.write(new Append(new Thread()));
        }

        assertThat(failures).singleElement().asString().contains("java.lang.Thread cannot be serialized");
        assertThat(kept(3)).hasSize(3);
    }

    @Test
    void aFolderServesOneRunAtATime() {
        FileDisks first = FileDisks.in(folder, OWNER, 2);
        assertThatThrownBy(() -> FileDisks.in(folder, OWNER, 3)).hasMessageContaining("is in use by another run");

        first.close();

        assertThat(kept(3)).hasSize(3);
    }

    @Test
    void aFolderServesOneOwnerAndEachSeedOnce() {
        assertThatThrownBy(() -> FileDisks.in(folder, "3 replicas of raft", 2))
                .hasMessageEndingWith("contains the storage of 1 replica of a test, not of 3 replicas of raft");
        assertThatThrownBy(() -> FileDisks.in(folder, OWNER, 1)).hasMessageContaining("already used with seed 1");
    }

    /** Strings are written with their last character marked, so that one is left out. */
    private static int indexOf(byte[] bytes, String text) {
        String all = new String(bytes, StandardCharsets.ISO_8859_1);
        int index = all.indexOf(text.substring(0, text.length() - 1));
        assertThat(index).isPositive();
        return index;
    }
}
