package org.example.ratis;

import dev.lockstep.protocol.OptionChecks;
import dev.lockstep.replication.ReplicationProtocol;
import java.time.Duration;

/**
 * The server and client options. README.md describes each option, and {@link Configuration} maps them to Ratis's keys.
 */
public record RatisOptions(
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        Duration rpcTimeout,
        Duration stepDownWait,
        boolean preVote,
        Reads reads,
        boolean followerReads,
        int snapshotThreshold,
        int snapshotChunkBytes,
        boolean purgeUpToSnapshot,
        int segmentBytes,
        int cachedSegments,
        int batchEntries,
        int bufferBytes,
        int initialVoters,
        Duration clientTimeout,
        int maxOutstanding,
        int preemption,
        String stateMachine,
        CaughtFailures caughtFailures) {

    /**
     * The defaults. Timeouts match Ratis's. Sizes are far below Ratis's multi-megabyte defaults, which every simulated
     * boot would have to allocate and fill.
     */
    public static final RatisOptions DEFAULTS = new RatisOptions(
            Duration.ofMillis(150),
            Duration.ofMillis(300),
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            true,
            Reads.READ_INDEX,
            false,
            1_000,
            65_536,
            true,
            65_536,
            6,
            0,
            65_536,
            0,
            Duration.ofSeconds(1),
            10_000,
            0,
            ReplicationProtocol.KEY_VALUE,
            CaughtFailures.FAIL);

    /** How reads are served. */
    public enum Reads {
        /** Reads are appended to the log. */
        LOG,
        /** Reads are served after a round of heartbeats confirms the leader's commit index. */
        READ_INDEX,
        /** Like {@link #READ_INDEX}, but skips the heartbeats while the leader holds a lease. Requires Ratis 3. */
        LEASE,
        /** Any server that believes it is the leader serves reads. This is Ratis's default, and is not linearizable. */
        LEADER
    }

    /** The policy for unchecked exceptions, such as failed preconditions, that Ratis catches and ignores. */
    public enum CaughtFailures {
        /** The node fails. */
        FAIL,
        /** The server continues, as in production. It still fails if it closes itself. */
        CONTINUE
    }

    /** Validates the options. */
    public RatisOptions {
        requireMillis("electionTimeoutMin", electionTimeoutMin);
        requireMillis("electionTimeoutMax", electionTimeoutMax);
        if (electionTimeoutMax.compareTo(electionTimeoutMin) <= 0) {
            throw new IllegalArgumentException("electionTimeoutMax=" + electionTimeoutMax.toMillis()
                    + "ms must be above electionTimeoutMin=" + electionTimeoutMin.toMillis() + "ms");
        }
        requireMillis("rpcTimeout", rpcTimeout);
        requireMillis("stepDownWait", stepDownWait);
        if (followerReads && (reads == Reads.LOG || reads == Reads.LEADER)) {
            throw new IllegalArgumentException("followerReads=true requires reads=READ_INDEX or LEASE, not " + reads);
        }
        OptionChecks.requireAtLeast("snapshotThreshold", snapshotThreshold, 1);
        OptionChecks.requireAtLeast("snapshotChunkBytes", snapshotChunkBytes, 1);
        OptionChecks.requireAtLeast("segmentBytes", segmentBytes, 256);
        OptionChecks.requireAtLeast("cachedSegments", cachedSegments, 1);
        OptionChecks.requireAtLeast("batchEntries", batchEntries, 0);
        OptionChecks.requireAtLeast("bufferBytes", bufferBytes, 1_024);
        OptionChecks.requireAtLeast("initialVoters", initialVoters, 0);
        OptionChecks.requireAtLeast("preemption", preemption, 0);
    }

    int votersAmong(int replicas) {
        return initialVoters == 0 ? replicas : initialVoters;
    }

    private static void requireMillis(String name, Duration value) {
        if (value.toMillis() < 1 || value.toNanosPart() % 1_000_000 != 0) {
            throw new IllegalArgumentException(name + "=" + value + " must be whole milliseconds, at least 1");
        }
    }
}
