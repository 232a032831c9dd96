package dev.lockstep.raft.measures;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.ReturnTimes;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.WitnessAdvanced;
import java.util.List;

/** Measures the number and size of snapshots, and how long a returning server takes to install one. */
public final class SnapshotMeasure implements Measure {

    private long taken;
    private long installed;
    private long largestBytes;
    private final ReturnTimes returns = new ReturnTimes();

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                RaftEvent.EntriesApplied.class,
                WitnessAdvanced.class,
                RaftEvent.SnapshotTaken.class,
                RaftEvent.SnapshotInstalled.class,
                NodeLifecycle.Started.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        returns.observe(timeNanos, node, event);
        if (event instanceof RaftEvent.EntriesApplied applied) {
            returns.applied(node, applied.appliedPosition());
        } else if (event instanceof WitnessAdvanced advanced) {
            returns.applied(node, advanced.appliedPosition());
        } else if (event instanceof RaftEvent.SnapshotTaken snapshot) {
            taken++;
            largestBytes = Math.max(largestBytes, snapshot.sizeBytes());
        } else if (event instanceof RaftEvent.SnapshotInstalled) {
            installed++;
            returns.arrived(timeNanos, node);
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put("snapshotsTaken", taken);
        report.put("snapshotsInstalled", installed);
        report.putIf(taken > 0, "snapshotBytesMax", largestBytes);
        returns.report("stateTransferSeconds", report);
    }
}
