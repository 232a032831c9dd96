package dev.lockstep.metric;

import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.network.Topology;
import dev.lockstep.protocol.Cluster;

/** When and where the event of a {@link Signal} occurred. Instances are immutable. */
public final class EventContext {
    private final long timeNanos;
    private final int node;
    private final RunRecorder.Start run;

    EventContext(long timeNanos, int node, RunRecorder.Start run) {
        this.timeNanos = timeNanos;
        this.node = node;
        this.run = run;
    }

    /** Returns the time since the start of the run, as in an export. That of a request is its invocation. */
    public double seconds() {
        return timeNanos / 1e9;
    }

    /** Returns the client of a request, the sender of a message, or the source of an event. */
    public int node() {
        return node;
    }

    /** Returns the cluster of this run, which tells replicas from clients in every cell of a sweep. */
    public Cluster cluster() {
        return run.cluster();
    }

    /** Returns the region of any node, or the empty string if the network has no regions. */
    public String regionOf(int id) {
        if (id < 0 || id >= cluster().size()) {
            throw new IllegalArgumentException(
                    "id=" + id + " must be from 0 to " + (cluster().size() - 1));
        }
        return run.topology() instanceof Topology.Regions regions ? regions.regionOf(id, run.cluster()) : "";
    }
}
