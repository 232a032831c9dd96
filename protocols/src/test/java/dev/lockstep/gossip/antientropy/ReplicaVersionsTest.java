package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Cluster;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaVersionsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 9, 10, 30})
    void agreesWithAMapWhileReplicasShareAndDropVersions(int replicas) {
        Random random = new Random(1);
        KeyNumbers keys = new KeyNumbers();
        ReplicaVersions versions = ReplicaVersions.of(new Cluster(replicas, 1), keys);
        Map<String, Version> expected = new TreeMap<>();
        for (int step = 0; step < 5_000; step++) {
            int replica = random.nextInt(replicas);
            String key = "k" + random.nextInt(20);
            if (random.nextInt(100) == 0) {
                versions.clear(replicas);
                versions.clear(replica);
                expected.keySet().removeIf(name -> name.startsWith(replica + "k"));
            }
            Version version = random.nextInt(5) == 0 ? null : new Version(random.nextInt(4), 0);
            Version before = version == null ? expected.remove(replica + key) : expected.put(replica + key, version);
            assertThat(versions.put(replica, key, version)).isEqualTo(before);
            assertThat(versions.get(replica, key)).isEqualTo(version);

            String other = "k" + random.nextInt(25);
            List<Version> held = IntStream.range(0, replicas)
                    .mapToObj(node -> expected.get(node + other))
                    .filter(Objects::nonNull)
                    .toList();
            Version than = new Version(random.nextInt(4), 0);
            assertThat(versions.get(replica, other)).isEqualTo(expected.get(replica + other));
            assertThat(versions.holders(keys.find(other), than::equals)).isEqualTo(Collections.frequency(held, than));
            assertThat(versions.newest(keys.find(other))).isEqualTo(held.isEmpty() ? null : Collections.max(held));
            assertThat(versions.hasOlder(other, than))
                    .isEqualTo(held.stream().anyMatch(one -> one.compareTo(than) < 0));
        }
    }
}
