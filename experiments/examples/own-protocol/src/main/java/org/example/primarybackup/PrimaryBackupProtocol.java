package org.example.primarybackup;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Roles;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The plug-in that registers primary-backup replication with Lockstep. */
public final class PrimaryBackupProtocol implements Protocol<PrimaryBackupOptions> {

    /** Called by {@link java.util.ServiceLoader}. */
    public PrimaryBackupProtocol() {}

    @Override
    public String name() {
        return "primary-backup";
    }

    @Override
    public String description() {
        return "primary and backups (Alsberg and Day 1976): a replicated key-value store without consensus";
    }

    @Override
    public PrimaryBackupOptions defaultOptions() {
        return PrimaryBackupOptions.DEFAULTS;
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.allOf(OperationKind.class);
    }

    @Override
    public void validate(PrimaryBackupOptions options, Cluster cluster) {
        // Every cluster size is valid, including a primary without backups.
    }

    @Override
    public Node replica(PrimaryBackupOptions options, Cluster cluster, NodeContext context) {
        return new Replica(options, cluster, context);
    }

    @Override
    public Node client(PrimaryBackupOptions options, Cluster cluster, NodeContext context) {
        return new Client(options, cluster);
    }

    @Override
    public List<Invariant> invariants(PrimaryBackupOptions options, Cluster cluster) {
        return List.of(new AtMostOnePrimary(), new AnsweredWritesSurvive());
    }

    @Override
    public List<Measure> measures(PrimaryBackupOptions options, Cluster cluster) {
        return List.of(new OutageMeasure());
    }

    @Override
    public List<Metric> metrics() {
        return List.of(
                Metric.count("takeovers", "Times that a backup became the primary.")
                        .lowerIsBetter(),
                Metric.count("copiesInstalled", "Copies of the state that backups installed.")
                        .neutral(),
                Metric.seconds("outageSeconds", "Total time without a serving primary.")
                        .lowerIsBetter(),
                Metric.seconds("longestOutageSeconds", "Longest period without a serving primary.")
                        .lowerIsBetter()
                        .asHeadline()
                        .acrossGroups(Metric.Aggregation.MAX));
    }

    @Override
    public Roles roles(PrimaryBackupOptions options, Cluster cluster) {
        return new PrimaryRole();
    }
}
