package org.example.sofajraft;

import dev.lockstep.protocol.OptionChecks;
import dev.lockstep.replication.ReplicationProtocol;
import java.time.Duration;

/**
 * The options of servers and clients. Those up to {@code sync} are the library's, with its defaults.
 *
 * @param electionTimeout how long a follower waits for the leader
 * @param maxElectionDelay the largest random addition to the election timeout
 * @param electionHeartbeatFactor heartbeats per election timeout
 * @param rpcTimeout how long the leader waits for an AppendEntries response; InstallSnapshot gets twice as long
 * @param snapshotInterval time between snapshots, in whole seconds
 * @param maxByteCountPerRpc the chunk size for copying a snapshot file
 * @param maxEntriesSize the most entries in one message
 * @param replicatorPipeline whether a follower handles AppendEntries on one thread per leader and responds in order
 * @param maxReplicatorInflightMsgs the most unanswered AppendEntries requests per follower
 * @param catchupMargin by how many entries a new server may lag when it becomes a voter
 * @param sync whether log, vote and snapshot metadata are fsynced; without it, a power failure loses acknowledged writes
 * @param reads how servers read
 * @param followerReads whether clients send reads to all servers instead of the leader
 * @param initialVoters how many servers vote at first, or 0 for all; the others wait to be added
 * @param clientTimeout how long a client waits for a response
 * @param maxOutstanding how many operations a client has in flight; later ones wait in its queue
 * @param stateMachine the name of a {@link dev.lockstep.replication.StateMachine} class, or of a SOFAJRaft one with a {@link Codec}
 * @param preemption a thread yields before one in this many lock acquisitions; 0 for never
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

    /** The options of a scenario that names none. */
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
            100,
            ReplicationProtocol.KEY_VALUE,
            0,
            true);

    /** How a server reads. */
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

    /** Checks each value. */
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

    /** How many of this many servers vote at first. */
    int votersAmong(int servers) {
        return initialVoters == 0 ? servers : initialVoters;
    }

    /** A follower cannot append a read to the log. */
    boolean readsFromFollowers() {
        return followerReads && reads != Reads.LOG;
    }

    /** The library counts milliseconds in an {@code int}, and adds timeouts to each other. */
    private static void requireMillis(String name, Duration value, int least) {
        if (value.compareTo(Duration.ofMillis(least)) < 0 || value.compareTo(Duration.ofDays(10)) > 0) {
            throw new IllegalArgumentException(name + "=" + value + " must be from " + least + " ms to 10 days");
        }
    }
}
