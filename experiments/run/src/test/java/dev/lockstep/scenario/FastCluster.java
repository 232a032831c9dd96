package dev.lockstep.scenario;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Networks;
import dev.lockstep.node.CongestionControl;
import java.time.Duration;

/** Constant delays, no congestion window, small costs and a fast disk, for tests whose arithmetic needs them. */
public final class FastCluster {

    /** The fields {@code costs} and {@code disk}, for a scenario that has its own network. */
    public static final String MACHINES = """
            costs: {apply: 1us, receiveByteNanos: 0.5, sendByteNanos: 0.5}
            disk: {fsync: {logNormal: {median: 100us, p90: 250us}}, writeByteNanos: 1}
            """;

    /** The fields {@code network}, {@code costs} and {@code disk}. */
    public static final String YAML = "network: {latency: 250us, congestionControl: NONE}\n" + MACHINES;

    public static final NetworkConfig NETWORK =
            Networks.mesh(Duration.ofNanos(250_000)).withCongestionControl(CongestionControl.NONE);

    public static final CostModel COSTS =
            Scenario.fromYaml("protocol: raft\n" + MACHINES).costs();

    public static final Disk DISK =
            new Disk(DurationDistribution.logNormal(Duration.ofNanos(100_000), Duration.ofNanos(250_000)), 1);

    private FastCluster() {}

    /** Sets the network, the costs and the disk. */
    public static ScenarioBuilder of(ScenarioBuilder builder) {
        return builder.network(NETWORK).costs(COSTS).disk(DISK);
    }
}
