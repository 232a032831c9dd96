package dev.lockstep.replication;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;
import static dev.lockstep.replication.ClientMessage.NOBODY;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.List;

/** Measures leader changes, the time without a leader, and snapshot installations. */
final class GroupMeasure implements Measure {

    static final List<Metric> METRICS = List.of(
            Metric.count("elections", "Times that a server became the leader.").lowerIsBetter(),
            Metric.seconds("leaderlessSeconds", "Total time without a leader.").lowerIsBetter(),
            Metric.seconds("longestLeaderlessSeconds", "Longest period without a leader.")
                    .lowerIsBetter()
                    .acrossGroups(Metric.Aggregation.MAX),
            Metric.count("snapshotsInstalled", "Snapshots that servers installed.")
                    .neutral());

    private final Leaders leaders = new Leaders();
    private long elections;
    private long sinceNanos;
    private long leaderlessNanos;
    private long longestNanos;
    private long snapshotsInstalled;

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        List<Class<? extends ProtocolEvent>> interests = new ArrayList<>(leaders.interests());
        interests.add(ReplicaEvent.SnapshotInstalled.class);
        return interests;
    }

    @Override
    public boolean isDeferrable() {
        return leaders.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        int before = leaders.leader();
        leaders.observe(timeNanos, node, event);
        int after = leaders.leader();
        if (after != before) {
            if (before == NOBODY) {
                endLeaderlessPeriod(timeNanos);
            }
            sinceNanos = timeNanos;
            elections += after == NOBODY ? 0 : 1;
        }
        if (event instanceof ReplicaEvent.SnapshotInstalled) {
            snapshotsInstalled++;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        boolean isOpen = leaders.leader() == NOBODY;
        if (isOpen) {
            endLeaderlessPeriod(endNanos);
        }
        report.put("elections", elections);
        report.put("leaderlessSeconds", LowerBound.when(isOpen, leaderlessNanos / NANOS_PER_SECOND));
        report.put("longestLeaderlessSeconds", LowerBound.when(isOpen, longestNanos / NANOS_PER_SECOND));
        report.put("snapshotsInstalled", snapshotsInstalled);
    }

    private void endLeaderlessPeriod(long timeNanos) {
        leaderlessNanos += timeNanos - sinceNanos;
        longestNanos = Math.max(longestNanos, timeNanos - sinceNanos);
        sinceNanos = timeNanos;
    }
}
