package dev.lockstep.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.LockstepMapper;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** Generates lightly loaded clusters of correct protocols, on networks from a LAN to a satellite link. */
final class SlowNetworks {

    private static final List<String> SYSTEMS = List.of("raft, nodes: 5", "pbft, nodes: 4", "gossip, nodes: 5");
    private static final List<String> ORDERINGS = List.of("IN_ORDER", "DATAGRAM");
    private static final List<String> LOSSES = List.of("0", "0", "0.001", "0.01", "0.05", "0.1", "0.3");
    private static final List<String> FAULTS = List.of(
            "",
            "crash: {node: 0, at: 12s}",
            "crash: {node: 2, at: 12s, restartAfter: 4s}",
            "partition: {at: 12s, lasts: 4s, groups: [[0], [1, 2, 3]]}",
            "partition: {at: 12s, lasts: 4s, groups: [[0, 1], [2, 3]]}",
            "degrade: {at: 12s, lasts: 4s, delay: 200ms}");

    private SlowNetworks() {}

    /** The round trip is log-uniform between 0.5 ms and 1 s. The load sets no start, whose default has changed. */
    static ObjectNode generate(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return (ObjectNode) LockstepMapper.yaml()
                .readTree(String.format(
                        Locale.ROOT,
                        """
            {name: slow-%d, protocol: %s, duration: 40s, workload: {openLoop: {rate: 10}},
             network: {topology: {mesh: {delay: %dus}}, ordering: %s, loss: %s}, faults: [%s]}
            """,
                        seed,
                        pick(SYSTEMS, random),
                        Math.round(250 * StrictMath.pow(2000, random.nextDouble())),
                        pick(ORDERINGS, random),
                        pick(LOSSES, random),
                        pick(FAULTS, random)));
    }

    /** Returns whether gossip abandoned over 1 % of the requests with a partition or a delay fault, which nothing excuses. */
    static boolean mayBeUndecided(JsonNode scenario, JsonNode result) {
        JsonNode fault = scenario.at("/faults/0");
        return scenario.path("protocol").asText().equals("gossip")
                && (fault.has("partition") || fault.has("degrade"))
                && result.path("undecided").size() == 1
                && result.at("/undecided/0/check").asText().equals("progress")
                && result.at("/operations/abandoned").asDouble()
                        > 0.01 * result.at("/operations/invoked").asDouble();
    }

    private static String pick(List<String> values, SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }
}
