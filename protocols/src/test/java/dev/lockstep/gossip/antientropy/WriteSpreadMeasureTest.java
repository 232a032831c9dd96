package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.SpreadTimes;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteSpreadMeasureTest {

    private static final int REPLICAS = 3;

    private final Cluster cluster = new Cluster(REPLICAS, 1);
    private final KeyNumbers keys = new KeyNumbers();
    private final DeletionMeasure deletions = new DeletionMeasure(cluster, keys);
    private final WriteSpreadMeasure measure = new WriteSpreadMeasure(cluster, keys, deletions.values());
    private final List<Pending> pending = new ArrayList<>();
    private final SpreadTimes ended = new SpreadTimes();

    private record Pending(int key, int nanos, BitSet missing) {}

    @BeforeEach
    void startReplicas() {
        for (int node = 0; node < REPLICAS; node++) {
            observe(0, node, new NodeLifecycle.Started(false));
        }
    }

    @Test
    void aDeletionHasReachedAReplicaThatLaterResurrectsTheKey() {
        observe(10, 2, stored(0, 10, true, true));
        observe(20, 2, stored(0, 5, false, false));
        observe(25, 2, stored(0, 6, false, true));
        observe(30, 0, stored(0, 10, false, true));
        observe(40, 1, stored(0, 10, false, true));
        assertThat(measure.work(100).finishedNanos()).isEqualTo(40);
    }

    @Test
    void aWriteWithAnOlderVersionEndsNoLaterThanTheNewerOne() {
        observe(10, 0, stored(0, 10, true, false));
        restart(15, 2);
        observe(20, 1, stored(0, 5, true, false));
        observe(30, 1, stored(0, 10, false, false));
        assertThat(measure.work(100).finishedNanos()).isEqualTo(30);
    }

    /** With one key and rare exchanges, enough writes are pending for versions to be cached. */
    @ParameterizedTest
    @CsvSource({"1, 93", "1, 30", "8, 30"})
    void agreesWithASetOfMissingReplicasForEachWrite(int keyCount, int writePercent) {
        Random random = new Random(1);
        int[][] held = new int[REPLICAS][keyCount];
        for (int nanos = 1; nanos <= 1_000; nanos++) {
            boolean isWrite = random.nextInt(100) < writePercent;
            int node = random.nextInt(isWrite ? REPLICAS - 1 : REPLICAS);
            int key = random.nextInt(keyCount);
            int version = isWrite ? nanos : held[random.nextInt(REPLICAS)][key];
            if (random.nextInt(100) == 0) {
                held[node] = new int[keyCount];
                restart(nanos, node);
                release(nanos, node, false, write -> true);
            } else if (version > held[node][key]) {
                held[node][key] = version;
                observe(nanos, node, stored(key, version, isWrite, version % 5 == 0));
                if (isWrite) {
                    BitSet missing = new BitSet();
                    missing.set(0, REPLICAS);
                    pending.add(new Pending(key, nanos, missing));
                }
                release(nanos, node, true, write -> write.key == key && write.nanos <= version);
            }
            if (nanos % 20 == 0) {
                assertAgreement(nanos);
            }
        }
    }

    private void release(int nanos, int node, boolean isStored, Predicate<Pending> isCovered) {
        for (Pending write : pending.stream().filter(isCovered).toList()) {
            write.missing.clear(node);
            if (write.missing.isEmpty()) {
                ended.add(nanos - write.nanos, isStored, 1);
                pending.remove(write);
            }
        }
    }

    private void assertAgreement(int nanos) {
        SpreadTimes expected = ended.copy();
        pending.forEach(write -> expected.add(nanos - write.nanos, false, 1));
        Map<String, Double> values = new TreeMap<>();
        measure.report(nanos, (name, value) -> values.put(name, value.doubleValue()));
        assertThat(values)
                .containsEntry(
                        "writeSpreadMedianSeconds",
                        expected.quantileSeconds(0.5).doubleValue())
                .containsEntry(
                        "writeSpreadP99Seconds", expected.quantileSeconds(0.99).doubleValue())
                .containsEntry("writeSpreadMaxSeconds", expected.maxSeconds().doubleValue());
    }

    private void restart(long nanos, int node) {
        observe(nanos, node, new NodeLifecycle.Crashed(DiskFate.WIPE));
        observe(nanos, node, new NodeLifecycle.Started(true));
    }

    private static ProtocolEvent stored(int key, long version, boolean isWrite, boolean isCertificate) {
        return new AntiEntropyEvent.Stored("k" + key, new Version(version, 0), isWrite, isCertificate);
    }

    private void observe(long nanos, int node, ProtocolEvent event) {
        deletions.observe(nanos, node, event);
        measure.observe(nanos, node, event);
    }
}
