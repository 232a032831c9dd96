package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.antientropy.AntiEntropyMessage.KeyVersion;
import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Keys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DifferenceTest {

    @Test
    void theOrderOfThePeersKeysDoesNotMatter() {
        Random random = new Random(1);
        ReplicaMap mine = randomMap(random);
        int[] leaves = IntStream.range(0, HashTree.FAN_OUT).toArray();
        List<KeyVersion> keys =
                randomMap(random).entries(leaves).stream().map(KeyVersion::of).toList();
        List<KeyVersion> shuffled = new ArrayList<>(keys);
        Collections.shuffle(shuffled, random);

        Difference merged = new Difference(mine, new Keys(0, leaves, keys));
        Difference joined = new Difference(mine, new Keys(0, leaves, shuffled));

        assertThat(merged.newerEntries()).isNotEmpty().isEqualTo(joined.newerEntries());
        assertThat(merged.wantedKeys()).isNotEmpty().isSorted().isEqualTo(joined.wantedKeys());
    }

    private static ReplicaMap randomMap(Random random) {
        ReplicaMap map = new ReplicaMap(1, Certificates.FOR_EVER, 0, 2);
        for (int i = 0; i < 200; i++) {
            map.store(new Entry("k" + random.nextInt(200), new Version(random.nextInt(3), 0), null), 0);
        }
        return map;
    }
}
