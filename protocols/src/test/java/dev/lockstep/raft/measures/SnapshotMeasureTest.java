package dev.lockstep.raft.measures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.WitnessAdvanced;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SnapshotMeasureTest {

    @Test
    void aSnapshotAfterAWitnessHasCaughtUpIsNotDueToItsRestart() {
        SnapshotMeasure measure = new SnapshotMeasure();
        RaftEvent installed = new RaftEvent.SnapshotInstalled(9, 1, Configuration.ofFirst(3), 0);
        measure.observe(0, 1, new NodeLifecycle.Started(true));
        measure.observe(0, 2, new NodeLifecycle.Started(true));
        measure.observe(1_000_000_000L, 2, new WitnessAdvanced(1));
        measure.observe(2_000_000_000L, 1, installed);
        measure.observe(8_000_000_000L, 2, installed);

        Map<String, Number> metrics = new TreeMap<>();
        measure.report(9_000_000_000L, metrics::put);

        assertThat(metrics).containsEntry("stateTransferSecondsP95", 2.0);
        assertThat(measure.interests()).contains(WitnessAdvanced.class);
    }
}
