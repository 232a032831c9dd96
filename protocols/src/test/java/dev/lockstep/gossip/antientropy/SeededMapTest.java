package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.antientropy.AntiEntropyOptions.Seeding;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Value;
import dev.lockstep.testing.RecordingContext;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeededMapTest {

    private static final int FEW = 3;
    private static final int MANY = 1_000;

    private static ReplicaMap seeded(Seeding seeding, int treeDepth, int replica, int replicas) {
        ReplicaMap map = new ReplicaMap(treeDepth, AntiEntropyOptions.DEFAULTS.certificates(), replica, replicas);
        SeededMap.seed(map, seeding, new Cluster(replicas, 0), new RecordingContext(replica));
        return map;
    }

    private static void write(ReplicaMap map) {
        for (int i = 0; i < 200; i += 3) {
            map.store(new Entry(SeededMap.key(i), map.nextVersion(0, 1), Value.of("written")), 0);
        }
    }

    private static void assertEqual(ReplicaMap actual, ReplicaMap expected) {
        assertThat(actual.entries()).isEqualTo(expected.entries());
        assertThat(actual.size()).isEqualTo(expected.size());
        for (int level = 0; level <= expected.tree().depth(); level++) {
            assertThat(hashes(actual, level)).isEqualTo(hashes(expected, level));
        }
    }

    private static long[] hashes(ReplicaMap map, int level) {
        return IntStream.range(0, 1 << (4 * level))
                .mapToLong(index -> map.tree().hash(level, index))
                .toArray();
    }

    @Test
    void theReplicasOfALargeClusterShareTheirEntries() {
        Seeding seeding = new Seeding(10, 2, 100);

        assertThat(seeded(seeding, 3, 1, MANY).find("seed0"))
                .isNotNull()
                .isSameAs(seeded(seeding, 3, 2, MANY).find("seed0"));
        assertEqual(seeded(seeding, 3, 0, MANY), seeded(seeding, 3, 0, FEW));
    }

    /** The cases have sparse leaves, dense leaves, and leaves that the writes make dense. */
    @ParameterizedTest
    @CsvSource({"100, 3", "100, 1", "60, 2"})
    void aCopyBehavesLikeAMapThatWasBuiltAndItsWritesReachNoOther(int keys, int treeDepth) {
        Seeding seeding = new Seeding(keys, 5, 100);
        ReplicaMap copy = seeded(seeding, treeDepth, 1, MANY);
        ReplicaMap built = seeded(seeding, treeDepth, 1, FEW);

        write(copy);
        write(built);

        assertEqual(copy, built);
        assertEqual(seeded(seeding, treeDepth, 2, MANY), seeded(seeding, treeDepth, 2, FEW));
    }
}
