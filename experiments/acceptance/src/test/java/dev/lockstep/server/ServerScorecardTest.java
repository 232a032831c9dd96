package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.experiment.Scorecard;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scorecard.Contender;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.scorecard.ScorecardPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
final class ServerScorecardTest {
    /** Each server is its own primary, and has no storage. */
    private static final String TOY = """
            name: toy
            protocol: server
            options:
              mainClass: org.example.toyserver.ToyServer
              arguments: [toy.cfg, "0"]
              files: {toy.cfg: "server=${host}"}
              client: {className: org.example.toyserver.ToyClient, settings: {port: 7000}, timeout: 300ms, connections: 1, bound: true}
              finalReads: 0s
            """;

    private static final String NO_CLAIM = "checks: {linearizability: false}";

    private static final Scenario ENVIRONMENT = Scenario.fromYaml("""
            protocol: raft
            nodes: 3
            clients: 1
            costs: {receiveMessage: 5ms}
            workload: {openLoop: {rate: 5, operations: {readShare: 1}}}
            """);

    @Test
    void aServerIsMeasuredNextToABuiltInProtocol() {
        Scorecard.Result result = Scorecard.of("raft")
                .withServer(Scenario.fromYaml(TOY + NO_CLAIM))
                .in(ENVIRONMENT)
                .sizes(3)
                .seeds(1, 2)
                .run();

        assertThat(result.toString()).contains("TCP segments", "all checks held in all runs");
        assertThat(result.estimate("toy", "latencyP50Millis").mean())
                .isStrictlyBetween(
                        5.0, result.estimate("raft", "latencyP50Millis").mean());
    }

    @Test
    void aScenarioOfAnotherProtocolIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(Scorecard.of("pbft").withServer(ENVIRONMENT)::run)
                .withMessageContaining("must have protocol=server");
    }

    @Test
    void linearizabilityIsCheckedUnlessTheServerDisclaimsIt() {
        assertThat(plan("").contenders()).map(Contender::isLinearizable).containsExactly(true, true);
        assertThat(plan(NO_CLAIM).contenders()).map(Contender::isLinearizable).containsExactly(true, false);
    }

    @Test
    void ignoredOverridesAreReported() {
        assertThat(plan("overrides: [{nodes: [0], options: {properties: {bug: mute}}}]")
                        .notes())
                .contains("the scorecard does not use the overrides of toy");
    }

    private static ScorecardPlan plan(String field) {
        return new ScorecardBuilder(List.of("raft"))
                .addServer(Scenario.fromYaml(TOY + field))
                .build();
    }
}
