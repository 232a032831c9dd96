package dev.lockstep.queueing;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Protocol;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A queueing system whose servers take a random time per operation. A single node is one server with its queue. With
 * several nodes, node 0 is a dispatcher, subject to the cost model, and the others are servers that share one logical
 * queue.
 */
public final class QueueProtocol implements Protocol<QueueOptions> {

    @Override
    public String name() {
        return "queue";
    }

    @Override
    public String description() {
        return "queues with random service times and a closed-form mean wait";
    }

    @Override
    public QueueOptions defaultOptions() {
        return QueueOptions.defaults();
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.allOf(OperationKind.class);
    }

    /** Returns false, because servers store no data. */
    @Override
    public boolean isLinearizable(QueueOptions options, Cluster cluster) {
        return false;
    }

    @Override
    public void validate(QueueOptions options, Cluster cluster) {
        if (options.capacity() != null && cluster.replicas() == 1) {
            throw new IllegalArgumentException("capacity=" + options.capacity() + " must be null with nodes=1:"
                    + " rejecting operations requires a dispatcher, which is node 0 of at least 2");
        }
    }

    @Override
    public Node replica(QueueOptions options, Cluster cluster, NodeContext context) {
        return context.id() == 0 && cluster.replicas() > 1 ? new Dispatcher(options, cluster) : new Server(options);
    }

    @Override
    public Node client(QueueOptions options, Cluster cluster, NodeContext context) {
        return new QueueClient();
    }

    @Override
    public List<Invariant> invariants(QueueOptions options, Cluster cluster) {
        return List.of();
    }

    @Override
    public List<Measure> measures(QueueOptions options, Cluster cluster) {
        return List.of(new WaitMeasure());
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.count("waits", "Operations whose service began.").neutral(),
                Metric.millis(
                                "waitMeanMillis",
                                "Mean time from the invocation of an operation to the start of its service, including the network delay to the server.")
                        .lowerIsBetter()
                        .asHeadline()
                        .absentWhen("too few operations were served"),
                Metric.millis("waitHalfWidthMillis", "Half width of the 99 % confidence interval of the mean wait.")
                        .neutral()
                        .absentWhen("too few operations were served"));
    }
}
