package dev.lockstep.gossip.antientropy;

import dev.lockstep.gossip.RecentResults;
import dev.lockstep.gossip.antientropy.AntiEntropyOptions.Seeding;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * The map with which the replicas start. A large simulated cluster builds it once and copies it, so its replicas share the
 * entries as they share those of messages. Ten thousand keys on a thousand replicas would otherwise be ten million entries.
 */
final class SeededMap {

    /** The version of the newer seeded entries. All other seeded entries have timestamp 0. */
    static final Version NEWER = new Version(1, 0);

    private static final Version OLDER = new Version(0, 0);

    /** A shared map stays in memory after the run, which is not worthwhile for fewer replicas. */
    private static final int MIN_SHARING_REPLICAS = 32;

    private static final RecentResults<Key, SeededMap> SHARED = new RecentResults<>(4, SeededMap::new);

    private final ReplicaMap map;
    private final List<Entry> entries;

    private record Key(Seeding seeding, int treeDepth) {}

    private SeededMap(Key key) {
        map = new ReplicaMap(key.treeDepth, AntiEntropyOptions.DEFAULTS.certificates(), 0, 1);
        entries = store(map, key.seeding, 0);
    }

    /** Fills the empty map of a replica, and returns the seeded entries. */
    static List<Entry> seed(ReplicaMap empty, Seeding seeding, Cluster cluster, NodeContext context) {
        int newer = context.id() == 0 ? seeding.newer() : 0;
        // a replica whose heap is measured owns the bytes of its values
        if (newer > 0
                || seeding.keys() == 0
                || cluster.replicas() < MIN_SHARING_REPLICAS
                || context.hostServices().isMetered()) {
            return store(empty, seeding, newer);
        }
        SeededMap shared = SHARED.get(new Key(seeding, empty.tree().depth()));
        empty.copyValuesOf(shared.map);
        return shared.entries;
    }

    private static List<Entry> store(ReplicaMap map, Seeding seeding, int newer) {
        List<Entry> seeds = new ArrayList<>(seeding.keys());
        for (int i = 0; i < seeding.keys(); i++) {
            Value value = new Value((i < newer ? "new" : "old") + i, seeding.valueBytes());
            seeds.add(new Entry(key(i), i < newer ? NEWER : OLDER, value));
        }
        seeds.forEach(seed -> map.store(seed, 0));
        return seeds;
    }

    static String key(int index) {
        return "seed" + index;
    }
}
