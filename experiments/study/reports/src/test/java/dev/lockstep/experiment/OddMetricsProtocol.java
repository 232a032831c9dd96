package dev.lockstep.experiment;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.queueing.QueueOptions;
import dev.lockstep.queueing.QueueProtocol;
import java.util.List;

/** A queue whose metrics have names that are markup in some format. Their value is the number of nodes. */
public final class OddMetricsProtocol implements Protocol<QueueOptions> {

    static final List<String> NAMES = List.of("m<u>|*x*=%s \"q\", 'r'\nbreak", "m".repeat(200));

    private final QueueProtocol queue = new QueueProtocol();

    @Override
    public String name() {
        return "odd-metrics";
    }

    @Override
    public String description() {
        return "reports metrics with odd names";
    }

    @Override
    public QueueOptions defaultOptions() {
        return queue.defaultOptions();
    }

    @Override
    public boolean isLinearizable(QueueOptions options, Cluster cluster) {
        return false;
    }

    @Override
    public Node replica(QueueOptions options, Cluster cluster, NodeContext context) {
        return queue.replica(options, cluster, context);
    }

    @Override
    public Node client(QueueOptions options, Cluster cluster, NodeContext context) {
        return queue.client(options, cluster, context);
    }

    @Override
    public List<Invariant> invariants(QueueOptions options, Cluster cluster) {
        return List.of();
    }

    @Override
    public List<Measure> measures(QueueOptions options, Cluster cluster) {
        return List.of(new Measure() {
            @Override
            public void observe(long timeNanos, int node, ProtocolEvent event) {}

            @Override
            public void report(long endNanos, Report report) {
                NAMES.forEach(name -> report.put(name, cluster.replicas()));
            }
        });
    }

    @Override
    public List<Metric> metrics() {
        return NAMES.stream()
                .map(name -> Metric.number(name, "The number of nodes.")
                        .lowerIsBetter()
                        .asHeadline())
                .toList();
    }
}
