package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.antientropy.AntiEntropyEvent.Stored;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DeletionMeasureTest {

    private final DeletionMeasure measure = new DeletionMeasure(new Cluster(3, 1), new KeyNumbers());

    @Test
    void aValueFromBeforeTheFirstDeletionCountsUntilItsLastReplicaDropsIt() {
        for (int node = 0; node < 3; node++) {
            measure.observe(0, node, new Stored("k", new Version(5, 0), node == 0, false));
        }
        measure.observe(0, 0, new Stored("k", new Version(6, 0), true, true));
        assertKeysBack(1);
        measure.observe(0, 1, new Stored("k", new Version(6, 0), false, true));
        assertKeysBack(1);
        measure.observe(0, 2, new NodeLifecycle.Crashed(DiskFate.WIPE));
        assertKeysBack(0);
    }

    @Test
    void anOlderValueThatReturnsCountsButANewerWriteDoesNot() {
        measure.observe(0, 0, new Stored("k", new Version(6, 0), true, true));
        measure.observe(0, 1, new Stored("k", new Version(7, 1), true, false));
        assertKeysBack(0);
        measure.observe(0, 0, new Stored("k", new Version(5, 2), false, false));
        assertKeysBack(1);
    }

    private void assertKeysBack(long expected) {
        Map<String, Number> report = new TreeMap<>();
        measure.report(0, report::put);
        assertThat(report).containsEntry("deletedKeysThatAreBack", expected);
    }
}
