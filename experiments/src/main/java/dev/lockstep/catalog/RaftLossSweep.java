package dev.lockstep.catalog;

import dev.lockstep.experiment.Experiment;
import dev.lockstep.fault.Faults;
import dev.lockstep.metric.Metrics;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * How do cluster size and packet loss affect Raft's latency and its downtime after a leader crash?
 *
 * <p>What to expect: the crash causes an outage of a little over a second, which dominates the 99th percentile. It is
 * shorter in larger clusters, where the first election timeout expires earlier. Loss barely moves the
 * median, and its effect on the downtime is within the variation between seeds.
 */
public final class RaftLossSweep {

    private RaftLossSweep() {}

    /** Prints the table and writes {@code raft-loss.html}. */
    public static void main(String[] args) {
        Experiment.of(
                        "raft",
                        scenario -> scenario.duration(Duration.ofSeconds(30))
                                .workload(Workloads.openLoop(200).startingAt(Duration.ofSeconds(5)))
                                .fault(Faults.at(Duration.ofSeconds(15))
                                        .leader()
                                        .crash()))
                .vary("nodes", 3, 5, 7)
                .vary("network.loss", 0, 0.01)
                .seeds(1, 10)
                .measure(Metrics.LATENCY_P50, Metrics.LATENCY_P99, Metrics.DOWNTIME)
                .run()
                .printSummary()
                .report("raft-loss.html")
                .assertSafe();
    }
}
