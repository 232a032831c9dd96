package dev.lockstep.raft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;
import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.SnapshotOptions;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Checks that in an undisturbed cluster every member learns the commit index (§5.3): a lagging follower makes progress,
 * through entries or a snapshot. Clients do not notice a stuck follower while a majority serves them, but the next
 * crash would expose it.
 */
public final class MembersCatchUp implements Invariant {

    private final StabilityTracker tracker;
    private final SnapshotOptions snapshots;
    private final int chunkBytes;
    private final long hopNanos;
    private final long preloadedBytes;
    private final long[] commitIndexes;
    /** When the commit index of each server last changed. */
    private final long[] lastAdvanceNanos;
    /** Samples of the highest commit index whose deadline has not yet passed. */
    private final ArrayDeque<CommitSample> samples = new ArrayDeque<>();

    private CommitSample due = new CommitSample(0, 0);
    private long highest;
    /**
     * When a follower last appended entries of an earlier term, which a new leader must replicate before it can advance
     * the commit index (§5.4.2).
     */
    private long inheritedAppendNanos;

    private long largestSnapshotBytes;
    private long endNanos;
    private long compared;

    /** Creates the check for a run that starts with a snapshot of this size. */
    @Internal
    public MembersCatchUp(
            RaftOptions options, int servers, Configuration initial, Synchrony synchrony, long preloadedBytes) {
        this.preloadedBytes = preloadedBytes;
        tracker = new StabilityTracker(options, servers, initial, synchrony);
        snapshots = options.snapshots();
        chunkBytes = snapshots.pacedChunkBytes(options.heartbeatInterval());
        hopNanos = synchrony.hop().toNanos();
        commitIndexes = new long[servers];
        lastAdvanceNanos = new long[servers];
    }

    @Override
    public String name() {
        return "members-catch-up";
    }

    @Override
    public Examined examined() {
        return compared > 0
                ? Examined.of(compared, "commit indexes")
                : Examined.nothing("the run ended before members had to know of a committed entry");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        tracker.update(timeNanos, node, event);
        if (event instanceof RaftEvent.CommitAdvanced advanced) {
            recordCommitIndex(timeNanos, node, advanced.commitIndex());
            sample(timeNanos);
        } else if (event instanceof RaftEvent.EntriesAppended appended && isInherited(appended)) {
            inheritedAppendNanos = timeNanos;
        } else if (event instanceof RaftEvent.Recovered recovered) {
            recordCommitIndex(timeNanos, node, recovered.snapshotIndex());
        } else if (event instanceof RaftEvent.SnapshotTaken taken) {
            largestSnapshotBytes = Math.max(largestSnapshotBytes, taken.sizeBytes());
        }
    }

    @Override
    public void finish(long endNanos) {
        this.endNanos = endNanos;
        check(endNanos);
    }

    @Override
    public List<Undecided> undecided() {
        return tracker.isDue(endNanos) ? List.of() : List.of(tracker.undecided(name(), endNanos));
    }

    private boolean isInherited(RaftEvent.EntriesAppended appended) {
        return tracker.leader() != NOBODY
                && commitIndexes[tracker.leader()] < highest
                && appended.entries().get(0).term() < tracker.leaderTerm();
    }

    private void recordCommitIndex(long timeNanos, int node, long commitIndex) {
        commitIndexes[node] = commitIndex;
        lastAdvanceNanos[node] = timeNanos;
        highest = Math.max(highest, commitIndex);
    }

    /** Samples the highest commit index and runs the check, at most eight times per bound. */
    private void sample(long timeNanos) {
        CommitSample last = samples.peekLast();
        if (last == null || timeNanos - last.nanos > tracker.boundNanos() / 8) {
            samples.add(new CommitSample(timeNanos, highest));
            check(timeNanos);
        }
    }

    private void check(long timeNanos) {
        long timeoutNanos = tracker.boundNanos()
                + 2 * hopNanos * (1 + largestSnapshotBytes / chunkBytes)
                + snapshots.throttleNanos(Math.max(preloadedBytes, largestSnapshotBytes));
        while (!samples.isEmpty() && timeNanos - samples.element().nanos > timeoutNanos) {
            due = samples.remove();
        }
        Configuration members = tracker.members();
        if (members == null
                || !tracker.isDue(timeNanos)
                || timeNanos - Math.max(inheritedAppendNanos, tracker.undisturbedSinceNanos()) <= timeoutNanos) {
            return;
        }
        for (int server = 0; server < commitIndexes.length; server++) {
            compared += members.isMember(server) && due.index > 0 ? 1 : 0;
            if (members.isMember(server)
                    && commitIndexes[server] < due.index
                    && timeNanos - lastAdvanceNanos[server] > timeoutNanos) {
                throw violation("the commit index of server " + server + " has stayed at " + commitIndexes[server]
                                + " for " + timeoutNanos / NANOS_PER_SECOND + " s, although entry " + due.index
                                + " was committed at " + due.nanos / NANOS_PER_SECOND
                                + " s and the last disturbance was at "
                                + tracker.undisturbedSinceNanos() / NANOS_PER_SECOND + " s")
                        .rule("commit-index-lags")
                        .nodes(server)
                        .index(commitIndexes[server], due.index);
            }
        }
    }

    /** The highest commit index at a point in time. */
    private record CommitSample(long nanos, long index) {}
}
