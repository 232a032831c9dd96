package dev.lockstep.raft.measures;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;
import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.DurationSpread;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RoleChange;
import dev.lockstep.raft.RoleName;
import java.util.List;

/**
 * Measures elections, leader changes and the time without a leader.
 *
 * <p>A leader counts as available from its first commit in its own term until it crashes or steps down. An isolated
 * leader may do neither. The gap before its successor is then counted from the start of the election, or from the old
 * leader's last commit if that is later. This is the servers' view: the clients of an isolated leader wait longer.
 */
public final class LeadershipMeasure implements Measure {

    /**
     * The name of the metric that counts elections won by a server other than the previous leader, including an initial
     * leader.
     */
    public static final String LEADER_CHANGES = "leaderChanges";

    private long preVotesStarted;
    private long electionsStarted;
    private long elections;
    private long quorumsLost;
    private long transfersStarted;
    private long transfersGivenUp;
    private long leaderChanges;
    private int lastLeader = NOBODY;
    private long highestTerm;

    // The leader that is able to commit, or NOBODY.
    private int committer = NOBODY;
    private long committerTerm;
    private long firstCommitNanos = -1;
    private long lastCommitNanos;
    private long gapStartNanos;
    private long leaderlessNanos;
    private long longestGapNanos;
    private final DurationSpread gaps = new DurationSpread();
    private final ElectionTimes electionTimes = new ElectionTimes();
    private final FailureDetection detection = new FailureDetection();

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                RaftEvent.CommitAdvanced.class,
                RaftEvent.TermAdvanced.class,
                RaftEvent.Recovered.class,
                RaftEvent.RoleChanged.class,
                RaftEvent.TransferStarted.class,
                RaftEvent.TransferGivenUp.class,
                RaftEvent.PreVoteGranted.class,
                RaftEvent.VoteGranted.class,
                RaftEvent.LeaderElected.class,
                NodeLifecycle.Crashed.class,
                NodeLifecycle.Paused.class,
                NodeLifecycle.Resumed.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof RaftEvent.CommitAdvanced advanced) {
            if (advanced.leader()) {
                committed(timeNanos, node, advanced.term());
                electionTimes.committed(node);
            }
            return;
        }
        electionTimes.observe(timeNanos, node, event);
        if (event instanceof RaftEvent.TermAdvanced advanced) {
            highestTerm = Math.max(highestTerm, advanced.term());
        } else if (event instanceof RaftEvent.Recovered recovered) {
            highestTerm = Math.max(highestTerm, recovered.term());
        } else if (event instanceof RaftEvent.RoleChanged changed) {
            detection.observe(timeNanos, node, event);
            if (changed.reason() == RoleChange.LEADING_BEFORE) {
                lastLeader = node;
            }
            if (changed.from() == RoleName.LEADER) {
                leadershipEnded(timeNanos, node);
                quorumsLost += changed.reason() == RoleChange.QUORUM_LOST ? 1 : 0;
            }
        } else if (event instanceof RaftEvent.TransferStarted) {
            transfersStarted++;
        } else if (event instanceof RaftEvent.TransferGivenUp) {
            transfersGivenUp++;
        } else if (event instanceof RaftEvent.PreVoteGranted vote) {
            preVotesStarted += vote.candidate() == node ? 1 : 0;
        } else if (event instanceof RaftEvent.VoteGranted vote) {
            electionsStarted += vote.candidate() == node ? 1 : 0;
        } else if (event instanceof RaftEvent.LeaderElected) {
            elections++;
            leaderChanges += lastLeader != NOBODY && lastLeader != node ? 1 : 0;
            lastLeader = node;
        } else {
            detection.observe(timeNanos, node, event);
            if (event instanceof NodeLifecycle.Crashed) {
                leadershipEnded(timeNanos, node);
            }
        }
    }

    private void committed(long timeNanos, int node, long term) {
        if (term < committerTerm) {
            return;
        }
        if (firstCommitNanos < 0) {
            firstCommitNanos = timeNanos;
        } else if (committer == NOBODY) {
            addGap(timeNanos - gapStartNanos);
        } else if (term > committerTerm) {
            addGap(timeNanos - Math.max(lastCommitNanos, electionTimes.lastWonBeganNanos()));
        }
        committer = node;
        committerTerm = term;
        lastCommitNanos = timeNanos;
    }

    private void leadershipEnded(long timeNanos, int node) {
        if (node == committer) {
            committer = NOBODY;
            gapStartNanos = timeNanos;
        }
    }

    private void addGap(long nanos) {
        leaderlessNanos += nanos;
        longestGapNanos = Math.max(longestGapNanos, nanos);
        gaps.add(nanos);
    }

    @Override
    public void report(long endNanos, Report report) {
        if (firstCommitNanos >= 0 && committer == NOBODY) {
            addGap(endNanos - gapStartNanos);
            gaps.markOpen(endNanos - gapStartNanos);
        }
        boolean isOpen = committer == NOBODY || electionTimes.isInProgress();
        report.put("elections", elections);
        report.put("preVotesStarted", preVotesStarted);
        report.put("electionsStarted", electionsStarted);
        report.put("quorumsLost", quorumsLost);
        report.put("transfersStarted", transfersStarted);
        report.put("transfersGivenUp", transfersGivenUp);
        report.put(LEADER_CHANGES, leaderChanges);
        report.put("highestTerm", highestTerm);
        boolean hadLeader = firstCommitNanos >= 0;
        report.put("electionsUnfinished", committer == NOBODY && electionTimes.isInProgress() ? 1L : 0L);
        report.putIf(hadLeader, "firstCommitSeconds", firstCommitNanos / NANOS_PER_SECOND);
        report.putIf(hadLeader, "leaderlessSeconds", LowerBound.when(isOpen, leaderlessNanos / NANOS_PER_SECOND));
        report.putIf(
                hadLeader, "longestLeaderlessSeconds", LowerBound.when(isOpen, longestGapNanos / NANOS_PER_SECOND));
        gaps.report("leaderlessSeconds", report);
        electionTimes.report(report);
        detection.report(report);
    }
}
