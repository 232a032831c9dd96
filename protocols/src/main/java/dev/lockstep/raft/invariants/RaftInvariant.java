package dev.lockstep.raft.invariants;

import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;
import java.util.List;

/**
 * A safety property of Raft.
 *
 * <p>Raft promises nothing once a server has lost its disk and comes back under its old name: it may vote a second time
 * in a term, and an entry may lose the majority that held it. Such a server would have to join as a new member. After a
 * disk is wiped, the properties of single servers and those that detect lost or diverging committed entries are still checked.
 * The others stop, and {@link RaftInvariants} reports that.
 */
abstract class RaftInvariant implements Invariant {

    private final String name;
    private final Cluster cluster;
    private final List<Class<? extends RaftEvent>> events;
    private boolean voided;
    private boolean rests;
    private long nowNanos;

    @SafeVarargs
    RaftInvariant(String name, Cluster cluster, Class<? extends RaftEvent>... events) {
        this.name = name;
        this.cluster = cluster;
        this.events = List.of(events);
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final void observe(long timeNanos, int node, ProtocolEvent event) {
        nowNanos = timeNanos;
        if (event instanceof RaftEvent raftEvent) {
            restsAfter(timeNanos, node, raftEvent);
        } else if (NodeLifecycle.losesSyncedData(event) && cluster.isReplica(node)) {
            voided = voided || !survivesLossOfDisk(node);
        }
    }

    @Override
    public final void finish(long endNanos) {
        if (!voided) {
            end(endNanos);
        }
    }

    /** Checks the property after an event; returns whether it {@linkplain #rest rests} from now on. */
    final boolean restsAfter(long timeNanos, int node, RaftEvent event) {
        nowNanos = timeNanos;
        rests = voided;
        if (!voided) {
            check(node, event);
        }
        return rests;
    }

    /**
     * Says during a check that it changes nothing here what this server appends, stores, commits and applies, until another of
     * the {@link #events} comes from it.
     */
    final void rest() {
        rests = true;
    }

    /** The kinds of events that this property is checked after. */
    final List<Class<? extends RaftEvent>> events() {
        return events;
    }

    /** The time of the event that is checked. */
    final long nowNanos() {
        return nowNanos;
    }

    final Cluster cluster() {
        return cluster;
    }

    /** Checks the property after an event. */
    abstract void check(int node, RaftEvent event);

    /** Checks what speaks of the end of the run. */
    void end(long endNanos) {}

    /** A server lost its disk. Returns whether the property is still checked. */
    boolean survivesLossOfDisk(int node) {
        return false;
    }
}
