package dev.lockstep.raft.measures;

import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.DurationSpread;
import dev.lockstep.protocol.Measure;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RoleChange;
import dev.lockstep.raft.RoleName;
import java.util.Map;
import java.util.TreeMap;

/**
 * Times elections, from the first vote or pre-vote until a leader is elected.
 *
 * <p>An isolated server may campaign for any length of time while the leader works. So while there is a running leader, a
 * campaign starts an election only when it gets another server's vote, and a commit of that leader cancels the election.
 */
final class ElectionTimes {

    private static final long NEVER = Long.MAX_VALUE;

    /** A server's latest attempt to win a term, including its pre-vote. */
    private record Round(long term, long beganNanos) {}

    private final Map<Integer, Round> rounds = new TreeMap<>();
    private final DurationSpread durations = new DurationSpread();
    private int leader = NOBODY;
    private long leaderTerm;
    private boolean isLeaderPaused;
    private long beganNanos = NEVER;
    private long lastWonBeganNanos = -1;

    void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof RaftEvent.PreVoteGranted vote && vote.candidate() == node) {
            beginRound(timeNanos, node, vote.electionTerm());
        } else if (event instanceof RaftEvent.VoteGranted vote) {
            voted(timeNanos, node, vote);
        } else if (event instanceof RaftEvent.LeaderElected elected) {
            elected(timeNanos, node, elected.term());
        } else if (event instanceof RaftEvent.RoleChanged changed) {
            roleChanged(node, changed);
        } else if (event instanceof NodeLifecycle.Crashed) {
            rounds.remove(node);
            leadershipEnded(node, !isLeaderPaused);
        } else if (node == leader
                && (event instanceof NodeLifecycle.Paused || event instanceof NodeLifecycle.Resumed)) {
            isLeaderPaused = event instanceof NodeLifecycle.Paused;
            beganNanos = NEVER;
        }
    }

    /** Records that a server committed entries as the leader. */
    void committed(int node) {
        if (node == leader) {
            beganNanos = NEVER;
        }
    }

    private void beginRound(long timeNanos, int node, long term) {
        rounds.put(node, new Round(term, timeNanos));
        if (leader == NOBODY || isLeaderPaused) {
            beganNanos = Math.min(beganNanos, timeNanos);
        }
    }

    private void voted(long timeNanos, int node, RaftEvent.VoteGranted vote) {
        Round round = rounds.get(vote.candidate());
        if (round == null || round.term != vote.term()) {
            if (vote.candidate() == node) {
                beginRound(timeNanos, node, vote.term());
            }
        } else if (vote.candidate() != node && vote.term() > leaderTerm) {
            beganNanos = Math.min(beganNanos, round.beganNanos);
        }
    }

    private void elected(long timeNanos, int node, long term) {
        Round round = rounds.remove(node);
        long roundBeganNanos = round == null ? timeNanos : round.beganNanos;
        if (leader != NOBODY && term < leaderTerm) {
            durations.add(timeNanos - roundBeganNanos); // delayed votes for a term that has been superseded
            return;
        }
        lastWonBeganNanos = Math.min(beganNanos, roundBeganNanos);
        durations.add(timeNanos - lastWonBeganNanos);
        lead(node, term);
    }

    private void roleChanged(int node, RaftEvent.RoleChanged changed) {
        if (changed.reason() == RoleChange.LEADING_BEFORE) {
            lead(node, changed.term());
        } else if (changed.to() == RoleName.FOLLOWER) {
            rounds.remove(node);
            leadershipEnded(node, changed.reason() != RoleChange.QUORUM_LOST);
        }
    }

    private void lead(int node, long term) {
        leader = node;
        leaderTerm = term;
        isLeaderPaused = false;
        beganNanos = NEVER;
    }

    private void leadershipEnded(int node, boolean wasWorking) {
        if (node == leader) {
            leader = NOBODY;
            beganNanos = wasWorking ? NEVER : beganNanos;
        }
    }

    /** Returns when the latest election with a winner began, or -1. */
    long lastWonBeganNanos() {
        return lastWonBeganNanos;
    }

    boolean isInProgress() {
        return beganNanos != NEVER || (leader == NOBODY && !rounds.isEmpty());
    }

    void report(Measure.Report report) {
        durations.report("electionSeconds", report);
    }
}
