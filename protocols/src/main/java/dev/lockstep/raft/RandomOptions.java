package dev.lockstep.raft;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.List;

/**
 * Generates random options for exploration that preserve all of Raft's guarantees. Very small values are as likely as
 * typical ones.
 */
final class RandomOptions {

    private static final double HALF = 0.5;

    private static final int MAX_PRELOADED_CHUNKS = 40;

    private final RaftOptions base;
    private final Cluster cluster;
    private final KeyedDraw draw;

    private RandomOptions(RaftOptions base, Cluster cluster, KeyedDraw draw) {
        this.base = base;
        this.cluster = cluster;
        this.draw = draw;
    }

    static RaftOptions draw(RaftOptions base, Cluster cluster, KeyedDraw draw) {
        return new RandomOptions(base, cluster, draw).draw();
    }

    private RaftOptions draw() {
        Duration shortest = Duration.ofMillis(draw.oneOf("election", List.of(200, 300, 600)));
        Duration longest = shortest.multipliedBy(2);
        // The smallest divisor leaves little of a lease. With the largest, one disk write spans several heartbeats.
        boolean hasTicks = base.tickTimers() || draw.rarely("ticks");
        Duration heartbeat =
                shortest.dividedBy(draw.oneOf("heartbeat", hasTicks ? List.of(3, 5, 10) : List.of(2, 3, 10)));
        ReadOptions reads = reads();
        RaftOptions drawn = base.withReads(new ReadOptions(ReadMode.LOG))
                .withElections(base.elections().withAdaptive(AdaptiveTimeoutOptions.DEFAULTS))
                .withTimeouts(shortest, longest, heartbeat)
                .withTickTimers(hasTicks)
                .withElections(elections(reads.mode() == ReadMode.LEASE)
                        .withAdaptive(base.elections().adaptive().withFloorAtMost(shortest.dividedBy(2))))
                .withPersistence(persistence())
                .withReplication(replication())
                .withSnapshots(snapshots())
                .withClients(retryTimeout(shortest), shortest.dividedBy(6), Duration.ZERO)
                .withMembership(membership());
        return new RandomFeatures(cluster, draw).addTo(drawn.withReads(reads));
    }

    private Persistence persistence() {
        return base.persistence() == Persistence.SERIAL || draw.rarely("serial")
                ? Persistence.SERIAL
                : draw.oneOf("persistence", List.of(Persistence.BLOCKING, Persistence.BACKGROUND));
    }

    /** Returns a retry timeout that stays below the scenario's backoff limit, if it has one. */
    private Duration retryTimeout(Duration electionTimeout) {
        return base.requests().maxBackoff().isZero() ? electionTimeout.multipliedBy(2) : base.retryTimeout();
    }

    /** Returns read options with any mode that is linearizable. */
    private ReadOptions reads() {
        ReadMode mode = draw.oneOf(
                "read mode", List.of(ReadMode.LOG, ReadMode.READ_INDEX, ReadMode.LEASE, ReadMode.FOLLOWER_READ_INDEX));
        if (mode == ReadMode.LEASE
                && (base.elections().adaptive().enabled() || base.quiescence().enabled())) {
            mode = ReadMode.READ_INDEX;
        }
        return new ReadOptions(mode, draw.oneOf("drift", List.of(0.05, 0.2, 0.5)));
    }

    /**
     * Returns election options with PreVote or stickiness, so that removed servers cannot depose leaders indefinitely.
     */
    private ElectionOptions elections(boolean hasLeases) {
        boolean preVote = draw.happens("pre-vote", HALF);
        boolean stickiness = hasLeases || !preVote || draw.happens("stickiness", HALF);
        boolean transfers = !base.leaderPriorities().isEmpty() || !draw.rarely("no transfers");
        return new ElectionOptions(
                preVote,
                draw.happens("check quorum", HALF),
                stickiness,
                transfers,
                base.elections().preferLongestConnected() || draw.rarely("longest connected"),
                AdaptiveTimeoutOptions.DEFAULTS);
    }

    private ReplicationOptions replication() {
        int batch = draw.oneOf("batch", List.of(1, 2, 4, 512));
        int batchBytes =
                draw.mostly("batch bytes", draw.oneOf("batch bytes", List.of(200, 1 << 20, 1 << 20)), List.of(1));

        return new ReplicationOptions(
                Duration.ofMillis(draw.oneOf("batch delay", List.of(0, 0, 5))),
                batch,
                batchBytes,
                draw.oneOf("pipeline", List.of(1, 4, 16, 4096)),
                draw.rarely("narrow pipeline") ? draw.oneOf("pipeline bytes", List.of(1, 1_000)) : 32 << 20,
                draw.oneOf("silent", List.of(0, 1, 3)),
                draw.happens("parallel", HALF),
                draw.mostly("pipeline messages", base.replication().pipelineMessages(), List.of(1, 3)),
                base.replication().exitOnLostLog(),
                base.replication().separateConnections(),
                base.replication().workerThreads());
    }

    private SnapshotOptions snapshots() {
        if (draw.happens("no snapshots", 0.2)) {
            return SnapshotOptions.NEVER;
        }
        boolean byBytes = draw.rarely("snapshot by bytes");
        return new SnapshotOptions(
                byBytes ? 0 : draw.mostly("snapshot", draw.oneOf("snapshot", List.of(3, 10, 50, 200)), List.of(1)),
                byBytes ? draw.oneOf("log bytes", List.of(1, 1_000, 10_000)) : 0,
                byBytes ? draw.oneOf("times last", List.of(0.0, 0.5, 4.0)) : 0,
                draw.mostly("trailing", draw.oneOf("trailing", List.of(0, 0, 3, 20)), List.of(1)),
                Math.max(minChunkBytes(), draw.oneOf("chunk", List.of(100, 300, 1_000, 1 << 20))),
                base.snapshots().incremental() || draw.rarely("incremental"),
                draw.oneOf("snapshot window", List.of(1, 2, 32)),
                draw.rarely("snapshot throttle") ? throttle() : 0,
                base.snapshots().blocking());
    }

    /** Returns a rate that admits a small chunk several times per heartbeat interval. */
    private long throttle() {
        long bytes = Math.max(minChunkBytes(), draw.oneOf("throttled bytes", List.of(1_000, 10_000)));
        return (long) Math.ceil(
                4 * bytes * NANOS_PER_SECOND / base.heartbeatInterval().toNanos());
    }

    /** Each chunk may take a round trip, which the liveness bounds allow for only if there are few. */
    private int minChunkBytes() {
        return (int) Math.min(Integer.MAX_VALUE, Preloading.maxBytes(cluster) / MAX_PRELOADED_CHUNKS);
    }

    private MembershipOptions membership() {
        int servers = cluster.replicas();
        int first = servers > 3 && draw.happens("spare", HALF) ? servers - 1 - (int) draw.below("spares", 2) : servers;
        // 0 means all servers.
        int initial = draw.mostly("voters", Math.max(Math.min(3, servers), first), List.of(0, 1, Math.min(2, servers)));
        int voters = initial == 0 ? servers : initial;
        boolean fits = Witnesses.votersError(base, Configuration.ofFirst(voters).voters()) == null
                && base.initialState().equals(InitialState.NONE)
                && base.requests().members().stream().allMatch(member -> member < voters);
        return new MembershipOptions(
                fits ? initial : base.membership().initialServers(),
                draw.oneOf("changes", List.of(MembershipOptions.Changes.values())),
                true,
                draw.mostly("rounds", base.membership().catchUpRounds(), List.of(1, 2)));
    }
}
