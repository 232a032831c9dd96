package dev.lockstep.threads.files;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testing.RecordingStorage;
import dev.lockstep.testing.Write;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JournalTest {
    private final TestDisk disk = new TestDisk();

    @Test
    void unsyncedWritesNamesAndTruncationsAreLost() throws IOException {
        Files.writeString(disk.path("kept"), "synced", CREATE, SYNC);
        Map<String, String> synced = disk.state();
        Files.writeString(disk.path("kept"), "new");
        Files.move(disk.path("kept"), disk.path("moved"));
        Files.createDirectory(disk.path("directory"));

        assertThat(disk.afterPowerLoss().state()).isEqualTo(synced).isNotEqualTo(disk.state());
    }

    @Test
    void aTornWriteKeepsWholeSectorsFromItsStart() throws IOException {
        Files.writeString(disk.path("log"), "h".repeat(100), CREATE, SYNC);
        int before = disk.writes();
        Files.writeString(disk.path("log"), "x".repeat(1500), APPEND);

        List<Long> sizes = new ArrayList<>();
        for (int kept = before; kept <= disk.writes(); kept++) {
            sizes.add(Files.size(disk.afterKeeping(kept).path("log")));
        }
        assertThat(sizes).containsExactly(100L, 512L, 1024L, 1536L, 1600L);
    }

    @Test
    void anAtomicReplacementLeavesTheOldOrTheNewFileAtEveryPrefix() throws IOException {
        Files.writeString(disk.path("vote"), "old", CREATE, SYNC);
        int before = disk.writes();
        Files.writeString(disk.path("vote.tmp"), "n".repeat(2000));
        Files.move(disk.path("vote.tmp"), disk.path("vote"), ATOMIC_MOVE);

        Set<String> seen = new TreeSet<>();
        for (int kept = before; kept <= disk.writes(); kept++) {
            seen.add(Files.readString(disk.afterKeeping(kept).path("vote")));
        }
        assertThat(seen).containsExactly("n".repeat(2000), "old");
    }

    @Test
    void everyPrefixRecoversAndThoseBetweenOperationsGiveTheStateOfThatTime() throws IOException {
        Map<Integer, Map<String, String>> states = new TreeMap<>();
        try (RandomOperations operations = new RandomOperations(disk.path("/tmp"), 7, 1000)) {
            for (int step = 0; step < 400; step++) {
                disk.nowMillis++;
                operations.next();
                states.put(disk.writes(), disk.state());
            }
        }
        assertThat(states).hasSizeGreaterThan(50);
        for (int kept = 0; kept <= disk.writes(); kept++) {
            Map<String, String> recovered = disk.afterKeeping(kept).state();
            assertThat(recovered).containsKey("tmp").isEqualTo(states.getOrDefault(kept, recovered));
        }
    }

    @Tag("ci")
    @Test
    void aCheckpointChangesNothingWhereverTheCrashFalls() throws IOException {
        try (RandomOperations operations = new RandomOperations(disk.path("/tmp"), 3, 50_000)) {
            for (int step = 0; step < 1500; step++) {
                disk.nowMillis++;
                operations.next();
            }
        }
        List<Write> writes = disk.storage.writes();
        int checkpoints = 0;
        for (int i = 0; i < writes.size(); i++) {
            if (writes.get(i) instanceof Write.DiscardBefore) {
                checkpoints++;
                Map<String, String> before = disk.afterKeeping(i - 1).state();
                assertThat(disk.afterKeeping(i).state()).isEqualTo(before);
                assertThat(disk.afterKeeping(i + 1).state()).isEqualTo(before);
            }
        }
        assertThat(checkpoints).isGreaterThan(3);
        assertThat(disk.afterKeeping(writes.size()).state()).isEqualTo(disk.state());
    }

    @Test
    void theJournalFollowsTheLiveDataAndOnlyTheGuestsBytesCostDiskTime() throws IOException {
        Files.createFile(disk.path("meta"));
        long created = writtenBytes();
        for (int restart = 0; restart < 20; restart++) {
            NodePath path = new TestDisk(disk.storage).path("meta");
            for (int i = 0; i < 200; i++) {
                Files.writeString(path, "x".repeat(500), WRITE);
            }
        }
        assertThat(disk.storage.endPosition() - disk.storage.firstPosition()).isLessThan(Journal.SLACK_BYTES / 500);
        assertThat(writtenBytes() - created).isEqualTo(20 * 200 * 500);
    }

    @Test
    void preallocationCostsItsBytesButTakesFewRecordsAndNoMemory() throws IOException {
        try (FileChannel channel = FileChannel.open(disk.path("segment"), CREATE, WRITE)) {
            channel.write(ByteBuffer.allocateDirect(4 << 20));
        }
        assertThat(writtenBytes()).isGreaterThan(4 << 20);
        assertThat(disk.writes()).isLessThan(40);
        assertThat(disk.files.volume().existing(disk.path("segment")).content.allocatedBytes())
                .isZero();
        assertThat(Files.size(disk.afterKeeping(disk.writes()).path("segment"))).isEqualTo(4 << 20);
    }

    @Test
    void aLogThatLostItsCheckpointIsAnEmptyDiskThatCanBeUsedAgain() throws IOException {
        while (disk.storage.firstPosition() == 0) {
            Files.writeString(disk.path("old"), "x".repeat(100_000));
        }
        disk.storage.truncate(disk.storage.firstPosition());
        Files.writeString(new TestDisk(disk.storage).path("new"), "content");

        assertThat(TestDisk.contents(new TestDisk(disk.storage).path("/"))).containsOnlyKeys("", "new", "tmp");
    }

    @Tag("ci")
    @Test
    void recoverySurvivesAnyRecordBeingReplacedByAnotherValue() throws IOException {
        try (RandomOperations operations = new RandomOperations(disk.path("/tmp"), 5, 100)) {
            for (int step = 0; step < 600; step++) {
                operations.next();
            }
        }
        for (long altered = 0; altered < disk.storage.endPosition(); altered++) {
            RecordingStorage storage = new RecordingStorage();
            for (long position = 0; position < disk.storage.endPosition(); position++) {
                storage.append(position == altered ? "garbage" : disk.storage.read(position), 0);
            }
            TestDisk recovered = new TestDisk(storage);
            Files.writeString(recovered.path("new"), "content");
            assertThat(new TestDisk(storage).state()).containsKey("new").isEqualTo(recovered.state());
        }
    }

    private long writtenBytes() {
        return disk.storage.writes().stream()
                .mapToLong(write -> write instanceof Write.Append append ? append.sizeBytes() : 0)
                .sum();
    }
}
