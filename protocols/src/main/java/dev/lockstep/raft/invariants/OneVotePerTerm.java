package dev.lockstep.raft.invariants;

import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;
import java.util.Arrays;

/**
 * Checks that a server votes for at most one candidate per term, even across restarts (§5.2). Between restarts every
 * vote counts. A restart must recover each vote that may have been sent: one that the server reported as durable, or
 * that it cast before its last step.
 */
final class OneVotePerTerm extends RaftInvariant {

    /** The vote that each server must recover after a restart. */
    private final Vote[] durable;
    /** The latest vote of each server since it last started. */
    private final Vote[] cast;

    private final long[] castNanos;

    /** Whether a sole voter accepts requests while it syncs its new term, so that an append does not show the end of that sync. */
    private final boolean appendsDuringSync;

    OneVotePerTerm(Cluster cluster, boolean appendsDuringSync) {
        super(
                "one-vote-per-term",
                cluster,
                RaftEvent.Promised.class,
                RaftEvent.VoteGranted.class,
                RaftEvent.RoleChanged.class,
                RaftEvent.EntriesAppended.class,
                RaftEvent.CommitAdvanced.class,
                RaftEvent.LogStored.class,
                RaftEvent.Recovered.class);
        this.appendsDuringSync = appendsDuringSync;
        durable = new Vote[cluster.replicas()];
        cast = new Vote[cluster.replicas()];
        castNanos = new long[cluster.replicas()];
        Arrays.fill(durable, Vote.NONE);
        Arrays.fill(cast, Vote.NONE);
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.Recovered recovered) {
            Vote found = new Vote(recovered.term(), recovered.votedFor());
            if (found.contradicts(durable[node])) {
                throw violation("server " + node + " restarted in term " + found.term + " and lost its vote for "
                                + durable[node].candidate)
                        .rule("vote-forgotten")
                        .nodes(node, durable[node].candidate)
                        .term(found.term);
            }
            cast[node] = found;
            // After a process crash the vote may exist only in the page cache. It counts once the server has synced it.
            castNanos[node] = nowNanos();
            return;
        }
        if (appendsDuringSync && event instanceof RaftEvent.EntriesAppended) {
            return;
        }
        if (cast[node].term >= durable[node].term && nowNanos() > castNanos[node]) {
            durable[node] = cast[node];
        }
        if (event instanceof RaftEvent.VoteGranted vote) {
            recordVote(node, new Vote(vote.term(), vote.candidate()));
        } else if (event instanceof RaftEvent.Promised promised) {
            Vote stored = new Vote(promised.term(), promised.votedFor());
            requireSame(node, durable[node], stored);
            durable[node] = stored;
        } else if (nowNanos() > castNanos[node]) {
            suspend();
        }
    }

    private void recordVote(int node, Vote vote) {
        requireSame(node, cast[node], vote);
        cast[node] = vote;
        castNanos[node] = nowNanos();
    }

    private void requireSame(int node, Vote before, Vote now) {
        if (now.contradicts(before)) {
            throw violation("server " + node + " voted for " + before.candidate + " and for " + now.candidate
                            + " in term " + now.term)
                    .rule("voted-twice")
                    .nodes(node, before.candidate, now.candidate)
                    .term(now.term);
        }
    }

    @Override
    boolean survivesDiskLoss(int node) {
        durable[node] = Vote.NONE;
        cast[node] = Vote.NONE;
        return true;
    }

    /** A server's vote in one term. */
    private record Vote(long term, int candidate) {

        private static final Vote NONE = new Vote(0, NOBODY);

        boolean contradicts(Vote before) {
            return term == before.term && before.candidate != NOBODY && candidate != before.candidate;
        }
    }
}
