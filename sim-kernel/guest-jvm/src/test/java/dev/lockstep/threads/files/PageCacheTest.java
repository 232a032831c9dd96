package dev.lockstep.threads.files;

import static dev.lockstep.host.DiskFate.KEEP;
import static dev.lockstep.host.DiskFate.LOSE_UNSYNCED;
import static dev.lockstep.host.DiskFate.TORN_TAIL;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.SyncedData;
import dev.lockstep.machine.SimulatedStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageCacheTest {
    private static final long SECOND = 1_000_000_000;
    private static final int SEEDS = 60;

    private final CachedDisk disk = new CachedDisk(1, true);

    private interface Steps {
        void run(CachedDisk disk) throws IOException;
    }

    /** Returns the outcomes of torn power failures, as the files' contents with runs of a character shortened to one. */
    private static Set<String> outcomes(Steps steps, String... names) throws IOException {
        return outcomes(true, steps, names);
    }

    private static Set<String> outcomes(boolean hasDurableNewFiles, Steps steps, String... names) throws IOException {
        Set<String> outcomes = new TreeSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            CachedDisk disk = new CachedDisk(seed, hasDurableNewFiles);
            steps.run(disk);
            disk.crash(TORN_TAIL);
            StringBuilder outcome = new StringBuilder();
            for (String name : names) {
                String text = disk.read(name).replace('\0', '0');
                outcome.append('[').append(text.equals("missing") ? "-" : text.replaceAll("(.)\\1*+", "$1"));
                outcome.append(']');
            }
            outcomes.add(outcome.toString());
        }
        return outcomes;
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyStateAfterRandomOperationsIsAllowedByTheReferenceModel(boolean hasDurableNewFiles) throws IOException {
        for (int seed = 0; seed < Integer.getInteger("test.tries", 200) / 10; seed++) {
            CachedDisk machine = new CachedDisk(seed, hasDurableNewFiles);
            Random random = new Random(seed);
            for (int failure = 0; failure < 4; failure++) {
                AllowedStates allowed = new AllowedStates(machine.inode(machine.path("/")), hasDurableNewFiles);
                machine.onRecord = change -> allowed.changed(change, machine.nowNanos);
                operate(machine, allowed, random);
                machine.crash(KEEP);
                allowed.processRestarted(machine.inode(machine.path("/")));
                operate(machine, allowed, random);
                machine.crash(random.nextInt(3) == 0 ? LOSE_UNSYNCED : TORN_TAIL);
                allowed.check(machine.inode(machine.path("/")), machine.nowNanos);
            }
        }
    }

    private static void operate(CachedDisk disk, AllowedStates allowed, Random random) throws IOException {
        try (RandomOperations operations = new RandomOperations(disk.path("/tmp"), random.nextLong(), 9000)) {
            for (int step = random.nextInt(120); step > 0; step--) {
                disk.nowNanos += random.nextInt(40) == 0 ? 20 * SECOND : 1;
                operations.next();
                if (random.nextInt(12) == 0) {
                    try (Stream<Path> walk = Files.walk(disk.path("/"))) {
                        List<Path> paths = walk.toList();
                        Path path = paths.get(random.nextInt(paths.size()));
                        disk.fsync(path.toString());
                        allowed.synced(disk.inode(path).id);
                    }
                }
            }
        }
    }

    private static void replace(CachedDisk disk, boolean syncsFile, boolean syncsDirectory) throws IOException {
        Files.writeString(disk.path("state"), "o", CREATE, SYNC);
        Files.writeString(disk.path("next"), "a".repeat(4096) + "b".repeat(4096));
        if (syncsFile) {
            disk.fsync("next");
        }
        Files.move(disk.path("next"), disk.path("state"), ATOMIC_MOVE);
        if (syncsDirectory) {
            disk.fsync("/");
        }
    }

    @Test
    void aRenameCanSurviveWithoutItsData() throws IOException {
        assertThat(outcomes(machine -> replace(machine, false, true), "state"))
                .contains("[]", "[a]", "[ab]")
                .doesNotContain("[o]", "[-]");
    }

    @Test
    void aRenameOfASyncedFileIsAtomicAndDurableWithItsDirectory() throws IOException {
        assertThat(outcomes(machine -> replace(machine, true, false), "state", "next"))
                .containsExactlyInAnyOrder("[o][ab]", "[ab][-]");
        assertThat(outcomes(machine -> replace(machine, true, true), "state", "next"))
                .containsExactly("[ab][-]");
    }

    @Test
    void aMarkerCanSurviveWithoutItsData() throws IOException {
        Steps steps = machine -> {
            Files.writeString(machine.path("data"), "d");
            Files.writeString(machine.path("done"), "m", CREATE, DSYNC);
        };
        assertThat(outcomes(steps, "data", "done")).containsExactlyInAnyOrder("[][m]", "[0][m]", "[d][m]");
    }

    @Test
    void aSyncInAnotherDirectoryCanLeaveAnEntryMissing() throws IOException {
        Steps steps = machine -> {
            Files.createFile(machine.path("/tmp/entry"));
            Files.writeString(machine.path("other"), "x", CREATE, SYNC);
        };
        assertThat(outcomes(steps, "/tmp/entry", "other")).containsExactlyInAnyOrder("[-][x]", "[][x]");
    }

    @Test
    void anAppendCanLoseEarlierPagesOrEndInZeros() throws IOException {
        Steps steps = machine -> {
            Files.writeString(machine.path("log"), "s".repeat(4096), CREATE, SYNC);
            Files.writeString(machine.path("log"), "a".repeat(4096) + "b".repeat(4096), APPEND);
        };
        assertThat(outcomes(steps, "log"))
                .contains("[s]", "[sa]", "[sab]", "[s0b]", "[sa0]")
                .allMatch(outcome -> outcome.matches("\\[sa?0?b?0?]"));
    }

    @Test
    void aSyncOfANewFilePersistsItsPath() throws IOException {
        Steps steps = machine -> {
            Files.createDirectories(machine.path("a/b/c"));
            Files.move(machine.path("a"), machine.path("z"));
            Files.writeString(machine.path("z/b/c/log"), "x", CREATE, DSYNC);
        };
        assertThat(outcomes(steps, "z/b/c/log")).containsExactly("[x]");
    }

    private static Set<String> outcomesOfNewFiles(Steps afterwards) throws IOException {
        Steps steps = machine -> {
            Files.writeString(machine.path("first"), "a", CREATE, SYNC);
            Files.writeString(machine.path("second"), "b", CREATE, SYNC);
            afterwards.run(machine);
        };
        return outcomes(false, steps, "first", "second");
    }

    @Test
    void aSyncedFileCanLoseItsEntryUnlessNewFilesAreDurable() throws IOException {
        assertThat(outcomesOfNewFiles(machine -> machine.fsync("/tmp"))).containsExactlyInAnyOrder("[a][b]", "[-][-]");
    }

    @Test
    void anEntryIsGuaranteedByItsDirectoryByWritebackAndByLaterChangesOfNames() throws IOException {
        assertThat(outcomesOfNewFiles(machine -> machine.fsync("/"))).containsExactly("[a][b]");
        assertThat(outcomesOfNewFiles(machine -> machine.nowNanos = 30 * SECOND))
                .containsExactly("[a][b]");
        assertThat(outcomesOfNewFiles(machine ->
                        machine.cache().reportedDurable(machine.cache().lastPosition())))
                .containsExactly("[a][b]");
        assertThat(outcomesOfNewFiles(machine -> {
                    Files.move(machine.path("second"), machine.path("third"));
                    machine.fsync("third");
                }))
                .containsExactly("[a][-]");
    }

    @Test
    void newDataNeverAppearsInAFileWhoseTruncationWasLost() throws IOException {
        Steps steps = machine -> {
            Files.writeString(machine.path("file"), "oooo", CREATE, SYNC);
            Files.writeString(machine.path("file"), "n");
        };
        assertThat(outcomes(steps, "file")).containsExactlyInAnyOrder("[o]", "[]", "[0]", "[n]");
    }

    @Test
    void changesAreWrittenBackAfterThirtySeconds() throws IOException {
        Files.writeString(disk.path("old"), "o");
        disk.nowNanos++;
        Files.writeString(disk.path("new"), "n");
        disk.nowNanos = 30 * SECOND;
        disk.crash(LOSE_UNSYNCED);

        assertThat(List.of(disk.read("old"), disk.read("new"))).containsExactly("o", "missing");
    }

    @Test
    void aProcessCrashLosesNothingButALaterPowerFailureDoesAndSaysWhat() throws IOException {
        replace(disk, false, true);
        Files.delete(disk.path("/tmp"));
        disk.crash(KEEP);
        assertThat(disk.read("state")).hasSize(8192);
        assertThat(disk.cache().takeLoss()).isNull();

        disk.crash(LOSE_UNSYNCED);
        assertThat(disk.read("state")).isEmpty();
        assertThat(disk.cache().takeLoss())
                .isEqualTo("The power failure lost the deletion of /tmp; 8192 of 8192 unsynced bytes written to next");
        assertThat(disk.cache().takeLoss()).isNull();
    }

    private void rewriteUntilCompacted(String name) throws IOException {
        for (long first = disk.storage.firstPosition(); disk.storage.firstPosition() == first; ) {
            Files.writeString(disk.path(name), "x".repeat(50_000), CREATE, WRITE, SYNC);
        }
    }

    @Test
    void compactionMakesNothingDurableAndBoundsTheDurableLog() throws IOException {
        Files.writeString(disk.path("unsynced"), "u");
        for (int i = 0; i < 10; i++) {
            rewriteUntilCompacted("busy");
        }
        disk.crash(LOSE_UNSYNCED);

        assertThat(disk.read("unsynced")).isEmpty();
        assertThat(disk.read("busy")).hasSize(50_000);
        assertThat(disk.storage.storedBytes()).isBetween(50_000L, 2L * Journal.SLACK_BYTES);
    }

    @Test
    void aFileThatReusesTheIdOfADeletedOneKeepsItsSyncedData() throws IOException {
        Files.createFile(disk.path("busy"));
        Files.writeString(disk.path("/tmp/deleted"), "d", CREATE, SYNC);
        long id = disk.inode(disk.path("/tmp/deleted")).id;
        Files.delete(disk.path("/tmp/deleted"));
        rewriteUntilCompacted("busy");
        disk.crash(KEEP);
        Files.writeString(disk.path("new"), "n", CREATE, SYNC);
        assertThat(disk.inode(disk.path("new")).id).isEqualTo(id);
        disk.crash(LOSE_UNSYNCED);

        assertThat(disk.read("new")).isEqualTo("n");
    }

    @Test
    void aBackupHoldsOnlyDurableDataAndAWipedDiskNothing() throws IOException {
        replace(disk, false, true);
        SyncedData.Backup backup = disk.storage.syncedData(0).backup();
        disk.fsync("state");
        disk.crash(LOSE_UNSYNCED);
        assertThat(disk.storage.syncedData(0).restore(backup).logRecords()).isEqualTo(16);
        disk.crash(KEEP);
        assertThat(disk.read("state")).isEmpty();

        disk.crash(DiskFate.WIPE);
        disk.crash(TORN_TAIL);
        assertThat(disk.read("state")).isEqualTo("missing");
    }

    @Test
    void theDurablePositionsAreThoseOfTheWrittenLog() throws IOException {
        Files.writeString(disk.path("data"), "d");
        Files.writeString(disk.path("done"), "m", CREATE, SYNC);
        SimulatedStorage storage = disk.storage;
        LongPredicate isDurable = disk.cache().durablePositions();

        assertThat(LongStream.range(0, storage.endPosition()).filter(isDurable)).containsExactly(0L, 2L, 3L);
    }
}
