package org.example.sofajraft;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.replication.GroupAction;
import dev.lockstep.replication.ReplicationProtocol;
import dev.lockstep.threads.GuestProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.example.sofajraft.SofaJRaftOptions.Reads;

/** The protocol plug-in for SOFAJRaft. */
public final class SofaJRaftProtocol extends ReplicationProtocol<SofaJRaftOptions> {

    @Override
    public String name() {
        return "sofajraft";
    }

    @Override
    public String description() {
        return "SOFAJRaft, the published library, on simulated threads and files";
    }

    @Override
    public SofaJRaftOptions defaultOptions() {
        return SofaJRaftOptions.DEFAULTS;
    }

    @Override
    public Node replica(SofaJRaftOptions options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(Server.class, options, cluster)
                .withPreemption(options.preemption())
                .withDurableNewFiles(true)
                .node();
    }

    @Override
    public SofaJRaftOptions randomOptions(SofaJRaftOptions options, Cluster cluster, KeyedDraw draw) {
        return new SofaJRaftOptions(
                options.electionTimeout(),
                options.maxElectionDelay(),
                options.electionHeartbeatFactor(),
                options.rpcTimeout(),
                Duration.ofSeconds(draw.oneOf("snapshots", List.of(1, 1, 3, 3600))),
                draw.oneOf("chunk", List.of(1024, 128 * 1024)),
                draw.oneOf("batch", List.of(1, 8, 1024)),
                draw.happens("pipeline", 0.75),
                draw.oneOf("in flight", List.of(4, 256)),
                draw.oneOf("margin", List.of(5, 1000)),
                options.sync(),
                draw.oneOf("reads", List.of(Reads.READ_INDEX, Reads.READ_INDEX, Reads.LEASE, Reads.LOG)),
                draw.happens("follower reads", 0.4),
                draw.happens("spare", 0.3) ? cluster.replicas() - 1 : 0,
                options.clientTimeout(),
                options.maxOutstanding(),
                options.stateMachine(),
                draw.oneOf("preemption", List.of(0, 0, 4, 32)),
                options.failOnLoggedExceptions());
    }

    /** A lease is 90% of the election timeout, so a follower's clock may be up to 11% faster than the leader's. */
    @Override
    public double toleratedClockDrift(SofaJRaftOptions options) {
        return options.reads() == Reads.LEASE ? 0.1 : 1;
    }

    @Override
    public Set<OperationKind> operationsWith(SofaJRaftOptions options) {
        return options.stateMachine().equals(KEY_VALUE) ? operations() : null;
    }

    @Override
    public int simulationCost() {
        return 20;
    }

    /** A server exits after a disk error and recovers from its files. */
    @Override
    public boolean survivesFailedWrites() {
        return true;
    }

    @Override
    protected List<IntFunction<GroupAction>> supportedActions() {
        List<IntFunction<GroupAction>> all = new ArrayList<>(super.supportedActions());
        all.add(GroupAction.AddLearner::new);
        return all;
    }

    @Override
    protected Duration electionTimeout(SofaJRaftOptions options) {
        return options.electionTimeout().plus(options.maxElectionDelay());
    }

    @Override
    protected int initialVoters(SofaJRaftOptions options, Cluster cluster) {
        return options.votersAmong(cluster.replicas());
    }

    @Override
    protected Duration clientTimeout(SofaJRaftOptions options) {
        return options.clientTimeout();
    }

    @Override
    protected boolean readsFromAnyReplica(SofaJRaftOptions options) {
        return options.readsFromFollowers();
    }

    @Override
    protected int initialOutstanding(SofaJRaftOptions options) {
        return 100;
    }

    @Override
    protected int maxOutstanding(SofaJRaftOptions options) {
        return options.maxOutstanding();
    }

    /** A SOFAJRaft state machine has no sessions, so it would apply a retried write twice. */
    @Override
    protected boolean retriesWrites(SofaJRaftOptions options) {
        return !Application.isLibraryStateMachine(options.stateMachine());
    }

    @Override
    protected String stateMachine(SofaJRaftOptions options) {
        return Application.isLibraryStateMachine(options.stateMachine()) ? KEY_VALUE : options.stateMachine();
    }
}
