package dev.lockstep.laws;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.ShortRunGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import java.util.List;

/** Generates the scenarios of the laws: those of exploration, and the extremes that it avoids because nothing makes progress in them. */
final class LawScenarios {

    static final List<String> EXPLORED =
            List.of("raft", "pbft", "swim", "rumor", "anti-entropy", "gossip", "broadcast", "gossipsub");

    /** A resource that the load exhausts. */
    enum Bottleneck {
        NIC,
        REGION_LINK,
        DISK,
        CPU
    }

    static final int VALUE_BYTES = 20_000;

    private LawScenarios() {}

    /** Returns a long run of exploration. */
    static Scenario swarm(Scenario base, long seed) {
        return new SwarmStrategy(new ClusterGenerator(base, Pins.NONE), false).scenario(seed);
    }

    /** Returns a short run of exploration. */
    static Scenario shortRun(Scenario base, long seed) {
        ShortRunGenerator generator = new ShortRunGenerator(new ClusterGenerator(base, Pins.NONE), draw(seed));
        return generator.scenario(generator.sample(seed), seed, ImmutableSortedMap.of());
    }

    /** Returns Raft groups under more writes than one resource can carry. Odd seeds share machines. */
    static Scenario saturated(Bottleneck bottleneck, long seed) {
        KeyedDraw draw = draw(seed);
        long size = 2 + draw.below("size", 8);
        String limit = switch (bottleneck) {
            case NIC ->
                "network: {bandwidth: {rate: " + 10 * size + "Mbps, queue: 64MiB}, ordering: "
                        + draw.oneOf("ordering", List.of(LinkOrdering.values())) + "}";
            case REGION_LINK ->
                "network: {topology: {regions: {names: [us-east-1, us-east-2, ca-central-1], links: [rate: " + size
                        + "Mbps]}}}";
            case DISK -> "disk: {fsync: 1ms, writeByteNanos: " + 100 * size + "}";
            case CPU -> "costs: {apply: " + size + "ms}";
        };
        return yaml(
                "protocol: raft",
                "clients: 8",
                "duration: 3s",
                limit,
                seed % 2 == 0
                        ? "nodes: 3"
                        : "nodes: 12, groups: 4, machines: {count: 3, cores: " + (1 + draw.below("cores", 2)) + "}",
                "options: {initialState: {term: 1, leader: 0}}",
                "workload: {closedLoop: {outstanding: 2, start: 200ms, operations: {readShare: 0, valueSize: "
                        + VALUE_BYTES + "B}}}");
    }

    /** Returns faults that all but stop work, without their times. Link delays are omitted: a message in flight keeps its delay. */
    static List<String> slowdowns(long seed) {
        long factor = draw(seed).oneOf("factor", List.of(300_000L, 1_000_000L));
        String node = seed % 4 == 1 ? "machine: 0" : "node: 0";
        return List.of(
                "slow: {" + node + ", diskFactor: " + factor,
                "slow: {" + node + ", cpuFactor: " + factor,
                "overload: {count: 4, cpuFactor: " + factor + ", diskFactor: " + factor,
                "memoryPressure: {" + node + ", collection: 60s",
                "diskHang: {" + node,
                "degrade: {from: 0, bandwidth: 100bps",
                "pause: {" + node,
                "stall: {" + node);
    }

    /** Returns a run of 25 s with one fault. Odd seeds share machines. */
    static Scenario lightlyLoaded(String fault, long seed) {
        return yaml(
                // a backup that leaves its view alone stops working, so PBFT waits for as long as a slowdown lasts
                "protocol: " + draw(seed).oneOf("protocol", List.of("raft", "pbft, options: {viewChangeTimeout: 2s}")),
                seed % 2 == 0 ? "nodes: 4" : "nodes: 8, groups: 2, machines: {count: 4, cores: 1}",
                "clients: 2, duration: 25s, disk: {fsync: 1ms}, costs: {receiveMessage: 100us}",
                "workload: {openLoop: {rate: 10, operations: {readShare: 0}}}",
                "faults: [" + fault + "}]");
    }

    static KeyedDraw draw(long seed) {
        return new KeyedDraw(seed, "test", "laws", 0);
    }

    static Scenario yaml(String... fields) {
        return Scenario.fromYaml("{" + String.join(", ", fields) + "}");
    }
}
