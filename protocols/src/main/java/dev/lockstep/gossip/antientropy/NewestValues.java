package dev.lockstep.gossip.antientropy;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@code newest-write-wins} check: eventually, every live replica has the newest value of each key that survives on
 * any of them, or all have deleted the key. Unlike {@code replicas-become-equal}, this does not rely on the replicas'
 * digests.
 */
final class NewestValues implements Agreement {
    private final ReplicaVersions values;
    private final BitSet up = new BitSet();

    private final Set<String> keys = new TreeSet<>();

    /** The keys on which replicas may differ. */
    private final NavigableSet<String> unsettled = new TreeSet<>();

    private final int replicas;

    NewestValues(Cluster cluster) {
        replicas = cluster.replicas();
        values = ReplicaVersions.of(cluster, new KeyNumbers());
    }

    @Override
    public Examined examined() {
        return replicas > 1 ? Examined.of(keys.size(), "written keys") : Examined.nothing("there is only one replica");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (event instanceof AntiEntropyEvent.Stored stored) {
            // seeded values are stored without events
            boolean isWritten = !stored.isCertificate() && stored.version().compareTo(SeededMap.NEWER) > 0;
            values.put(node, stored.key(), isWritten ? stored.version() : null);
            keys.add(stored.key());
            unsettled.add(stored.key());
        } else if ((event instanceof NodeLifecycle.Started || event instanceof NodeLifecycle.Crashed)
                && node < replicas) {
            up.set(node, event instanceof NodeLifecycle.Started);
            values.clear(node);
            unsettled.addAll(keys);
            return true;
        }
        return EqualReplicas.startsSpreading(event);
    }

    @Override
    public boolean holds() {
        while (!unsettled.isEmpty() && dissenters().isEmpty()) {
            unsettled.pollFirst();
        }
        return unsettled.isEmpty();
    }

    @Override
    public BitSet dissenters() {
        String key = unsettled.first();
        Version newest = newest(key);
        BitSet lagging = new BitSet();
        up.stream()
                .filter(node -> !Objects.equals(values.get(node, key), newest))
                .forEach(lagging::set);
        return lagging;
    }

    @Override
    public String problem() {
        return "replicas " + dissenters() + " lack " + newest(unsettled.first()) + " of key " + unsettled.first()
                + ", which another one holds";
    }

    private @Nullable Version newest(String key) {
        return up.stream()
                .mapToObj(node -> values.get(node, key))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }
}
