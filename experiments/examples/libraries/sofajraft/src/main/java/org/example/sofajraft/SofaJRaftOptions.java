package org.example.sofajraft;

import dev.lockstep.protocol.OptionChecks;
import dev.lockstep.replication.ReplicationProtocol;
import java.time.Duration;

/**
 * The server and client options. The options up to {@code sync} are SOFAJRaft's own and have its defaults.
 *
 * @param electionTimeout how long a follower waits for the leader
 * @param maxElectionDelay the maximum random delay added to the election timeout
 * @param electionHeartbeatFactor heartbeats per election timeout
 * @param rpcTimeout how long the leader waits for an AppendEntries response; InstallSnapshot gets twice as long
 * @param snapshotInterval time between snapshots, in whole seconds
 * @param maxByteCountPerRpc the chunk size for copying a snapshot file
 * @param maxEntriesSize the maximum number of entries per message
 * @param replicatorPipeline whether a follower handles AppendEntries on one thread per leader and responds in order
 * @param maxReplicatorInflightMsgs the maximum number of in-flight AppendEntries requests per follower
 * @param catchupMargin the maximum lag, in entries, at which a new server becomes a voter
 * @param sync whether log, vote and snapshot metadata are fsynced; without it, a power failure loses acknowledged
 *     writes
 * @param reads how reads are served
 * @param followerReads whether clients send reads to all servers instead of the leader
 * @param initialVoters the initial number of voters, or 0 for all servers; the others wait to be added
 * @param clientTimeout how long a client waits for a response
 * @param maxOutstanding the maximum number of in-flight operations per client; further operations are queued
 * @param stateMachine the class name of a {@link dev.lockstep.replication.StateMachine}, or of a SOFAJRaft state
 *     machine that implements {@link Codec}
 * @param preemption the inverse of the probability that a thread yields where threads can race; 0 disables preemption
 * @param failOnLoggedExceptions whether an unchecked exception that the library catches and logs ends the process
 */
public record SofaJRaftOptions(
        Duration electionTimeout,
        Duration maxElectionDelay,
        int electionHeartbeatFactor,
        Duration rpcTimeout,
        Duration snapshotInterval,
        int maxByteCountPerRpc,
        int maxEntriesSize,
        boolean replicatorPipeline,
        int maxReplicatorInflightMsgs,
        int catchupMargin,
        boolean sync,
        Reads reads,
        boolean followerReads,
        int initialVoters,
        Duration clientTimeout,
        int maxOutstanding,
        String stateMachine,
        int preemption,
        boolean failOnLoggedExceptions) {

    /** The default options. */
    public static final SofaJRaftOptions DEFAULTS = new SofaJRaftOptions(
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            10,
            Duration.ofSeconds(5),
            Duration.ofHours(1),
            128 * 1024,
            1024,
            true,
            256,
            1000,
            true,
            Reads.READ_INDEX,
            false,
            0,
            Duration.ofSeconds(1),
            10_000,
            ReplicationProtocol.KEY_VALUE,
            0,
            true);

    /** How reads are served. */
    public enum Reads {
        /** The leader confirms its leadership with a round of heartbeats: the library's {@code ReadOnlySafe}. */
        READ_INDEX,
        /** The leader relies on its lease: the library's {@code ReadOnlyLeaseBased}. */
        LEASE,
        /** Each read is a log entry. */
        LOG,
        /** The server reads its own state without consulting the library. This is not linearizable. */
        LOCAL_STALE
    }

    /** Validates the options. */
    public SofaJRaftOptions {
        requireMillis("electionTimeout", electionTimeout, 2);
        requireMillis("maxElectionDelay", maxElectionDelay, 1);
        requireMillis("rpcTimeout", rpcTimeout, 1);
        requireMillis("snapshotInterval", snapshotInterval, 1000);
        if (snapshotInterval.toNanosPart() != 0) {
            throw new IllegalArgumentException("snapshotInterval=" + snapshotInterval + " must be whole seconds");
        }
        OptionChecks.requireAtLeast("electionHeartbeatFactor", electionHeartbeatFactor, 2);
        OptionChecks.requireAtLeast("maxByteCountPerRpc", maxByteCountPerRpc, 1);
        OptionChecks.requireAtLeast("maxEntriesSize", maxEntriesSize, 1);
        OptionChecks.requireAtLeast("maxReplicatorInflightMsgs", maxReplicatorInflightMsgs, 1);
        OptionChecks.requireAtLeast("catchupMargin", catchupMargin, 0);
        OptionChecks.requireAtLeast("initialVoters", initialVoters, 0);
        OptionChecks.requireAtLeast("preemption", preemption, 0);
    }

    /** Returns the initial number of voters in a cluster of the given size. */
    int votersAmong(int servers) {
        return initialVoters == 0 ? servers : initialVoters;
    }

    /** Returns whether followers serve reads. They cannot if reads go through the log. */
    boolean readsFromFollowers() {
        return followerReads && reads != Reads.LOG;
    }

    /**
     * Checks a duration's range. The upper bound prevents overflow: the library stores milliseconds in an {@code int}
     * and sums timeouts.
     */
    private static void requireMillis(String name, Duration value, int least) {
        if (value.compareTo(Duration.ofMillis(least)) < 0 || value.compareTo(Duration.ofDays(10)) > 0) {
            throw new IllegalArgumentException(name + "=" + value + " must be from " + least + " ms to 10 days");
        }
    }
}
