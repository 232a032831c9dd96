package org.example.ratis;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.replication.ReplicationProtocol;
import dev.lockstep.threads.GuestProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.example.ratis.RatisOptions.Reads;

/** The protocol plug-in for Apache Ratis. */
public final class RatisProtocol extends ReplicationProtocol<RatisOptions> {

    @Override
    public String name() {
        return "ratis";
    }

    @Override
    public String description() {
        return "Apache Ratis, the published library, with a replicated key-value store on top";
    }

    @Override
    public RatisOptions defaultOptions() {
        return RatisOptions.DEFAULTS;
    }

    @Override
    public void validate(RatisOptions options, Cluster cluster) {
        super.validate(options, cluster);
        if (options.reads() == Reads.LEASE && !Configuration.hasLeases()) {
            throw new IllegalArgumentException("reads=LEASE requires Ratis 3.0.0 or later");
        }
    }

    @Override
    public Node replica(RatisOptions options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(Server.class, options, cluster)
                .withPreemption(options.preemption())
                .withDurableNewFiles(true)
                // a server that has lost its snapshot spins, and a second of that takes minutes to simulate
                .withSpinLimit(Duration.ofMillis(10))
                .node();
    }

    @Override
    public RatisOptions randomOptions(RatisOptions options, Cluster cluster, KeyedDraw draw) {
        Reads reads = draw.oneOf(
                "reads",
                List.of(Reads.LOG, Reads.READ_INDEX, Configuration.hasLeases() ? Reads.LEASE : Reads.READ_INDEX));
        return new RatisOptions(
                options.electionTimeoutMin(),
                options.electionTimeoutMax(),
                options.rpcTimeout(),
                options.stepDownWait(),
                draw.happens("pre-vote", 0.7),
                reads,
                reads != Reads.LOG && draw.happens("follower reads", 0.5),
                draw.oneOf("snapshot threshold", List.of(10, 40, 1_000)),
                draw.oneOf("snapshot chunk", List.of(256, 65_536)),
                draw.happens("purge", 0.8),
                draw.oneOf("segment", List.of(512, 2_048, 65_536)),
                draw.oneOf("cached segments", List.of(1, 6)),
                draw.oneOf("batch", List.of(0, 2, 8)),
                options.bufferBytes(),
                cluster.replicas() > 3 && draw.happens("spares", 0.5) ? 3 : options.initialVoters(),
                options.clientTimeout(),
                options.maxOutstanding(),
                draw.oneOf("preemption", List.of(0, 3, 30)),
                options.stateMachine(),
                options.caughtFailures());
    }

    @Override
    public List<Duration> timeouts(RatisOptions options) {
        return List.of(
                options.electionTimeoutMax(), options.rpcTimeout(), options.stepDownWait(), options.clientTimeout());
    }

    @Override
    public Set<OperationKind> operationsWith(RatisOptions options) {
        return options.stateMachine().equals(KEY_VALUE) ? operations() : null;
    }

    @Override
    public int simulationCost() {
        return 20;
    }

    @Override
    public boolean survivesFailedWrites() {
        return true;
    }

    @Override
    public boolean stopsGracefully() {
        return true;
    }

    @Override
    protected Duration electionTimeout(RatisOptions options) {
        return options.electionTimeoutMax();
    }

    @Override
    protected int initialVoters(RatisOptions options, Cluster cluster) {
        return options.votersAmong(cluster.replicas());
    }

    @Override
    protected Duration clientTimeout(RatisOptions options) {
        return options.clientTimeout();
    }

    @Override
    protected int initialOutstanding(RatisOptions options) {
        return 100;
    }

    @Override
    protected int maxOutstanding(RatisOptions options) {
        return options.maxOutstanding();
    }

    @Override
    protected boolean readsFromAnyReplica(RatisOptions options) {
        return options.followerReads();
    }

    /** A Ratis state machine has no sessions, and Ratis's retry cache is not part of a snapshot. */
    @Override
    protected boolean retriesWrites(RatisOptions options) {
        return !Application.isRatisStateMachine(options.stateMachine());
    }

    @Override
    protected String stateMachine(RatisOptions options) {
        return Application.isRatisStateMachine(options.stateMachine()) ? KEY_VALUE : options.stateMachine();
    }
}
