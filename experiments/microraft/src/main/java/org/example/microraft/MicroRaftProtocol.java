package org.example.microraft;

import dev.lockstep.check.Invariant;
import dev.lockstep.hosting.Hosting;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Roles;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** MicroRaft, as it is published, as a plug-in. */
public final class MicroRaftProtocol implements Protocol<MicroRaftOptions> {

    /** For {@link java.util.ServiceLoader}. Has the library check its own assertions. */
    public MicroRaftProtocol() {
        MicroRaftProtocol.class.getClassLoader().setPackageAssertionStatus("io.microraft", true);
    }

    @Override
    public String name() {
        return "microraft";
    }

    @Override
    public String description() {
        return "MicroRaft, the published library, with a replicated key-value store on top";
    }

    @Override
    public int fewestReplicas() {
        return 1;
    }

    @Override
    public MicroRaftOptions defaultOptions() {
        return MicroRaftOptions.DEFAULTS;
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.allOf(OperationKind.class);
    }

    @Override
    public void validate(MicroRaftOptions options, Cluster cluster) {
        int voters = Math.max(1, options.initialVoters());
        if (voters + options.initialLearners() > cluster.replicas()) {
            throw new IllegalArgumentException((options.initialLearners() > 0
                            ? "initialLearners=" + options.initialLearners()
                            : "initialVoters=" + options.initialVoters())
                    + " must leave room for " + voters + " voters among " + cluster.replicas() + " replicas");
        }
    }

    @Override
    public Node replica(MicroRaftOptions options, Cluster cluster, NodeContext context) {
        return Hosting.node(services -> new Server(services, options, cluster));
    }

    @Override
    public Node client(MicroRaftOptions options, Cluster cluster, NodeContext context) {
        return Hosting.node(services -> new Client(services, options, cluster));
    }

    @Override
    public List<Invariant> invariants(MicroRaftOptions options, Cluster cluster) {
        return List.of(
                new OneLeaderPerTerm(),
                new SameEntriesEverywhere(),
                new SameSnapshotsEverywhere(),
                new NothingGoesBack());
    }

    @Override
    public List<Measure> measures(MicroRaftOptions options, Cluster cluster) {
        return List.of(new GroupMeasure());
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.count("elections", "Times that a server became the leader.")
                        .lowerIsBetter(),
                Metric.seconds("leaderlessSeconds", "Total time without a leader.")
                        .lowerIsBetter(),
                Metric.seconds("longestLeaderlessSeconds", "Longest period without a leader.")
                        .lowerIsBetter()
                        .acrossGroups(Metric.Aggregation.MAX),
                Metric.count("snapshotsInstalled", "Snapshots that servers installed.")
                        .neutral(),
                Metric.count("caughtFailures", "Exceptions that the library caught and logged.")
                        .lowerIsBetter());
    }

    @Override
    public ExecutionOrder executionOrder(MicroRaftOptions options, Cluster cluster) {
        return new LogOrder();
    }

    @Override
    public MicroRaftOptions randomOptions(MicroRaftOptions options, Cluster cluster, KeyedDraw draw) {
        int mostLearners = Math.min(2, cluster.replicas() - 1);
        return new MicroRaftOptions(
                options.leaderElectionTimeout(),
                options.leaderHeartbeatPeriod(),
                options.leaderHeartbeatTimeout(),
                draw.oneOf("pending entries", List.of(10, 100, 5000)),
                draw.oneOf("batch", List.of(1, 10, 1000)),
                draw.oneOf("snapshots", List.of(10, 50, 500)),
                draw.happens("snapshots from followers", 0.5),
                options.reads(),
                options.writeRetries(),
                0,
                (int) draw.below("learners", mostLearners + 1),
                options.clientTimeout(),
                options.caughtFailures());
    }

    @Override
    public Roles roles(MicroRaftOptions options, Cluster cluster) {
        return new Leaders();
    }

    /** So many that a majority of the voters is among them, whoever they are. */
    @Override
    public int quorum(MicroRaftOptions options, Cluster cluster) {
        int voters = options.votersAmong(cluster.replicas());
        return cluster.replicas() - voters + voters / 2 + 1;
    }

    @Override
    public List<Duration> timeouts(MicroRaftOptions options) {
        return List.of(options.leaderHeartbeatTimeout(), options.leaderElectionTimeout());
    }

    @Override
    public Class<? extends AdministrativeAction> actions() {
        return GroupAction.class;
    }

    @Override
    public AdministrativeAction randomAction(MicroRaftOptions options, Cluster cluster, KeyedDraw draw) {
        int server = (int) draw.below("server", cluster.replicas());
        return switch ((int) draw.below("action", 5)) {
            case 0 -> new GroupAction.TransferLeadership(server);
            case 1, 2 -> new GroupAction.AddServer(server);
            case 3 -> new GroupAction.AddLearner(server);
            default -> new GroupAction.RemoveServer(server);
        };
    }

    @Override
    public void validateAction(MicroRaftOptions options, Cluster cluster, AdministrativeAction action) {
        if (action instanceof GroupAction ofGroup && !cluster.isReplica(ofGroup.server())) {
            throw new IllegalArgumentException(
                    "server=" + ofGroup.server() + " must be a replica, from 0 to " + (cluster.replicas() - 1));
        }
    }
}
