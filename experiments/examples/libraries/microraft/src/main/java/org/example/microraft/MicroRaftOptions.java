package org.example.microraft;

import dev.lockstep.protocol.OptionChecks;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.report.RaftGroupMembers;
import java.time.Duration;

/**
 * The options of servers and clients. The first seven have the names and defaults of MicroRaft's configuration.
 *
 * @param leaderElectionTimeout the timeout of an election round, to which the library adds up to 100 ms of jitter
 * @param leaderHeartbeatPeriod the time between an idle leader's heartbeats, in whole seconds
 * @param leaderHeartbeatTimeout how long a follower waits for the leader, in whole seconds
 * @param maxPendingLogEntryCount the maximum number of uncommitted entries at the leader
 * @param appendEntriesRequestBatchSize the maximum number of entries per message
 * @param commitCountToTakeSnapshot the number of commits between snapshots
 * @param transferSnapshotsFromFollowersEnabled whether followers also send snapshot chunks
 * @param reads the read policy: linearizable, under the leader's lease, or from any server's local state
 * @param writeRetries how clients handle a write whose outcome is unknown
 * @param initialVoters the number of initial voters; 0 means all servers except the learners
 * @param initialLearners the number of initial learners, whose ids follow the voters'; the remaining servers are spares
 * @param clientTimeout how long a client waits for a reply
 * @param caughtFailures how to treat an exception that the library catches, such as a failed assertion
 */
public record MicroRaftOptions(
        Duration leaderElectionTimeout,
        Duration leaderHeartbeatPeriod,
        Duration leaderHeartbeatTimeout,
        int maxPendingLogEntryCount,
        int appendEntriesRequestBatchSize,
        int commitCountToTakeSnapshot,
        boolean transferSnapshotsFromFollowersEnabled,
        QueryPolicy reads,
        WriteRetries writeRetries,
        int initialVoters,
        int initialLearners,
        Duration clientTimeout,
        CaughtFailures caughtFailures) {

    /** The default options. */
    public static final MicroRaftOptions DEFAULTS = new MicroRaftOptions(
            Duration.ofMillis(RaftConfig.DEFAULT_LEADER_ELECTION_TIMEOUT_MILLIS),
            Duration.ofSeconds(RaftConfig.DEFAULT_LEADER_HEARTBEAT_PERIOD_SECS),
            Duration.ofSeconds(RaftConfig.DEFAULT_LEADER_HEARTBEAT_TIMEOUT_SECS),
            RaftConfig.DEFAULT_MAX_PENDING_LOG_ENTRY_COUNT,
            RaftConfig.DEFAULT_APPEND_ENTRIES_REQUEST_BATCH_SIZE,
            RaftConfig.DEFAULT_COMMIT_COUNT_TO_TAKE_SNAPSHOT,
            RaftConfig.DEFAULT_TRANSFER_SNAPSHOTS_FROM_FOLLOWERS_ENABLED,
            QueryPolicy.LINEARIZABLE,
            WriteRetries.REMEMBERED,
            0,
            0,
            // Far longer than a commit takes, and shorter than a failover.
            Duration.ofSeconds(1),
            CaughtFailures.FAIL);

    /** The treatment of an exception that the library catches and logs. */
    public enum CaughtFailures {
        /** The node fails. */
        FAIL,
        /** The exception is counted, and the node continues as it would in production. */
        GO_ON
    }

    /**
     * The treatment of a write whose outcome is unknown. MicroRaft has no client sessions, so the state machine must
     * deduplicate retries.
     */
    public enum WriteRetries {
        /** The client retries, and the state machine returns the cached outcome of a duplicate. */
        REMEMBERED,
        /** The client abandons the write. */
        NONE,
        /** The client retries without deduplication, so the write may take effect twice. */
        BLIND
    }

    /** Rejects values that are out of range. */
    public MicroRaftOptions {
        OptionChecks.requirePositive("leaderElectionTimeout", leaderElectionTimeout);
        requireSeconds("leaderHeartbeatPeriod", leaderHeartbeatPeriod);
        requireSeconds("leaderHeartbeatTimeout", leaderHeartbeatTimeout);
        if (leaderHeartbeatTimeout.compareTo(leaderHeartbeatPeriod) < 0) {
            throw new IllegalArgumentException("leaderHeartbeatTimeout=" + leaderHeartbeatTimeout
                    + " must not be below leaderHeartbeatPeriod=" + leaderHeartbeatPeriod);
        }
        OptionChecks.requireAtLeast("maxPendingLogEntryCount", maxPendingLogEntryCount, 1);
        OptionChecks.requireAtLeast("appendEntriesRequestBatchSize", appendEntriesRequestBatchSize, 1);
        OptionChecks.requireAtLeast("commitCountToTakeSnapshot", commitCountToTakeSnapshot, 1);
        OptionChecks.requireAtLeast("initialVoters", initialVoters, 0);
        OptionChecks.requireAtLeast("initialLearners", initialLearners, 0);
        if (initialLearners > RaftGroupMembers.MAX_LEARNER_COUNT) {
            throw new IllegalArgumentException(
                    "initialLearners=" + initialLearners + " must be at most " + RaftGroupMembers.MAX_LEARNER_COUNT);
        }
        OptionChecks.requirePositive("clientTimeout", clientTimeout);
    }

    /** Returns the number of initial voters in a cluster of the given size. */
    int voterCount(int servers) {
        return initialVoters == 0 ? servers - initialLearners : initialVoters;
    }

    /** Converts these options to MicroRaft's configuration. */
    RaftConfig config() {
        return RaftConfig.newBuilder()
                .setLeaderElectionTimeoutMillis(leaderElectionTimeout.toMillis())
                .setLeaderHeartbeatPeriodSecs(leaderHeartbeatPeriod.toSeconds())
                .setLeaderHeartbeatTimeoutSecs(leaderHeartbeatTimeout.toSeconds())
                .setMaxPendingLogEntryCount(maxPendingLogEntryCount)
                .setAppendEntriesRequestBatchSize(appendEntriesRequestBatchSize)
                .setCommitCountToTakeSnapshot(commitCountToTakeSnapshot)
                .setTransferSnapshotsFromFollowersEnabled(transferSnapshotsFromFollowersEnabled)
                .build();
    }

    private static void requireSeconds(String name, Duration value) {
        if (value.toSeconds() < 1 || value.toNanosPart() != 0) {
            throw new IllegalArgumentException(name + "=" + value + " must be whole seconds, at least 1");
        }
    }
}
