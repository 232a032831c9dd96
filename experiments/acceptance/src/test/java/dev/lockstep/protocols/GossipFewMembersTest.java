package dev.lockstep.protocols;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gossip with more contacts at a time than there are members runs, and reaches all of them. */
class GossipFewMembersTest {

    @ParameterizedTest
    @CsvSource({
        "broadcast, '{}', deliveredToAll",
        "broadcast, '{dissemination: RUMOR}', deliveredToAll",
        "rumor, '{fanOut: 4}', deliveryRatio",
        "rumor, '{fanOut: 4, peers: {selection: PARTIAL}}', deliveryRatio",
        "anti-entropy, '{fanOut: 4}', ",
    })
    void oneToFourMembersRunWithMoreContactsThanOthers(String protocol, String options, String reached) {
        for (int nodes = 1; nodes <= 4; nodes++) {
            Scenario scenario = Scenario.fromYaml("{protocol: " + protocol + ", nodes: " + nodes
                    + ", clients: 1, duration: 40s, options: " + options
                    + ", workload: {openLoop: {rate: 5, start: 10s, stop: 20s, operations: {readShare: 0}}}}");
            RunResult result = Runner.run(scenario, 1);
            assertPassed(result);
            assertThat(result.operations().succeeded()).isPositive();
            if (reached != null) {
                assertThat(result.measures().get(reached).doubleValue()).isEqualTo(1);
            }
        }
    }
}
