package dev.lockstep.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Bugs that clients seldom notice, because a retry or a slower path hides them. */
@Tag("slow")
class MaskedBugsTest {
    private static final Map<String, String> SCENARIOS = Map.of(
            "leases", "protocol: raft, nodes: 3, options: {reads: {mode: LEASE}}",
            "removal",
                    "protocol: raft, nodes: 4, options: {reads: {mode: READ_INDEX}}, administration: [{at: 2s, action: {removeServer: {server: 3}}}], faults: [crash: {at: 4s, node: 3}, crash: {at: 4s, node: follower}]",
            "reboot",
                    "protocol: pbft, nodes: 4, network: {ordering: DATAGRAM, loss: 0.05}, options: {recovery: {period: 1s}}, faults: [reboot: {node: 1, at: 1s, takes: 100ms}]",
            "slow reboot",
                    "protocol: pbft, nodes: 4, network: {topology: {mesh: {delay: 100ms}}}, options: {recovery: {period: 1s}}, faults: [reboot: {node: 1, at: 1s, takes: 100ms}]",
            "transfer",
                    "protocol: pbft, nodes: 4, preload: {size: 1MB, valueSize: 1kB}, options: {log: {checkpointInterval: 4}}, faults: [crash: {node: 1, at: 1s, restartAfter: 1s, disk: WIPE}, dropMessages: {type: Data, at: 1s, lasts: 5s, share: 0.1}]",
            "failover", "protocol: pbft, nodes: 4, faults: [crash: {node: 0, at: 1s}]",
            "pinned", "protocol: anti-entropy, nodes: 3, faults: [crash: {node: 0, at: 1s}]");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "leases | raft/Confirmations | leaseStartNanos = startNanos[slot(done)]; | {} | reads are local",
                "leases | raft/InFlight | sentBytes += bytes; | {} | occupies the window",
                "removal | raft/Confirmations | acknowledged.use(configuration); | {} | of the current voters",
                "removal | raft/Configuration | this == other | true | a removed server",
                "reboot | pbft/Estimation | && isSupported(candidate) | && true | the estimate covers",
                "slow reboot | pbft/ProactiveNode | latest == null | latest != null | retransmits until it ends",
                "transfer | pbft/PartitionFetcher | fetch.sentNanos <= overdueNanos | false | beyond its timeout",
                "failover | pbft/ViewChanges | && newViews.hasQuorum() | && false | builds its view",
                "pinned | gossip/antientropy/AntiEntropyNode | log.sync(context); | ; | syncs its log",
                "pinned | gossip/antientropy/AntiEntropyClient | leave(context, expired.replica); } | } leave(context, expired.replica); | stays"
            })
    void aMaskedBugFailsAnAssertion(String scenario, String in, String replace, String by, String rule)
            throws Exception {
        Mutant mutant = new Mutant(in, rule, "generated", null, List.of(new Mutant.Edit(in, replace, by)));
        JsonNode tree = ScenarioTree.parse("{" + SCENARIOS.get(scenario)
                        + ", clients: 1, duration: 10s, workload: {openLoop: {start: 1s, rate: 20}}}")
                .toJson();
        Hunt hunt = new Hunt(Strategies.named("seeds"), List.of(tree), new Hunt.Budget(5, 60, 0));

        try (MutantCompiler compiler = new MutantCompiler()) {
            assertThat(hunt.hunt(compiler.compile(mutant)).violation())
                    .as(rule)
                    .isNotNull()
                    .extracting(Violation::detail)
                    .asString()
                    .contains(rule);
        }
    }
}
