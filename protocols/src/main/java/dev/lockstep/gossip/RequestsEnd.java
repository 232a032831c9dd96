package dev.lockstep.gossip;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks that every client operation ends within a bound of its invocation, the healing, or the last crash or start, whichever is latest. Clients may keep choosing a replica that is down, so nothing is required while one is. */
@Internal
public final class RequestsEnd implements Invariant {
    /** The retry round in progress, a limited one and a full one, doubled to allow for clock drift. */
    private static final int ROUNDS = 6;

    private final Cluster cluster;
    private final BitSet down = new BitSet();

    /** The operations in flight, in the order of their deadlines. */
    private final Map<Long, Invocation> pending = new LinkedHashMap<>();

    private final long boundNanos;
    private long lastDisturbanceNanos;
    private long operations;

    private record Invocation(long operationId, int client, long timeNanos) {}

    private RequestsEnd(Cluster cluster, Synchrony synchrony, Duration bound) {
        this.cluster = cluster;
        boundNanos = bound.toNanos();
        lastDisturbanceNanos = synchrony.since().toNanos();
    }

    /**
     * Returns the check for clients that retry or abandon an operation after the given timeout.
     *
     * @param convergence the protocol's convergence bound, which allows for the backlog that faults leave
     */
    public static Invariant of(Cluster cluster, Synchrony synchrony, Duration timeout, Duration convergence) {
        Duration retries = timeout.plus(synchrony.hop().multipliedBy(2)).multipliedBy(ROUNDS);
        return new RequestsEnd(cluster, synchrony, retries.compareTo(convergence) > 0 ? retries : convergence);
    }

    @Override
    public String name() {
        return "requests-end";
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class, NodeLifecycle.class);
    }

    @Override
    public Examined examined() {
        return isReplicaDown() && !pending.isEmpty()
                ? Examined.nothing("a replica is down")
                : Examined.of(operations, "operations").awaiting(!pending.isEmpty(), "operations in flight");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        checkDeadline(timeNanos);
        if (event instanceof ClientEvent.Invoked invoked && !down.get(node)) {
            pending.put(invoked.operationId(), new Invocation(invoked.operationId(), node, timeNanos));
        } else if (event instanceof ClientEvent ended) {
            operations += pending.remove(ended.operationId()) == null ? 0 : 1;
        } else if (event instanceof NodeLifecycle.Crashed) {
            down.set(node);
            pending.values().removeIf(invocation -> invocation.client == node);
            lastDisturbanceNanos = Math.max(lastDisturbanceNanos, timeNanos);
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
            lastDisturbanceNanos = Math.max(lastDisturbanceNanos, timeNanos);
        }
    }

    /** Overridden to declare that a run may end early: {@link #examined} reports the operations in flight. */
    @Override
    public List<Undecided> undecided() {
        return List.of();
    }

    @Override
    public void finish(long endNanos) {
        checkDeadline(endNanos);
    }

    private void checkDeadline(long nowNanos) {
        if (pending.isEmpty() || isReplicaDown()) {
            return;
        }
        Invocation oldest = pending.values().iterator().next();
        long sinceNanos = Math.max(oldest.timeNanos, lastDisturbanceNanos);
        if (nowNanos - sinceNanos > boundNanos) {
            throw violation("operation " + oldest.operationId + " has not ended within " + boundNanos / NANOS_PER_SECOND
                            + " s after " + sinceNanos / NANOS_PER_SECOND + " s, although all replicas are up")
                    .rule("not-converged")
                    .nodes(oldest.client);
        }
    }

    private boolean isReplicaDown() {
        return !down.isEmpty() && cluster.isReplica(down.nextSetBit(0));
    }
}
