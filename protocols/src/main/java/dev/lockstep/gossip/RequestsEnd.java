package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** Holds when every client operation has ended. Clients may keep choosing a replica that is down, so nothing is required while one is. */
@Internal
public final class RequestsEnd implements Agreement {
    /** The retry round in progress, a limited one and a full one, doubled to allow for clock drift. */
    private static final int ROUNDS = 6;

    private final Cluster cluster;
    private final BitSet down = new BitSet();

    /** The client of each operation in flight. */
    private final Map<Long, Integer> pending = new LinkedHashMap<>();

    private long operations;

    private RequestsEnd(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the check for clients that retry or abandon an operation after the given timeout.
     *
     * @param convergence the protocol's convergence bound, which allows for the backlog that faults leave
     */
    public static Invariant of(Cluster cluster, Synchrony synchrony, Duration timeout, Duration convergence) {
        Duration retries = timeout.plus(synchrony.hop().multipliedBy(2)).multipliedBy(ROUNDS);
        return new ConvergesWithin(
                "requests-end",
                new RequestsEnd(cluster),
                synchrony,
                retries.compareTo(convergence) > 0 ? retries : convergence);
    }

    @Override
    public Examined examined() {
        return isReplicaDown() && !pending.isEmpty()
                ? Examined.nothing("a replica is down")
                : Examined.of(operations, "operations");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked && !down.get(node)) {
            operations++;
            pending.put(invoked.operationId(), node);
            return true;
        } else if (event instanceof ClientEvent ended) {
            pending.remove(ended.operationId());
        } else if (event instanceof NodeLifecycle.Crashed) {
            down.set(node);
            pending.values().removeIf(client -> client == node);
            return true;
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
            return true;
        }
        return false;
    }

    @Override
    public boolean holds() {
        return pending.isEmpty() || isReplicaDown();
    }

    @Override
    public String problem() {
        return "operation " + pending.keySet().iterator().next() + " has not ended, although all replicas are up";
    }

    private boolean isReplicaDown() {
        return !down.isEmpty() && cluster.isReplica(down.nextSetBit(0));
    }
}
