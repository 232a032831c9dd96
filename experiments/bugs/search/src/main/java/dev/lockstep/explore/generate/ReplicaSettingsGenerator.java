package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationText;
import dev.lockstep.explore.Pins;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.workload.Preload;
import java.time.Duration;
import java.util.List;

/**
 * Generates preloaded data, and a straggler with a slower disk or CPU than the other replicas, each in a minority of
 * the runs.
 */
final class ReplicaSettingsGenerator {

    /** Enough for a state transfer of many chunks or pages. */
    private static final int LARGE_STATE_RECORDS = 3_000;

    private ReplicaSettingsGenerator() {}

    /** Returns a builder for the scenario with preloaded data, unless it already has some. */
    static ScenarioEditor addPreload(Scenario cluster, KeyedDraw draw) {
        ScenarioEditor builder = cluster.edit();
        if (draw.rarely("preload")
                && cluster.preload() == null
                && cluster.deployment().protocol().supportsPreload()) {
            int records =
                    draw.happens("large state", 0.25) ? LARGE_STATE_RECORDS : draw.oneOf("records", List.of(1, 30));
            builder.preload(Preload.ofRecords(records, draw.oneOf("record size", List.of(1, 100))));
        }
        return builder;
    }

    /** Returns a builder for the scenario with a straggler, unless its replicas already differ. */
    static ScenarioEditor addStraggler(Scenario cluster, KeyedDraw draw, Pins pins) {
        ScenarioEditor builder = cluster.edit();
        if (draw.rarely("straggler") && cluster.overrides() == null && !pins.has("disk") && !pins.has("costs")) {
            Duration timeout = TimeoutScale.of(cluster.deployment()).shortest();
            String slower = draw.happens("slow disk", 0.5)
                    ? "disk.fsync=" + DurationText.format(timeout.dividedBy(100))
                    : "costs.receiveMessage=" + DurationText.format(timeout.dividedBy(2_000));
            // the replicas of a machine share its disk
            int machine = cluster.cluster().machineOf((int) draw.below("straggler", cluster.nodes()));
            builder.overrides(List.of(NodeOverride.of(cluster.cluster().replicasOn(machine), slower)));
        }
        return builder;
    }
}
