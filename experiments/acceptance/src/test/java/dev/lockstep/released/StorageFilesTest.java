package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.copy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.disk.FileDisks;
import dev.lockstep.realtime.DiskWrite;
import dev.lockstep.realtime.Disks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The storage that each release's real threads wrote. */
class StorageFilesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "8bb952b, 1, raft, 3",
        "8bb952b, 1, pbft, 4",
        "dc2fe39, 2, raft, 3",
        "0644b355d, 3, raft, 3",
        "4c4e9e5ab, 4, raft, 3"
    })
    void storageOpensAndIsRewrittenWithoutLoss(String release, int version, String protocol, int nodes)
            throws IOException {
        copy(release + "/storage-" + protocol, directory);
        assertThat(directory.resolve("node-0.log")).binaryContent().asString().startsWith("LOCKSTEP DISK " + version);

        List<DiskWrite> released = rewrite(protocol, nodes, 2);

        assertThat(released)
                .map(write -> write instanceof DiskWrite.Sized sized ? sized.write() : write)
                .hasAtLeastOneElementOfType(DiskWrite.Append.class)
                .hasAtLeastOneElementOfType(DiskWrite.Put.class);
        if (protocol.equals("raft")) {
            assertThat(released.toString()).contains("votedFor=", "put k");
        }
        assertThat(rewrite(protocol, nodes, 3))
                .usingRecursiveComparison()
                // an identity token for copy-on-write
                .ignoringFieldsMatchingRegexes(".*\\.version")
                .isEqualTo(released);
    }

    @ParameterizedTest
    @CsvSource({"raft, 3, Snapshot", "pbft, 4, StableState"})
    void storageKeepsItsSnapshots(String protocol, int nodes, String snapshot) throws IOException {
        copy("8bb952b/storage-" + protocol, directory);

        assertThat(rewrite(protocol, nodes, 2))
                .anyMatch(write -> write instanceof DiskWrite.Put put
                        && put.value().getClass().getSimpleName().equals(snapshot));
    }

    private List<DiskWrite> rewrite(String protocol, int nodes, long seed) {
        List<DiskWrite> writes = new ArrayList<>();
        try (FileDisks disks = FileDisks.in(directory, nodes + " replicas of " + protocol, seed)) {
            for (int node = 0; node < nodes; node++) {
                Disks.Disk disk = disks.open(node, Assertions::fail);
                writes.addAll(disk.kept());
                disk.kept().forEach(disk::write);
            }
        }
        return writes;
    }
}
