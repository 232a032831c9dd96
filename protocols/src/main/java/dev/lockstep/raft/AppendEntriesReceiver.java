package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkEqual;
import static dev.lockstep.node.NodeAssertions.checkNot;
import static dev.lockstep.raft.RaftMessage.NO_ROUND;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.Role.Follower;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.Appended;
import dev.lockstep.raft.ServerMessage.Rejected;

/** The follower's side of log replication (§5.3): AppendEntries RPC, receiver implementation (Figure 2). */
final class AppendEntriesReceiver {

    private final Server server;
    private final LogApplier applier;

    AppendEntriesReceiver(Server server, LogApplier applier) {
        this.server = server;
        this.applier = applier;
    }

    /** Handles entries or a heartbeat. The numbered comments refer to the steps in Figure 2. */
    void onAppendEntries(NodeContext context, int from, AppendEntries message) {
        context.sometimes(
                message.term() < server.term() && !message.entries().isEmpty(), "entries of a deposed leader arrive");
        if (message.term() < server.term()) { // 1.
            context.send(from, new Rejected(server.term(), NO_ROUND, 0, 0));
            return;
        }
        Follower follower = recognizeLeader(context, message.leader());
        server.persistTermAndVote(context);
        checkEqual(message.term(), server.term(), "entries are accepted only in the current term");
        long previous = message.prevLogIndex();
        if (!server.log.matches(previous, message.prevLogTerm())) { // 2.
            long hint =
                    Math.max(server.log.baseIndex(), server.log.lastIndexWithin(previous - 1, message.prevLogTerm()));
            context.send(from, new Rejected(server.term(), message.round(), hint, server.log.termAt(hint)));
            return;
        }
        store(context, previous, message.entries()); // 3. and 4.
        follower.verifiedIndex = Math.max(follower.verifiedIndex, message.lastIndex());
        follower.round = Math.max(follower.round, message.round());
        // This message vouches for the log only up to its last index, so it commits no further. If it matches at
        // index 9 and the leader has committed 11, this server's entries 10 and 11 may still be those of a deposed
        // leader.
        long known = Math.max(server.commitIndex, message.lastIndex());
        applier.commitTo(context, Math.min(message.leaderCommit(), message.lastIndex()), false); // 5.
        checkAtMost(server.commitIndex, known, "a message commits only the entries that it has matched");
        if (server.log.durableIndex() < follower.verifiedIndex
                && message.entries().isEmpty()) {
            // Acknowledge a heartbeat immediately, even if the disk is busy.
            acknowledge(context, follower);
        }
        acknowledgeOrSync(context, follower);
    }

    /** Records that the log matches the leader's up to {@code index}, and acknowledges it once it is durable. */
    void onVerified(NodeContext context, Follower follower, long index) {
        follower.verifiedIndex = Math.max(follower.verifiedIndex, index);
        acknowledgeOrSync(context, follower);
    }

    /** Acknowledges the synced entries, and starts a sync for those that arrived in the meantime. */
    void onSynced(NodeContext context, Follower follower) {
        if (follower.verifiedIndex > 0) {
            acknowledge(context, follower);
            server.log.sync(context);
        }
    }

    /**
     * Recognizes the sender of a current-term AppendEntries or InstallSnapshot as the leader (§5.2), and resets the
     * election timer.
     */
    Follower recognizeLeader(NodeContext context, int leader) {
        server.resetElectionTimer(context);
        if (!(server.role() instanceof Follower known && known.leader == leader)) {
            server.become(context, new Follower(leader), RoleChange.LEADER_FOUND);
        }
        Follower follower = (Follower) server.role();
        follower.lastContactNanos = context.monotonicNanos();
        server.grantLease(context);
        return follower;
    }

    /** Skips the entries that the log already has, truncates a conflicting suffix, and appends the rest. */
    private void store(NodeContext context, long previous, LogSlice entries) {
        // Only a conflict may truncate the log, because messages can be late or duplicated. If entries 5 and 6 arrive
        // again after entry 7, cutting the log behind them would delete an entry that the leader has already counted.
        int known = 0;
        while (known < entries.size()
                && server.log.matches(previous + known + 1, entries.get(known).term())) {
            known++;
        }
        if (known == entries.size()) {
            return;
        }
        long first = previous + known + 1;
        if (first <= server.log.lastIndex()) { // 3.
            checkNot(server.log.matches(first, entries.get(known).term()), "only a conflicting entry is truncated");
            server.assume(first > server.commitIndex);
            server.log.truncateFrom(context.storage(), first);
            server.checkUnsyncedFrom(first);
            context.emit(new RaftEvent.LogTruncated(first));
            context.sometimes(first <= server.log.baseIndex() + 1, "a follower truncates its log back to its snapshot");
            context.sometimes(known > 0, "a follower finds a conflict in the middle of a batch");
        }
        checkEqual(first, server.log.lastIndex() + 1, "appended entries leave no gap");
        LogSlice missing = entries.skip(known); // 4.
        for (int i = 0; i < missing.size(); i++) {
            server.log.append(context.storage(), missing.get(i));
        }
        checkEqual(server.log.lastIndex(), previous + entries.size(), "the log ends with the new entries");
        server.assume(entries.get(entries.size() - 1).term() <= server.term());
        context.emit(new RaftEvent.EntriesAppended(first, missing));
        server.useLatestConfiguration(context);
    }

    private void acknowledgeOrSync(NodeContext context, Follower follower) {
        if (server.log.durableIndex() >= follower.verifiedIndex) {
            acknowledge(context, follower);
        } else {
            server.log.sync(context);
        }
    }

    private void acknowledge(NodeContext context, Follower follower) {
        // The leader commits on the strength of this index. An entry beyond the durable index could vanish in a power
        // failure, and one beyond the verified index may differ from the leader's.
        long index = Math.min(follower.verifiedIndex, server.log.durableIndex());
        checkAtMost(index, server.log.durableIndex(), "only durable entries are acknowledged");
        checkAtMost(index, follower.verifiedIndex, "only entries of this leader are acknowledged");
        server.persistent.checkSaved();
        follower.acknowledgedIndex = index;
        context.send(follower.leader, new Appended(server.term(), follower.round, index));
    }
}
