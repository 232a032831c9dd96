package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;

/**
 * Checks that a server's current term increases monotonically, even across restarts (§5.1). A term must be durable
 * before any message carries it, and a message may have been sent by the server's next step.
 */
final class TermMonotonic extends RaftInvariant {

    private final long[] terms;
    private final long[] enteredNanos;
    private final long[] durableTerms;

    /** Whether a sole voter accepts requests while it syncs its new term, so that an append does not show the end of that sync. */
    private final boolean appendsDuringSync;

    TermMonotonic(Cluster cluster, boolean appendsDuringSync) {
        super(
                "term-monotonic",
                cluster,
                RaftEvent.TermAdvanced.class,
                RaftEvent.Promised.class,
                RaftEvent.RoleChanged.class,
                RaftEvent.EntriesAppended.class,
                RaftEvent.CommitAdvanced.class,
                RaftEvent.LogStored.class,
                RaftEvent.Recovered.class);
        this.appendsDuringSync = appendsDuringSync;
        terms = new long[cluster.replicas()];
        enteredNanos = new long[cluster.replicas()];
        durableTerms = new long[cluster.replicas()];
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.Recovered recovered) {
            if (recovered.term() < durableTerms[node]) {
                throw violation("server " + node + " had been in term " + durableTerms[node] + " and restarted in "
                                + recovered.term())
                        .rule("term-forgotten")
                        .nodes(node)
                        .term(durableTerms[node], recovered.term());
            }
            terms[node] = recovered.term();
            // After a process crash the term may exist only in the page cache. It counts once the server has synced it.
            enteredNanos[node] = nowNanos();
            return;
        }
        if (appendsDuringSync && event instanceof RaftEvent.EntriesAppended) {
            return;
        }
        if (nowNanos() > enteredNanos[node]) {
            durableTerms[node] = Math.max(durableTerms[node], terms[node]);
        }
        if (event instanceof RaftEvent.TermAdvanced advanced) {
            if (advanced.term() <= terms[node]) {
                throw violation("server " + node + " went from term " + terms[node] + " to " + advanced.term())
                        .rule("term-decreased")
                        .nodes(node)
                        .term(terms[node], advanced.term());
            }
            terms[node] = advanced.term();
            enteredNanos[node] = nowNanos();
        } else if (event instanceof RaftEvent.Promised promised) {
            durableTerms[node] = Math.max(durableTerms[node], promised.term());
        } else if (nowNanos() > enteredNanos[node]) {
            suspend();
        }
    }

    @Override
    boolean survivesDiskLoss(int node) {
        terms[node] = 0;
        durableTerms[node] = 0;
        return true;
    }
}
