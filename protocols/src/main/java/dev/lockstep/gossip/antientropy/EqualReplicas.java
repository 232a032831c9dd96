package dev.lockstep.gossip.antientropy;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code replicas-become-equal} check: eventually, all live replicas have the same digest. Writes, crashes and
 * starts are disturbances.
 */
final class EqualReplicas implements Agreement {

    private final long[] digests;
    private final boolean[] isUp;
    /** The number of live replicas with each digest. */
    private final SortedMap<Long, Integer> counts = new TreeMap<>();

    private long divergences;

    EqualReplicas(Cluster cluster) {
        digests = new long[cluster.replicas()];
        isUp = new boolean[cluster.replicas()];
    }

    @Override
    public Examined examined() {
        return divergences > 0
                ? Examined.of(divergences, "divergences")
                : new Examined(0, "divergences", "the replicas never differed");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (event instanceof AntiEntropyEvent.DigestChanged changed) {
            boolean wereEqual = holds();
            forget(node);
            isUp[node] = true;
            digests[node] = changed.digest();
            counts.merge(changed.digest(), 1, Integer::sum);
            divergences += wereEqual && !holds() ? 1 : 0;
            return false;
        } else if (event instanceof NodeLifecycle.Crashed && node < digests.length) {
            forget(node);
            return true;
        }
        return startsSpreading(event);
    }

    /** Returns whether an event gives the replicas something new to reconcile. */
    static boolean startsSpreading(ProtocolEvent event) {
        return event instanceof AntiEntropyEvent.Stored stored
                ? stored.isWrite()
                : event instanceof NodeLifecycle.Started || isCertificateTransition(event);
    }

    /** Replicas expire a certificate independently of each other, and a reactivated certificate has to spread again. */
    private static boolean isCertificateTransition(ProtocolEvent event) {
        return event instanceof AntiEntropyEvent.CertificatesForgotten
                || event instanceof AntiEntropyEvent.CertificatesAsleep
                || event instanceof AntiEntropyEvent.CertificateAwakened;
    }

    @Override
    public boolean holds() {
        return counts.size() <= 1;
    }

    @Override
    public BitSet dissenters() {
        long commonest = counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(0L);
        BitSet differing = new BitSet();
        for (int node = 0; node < digests.length; node++) {
            differing.set(node, isUp[node] && digests[node] != commonest);
        }
        return differing;
    }

    @Override
    public String problem() {
        return "replicas have " + counts.size() + " different maps";
    }

    /** Returns the number of distinct maps among the live replicas. */
    int maps() {
        return counts.size();
    }

    private void forget(int node) {
        if (isUp[node]) {
            counts.computeIfPresent(digests[node], (digest, count) -> count == 1 ? null : count - 1);
            isUp[node] = false;
        }
    }
}
