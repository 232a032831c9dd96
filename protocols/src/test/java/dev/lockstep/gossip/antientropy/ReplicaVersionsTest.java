package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Cluster;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReplicaVersionsTest {

    @Test
    void agreesWithAMapWhileReplicasShareAndDropVersions() {
        Random random = new Random(1);
        ReplicaVersions versions = new ReplicaVersions(new Cluster(5, 1), new KeyNumbers());
        Map<String, Version> expected = new TreeMap<>();
        for (int step = 0; step < 5_000; step++) {
            int replica = random.nextInt(5);
            String key = "k" + random.nextInt(20);
            if (random.nextInt(100) == 0) {
                versions.clear(replica);
                expected.keySet().removeIf(name -> name.startsWith(replica + "k"));
            }
            Version version = random.nextInt(5) == 0 ? null : new Version(random.nextInt(4), 0);
            Version before = version == null ? expected.remove(replica + key) : expected.put(replica + key, version);
            assertThat(versions.put(replica, key, version)).isEqualTo(before);
            assertThat(versions.get(replica, key)).isEqualTo(version);
        }
    }
}
