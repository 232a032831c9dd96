package dev.lockstep.raft.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftProtocol;
import org.junit.jupiter.api.Test;

class SnapshotLoopsTest {
    private final Configuration members =
            new RaftProtocol().defaultOptions().membership().initial(new Cluster(3, 0));
    private final SnapshotLoops loops = new SnapshotLoops(5);

    private void install(long timeNanos, long index) {
        loops.follow(timeNanos, 0, new RaftEvent.SnapshotInstalled(index, 1, members, 0));
    }

    @Test
    void aLoopBeginsWithTheSecondSnapshotAndEndsWhenNoneFollows() {
        install(100, 10);
        assertThat(loops.contains(0)).isFalse();
        install(200, 16);
        assertThat(loops.contains(0)).isTrue();
        loops.follow(400, 1, new RaftEvent.LogStored(20));
        assertThat(loops.contains(0)).isFalse();
    }

    @Test
    void aSnapshotInsteadOfRetainedEntriesIsNoLoop() {
        install(100, 10);
        install(200, 15);
        assertThat(loops.contains(0)).isFalse();
    }

    @Test
    void replicationFromTheLogEndsALoop() {
        install(100, 10);
        install(200, 16);
        loops.follow(201, 0, new RaftEvent.EntriesAppended(17, LogSlice.EMPTY));
        assertThat(loops.contains(0)).isFalse();
    }
}
