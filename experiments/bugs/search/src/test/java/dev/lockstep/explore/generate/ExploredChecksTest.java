package dev.lockstep.explore.generate;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.hunt.Explorations;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.scenario.CheckVerdict;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.OperationKinds;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExploredChecksTest {

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(StrategyName.class)
    void garbageReadsAreFoundFromTheProtocolNameAlone(StrategyName strategy) {
        Scenario byName =
                strategy == StrategyName.EXHAUSTIVE ? StartingPoint.small("register") : StartingPoint.of("register");
        Pins pins = new Pins(List.of("options.correctReads=false"));
        assertThat(Explorations.failedChecks(Explorations.plan(pins.applyTo(byName, byName), pins, strategy, 1)))
                .contains("linearizability");
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ROUNDS")
    void everyRequestedCheckIsKept(StrategyName strategy) {
        String yaml = """
                protocol: anti-entropy
                checks: {linearizability: true, recovery: 7s, watchdog: 2m, synchronousHop: 1s, undecided: FAIL, nodeFailures: CRASH}
                """;
        HuntPlan plan = Explorations.plan(yaml, strategy, 8);
        assertThat(Explorations.generate(plan))
                .extracting(Scenario::checks)
                .contains(plan.scenario().checks())
                .allSatisfy(checks -> {
                    assertThat(checks.watchdog()).isNotNull();
                    assertThat(checks.withoutWatchdog())
                            .isEqualTo(plan.scenario().checks().withoutWatchdog());
                });
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClusterWithoutClientsIsDecidedByItsInvariants(boolean isFromName) {
        Pins pins = new Pins(List.of("clients=0"));
        Scenario byName = StartingPoint.assigned(StartingPoint.of("raft"), pins.assignments());
        HuntPlan plan = isFromName
                ? Explorations.plan(byName, pins, StrategyName.GUIDED, 6)
                : Explorations.plan("{protocol: raft, clients: 0}", StrategyName.GUIDED, 6);

        assertThat(Explorations.run(plan).checks().runs().passed()).isEqualTo(6);
    }

    @Tag("ci")
    @Test
    void aFileThatFailsUndecidedRunsIsStillExploredUnderLoad() {
        String yaml = "{protocol: raft, nodes: 3, checks: {undecided: FAIL}}";

        assertThat(Explorations.generate(Explorations.plan(yaml, StrategyName.SWARM, 20)))
                .extracting(Scenario::checks)
                .anyMatch(checks -> checks.liveness() != null)
                .allMatch(checks -> (checks.liveness() == null) == (checks.undecided() != null));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{protocol: register}|true",
                "{protocol: register, nodes: 2, groups: 2, clients: 2}|true",
                "{protocol: register, checks: {linearizability: false}}|false",
                "{protocol: anti-entropy}|false",
                "{protocol: rumor}|false",
                "{protocol: swim}|false",
                "{protocol: queue}|false"
            })
    void linearizabilityIsPresumedUnlessTheProtocolOrTheFileSaysOtherwise(String yaml, boolean checked) {
        assertThat(Explorations.generate(Explorations.plan(yaml, StrategyName.SWARM, 3)))
                .extracting(scenario -> scenario.checks().linearizability())
                .containsOnly(checked);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mutualExclusion: {} | 1s 0 acquired; 2s 1 acquired | true | mutual-exclusion
            delivery: {within: 3m} | 1s 0 sent id=a; 1s 0 sent id=b; 2s 1 received id=a | true | delivery
            delivery: {} | 1s 0 sent id=a; 2s 1 received id=a; 3s 0 sent id=b; 4s 1 received id=b | true |
            """)
    void generatedRunsDecideTheChecksOfAnApplication(String checks, String script, boolean catchesUp, String failed) {
        String yaml = "{protocol: scripted-application, nodes: 3, clients: 0, checks: {" + checks
                + "}, options: {script: '" + script + "', catchesUp: " + catchesUp + "}}";
        HuntPlan plan = Explorations.plan(yaml, StrategyName.SWARM, 4);
        Checks requested = plan.scenario().checks();
        assertThat(Explorations.generate(plan))
                .extracting(Scenario::checks)
                .allMatch(generated -> generated.equals(generated.withApplicationChecksOf(requested)));
        assertThat(Explorations.failedChecks(plan))
                .containsExactlyElementsOf(Stream.ofNullable(failed).toList());
    }

    @Tag("ci")
    @Test
    void aProtocolThatDeclaresNoOperationsGetsOnlyThoseOfItsWorkload() {
        assertThat(Explorations.failedChecks(Explorations.plan("protocol: register", StrategyName.GUIDED, 12)))
                .isEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "rumor", "swim"})
    void exactlyTheDeclaredOperationsAreGenerated(String protocol) {
        String options = protocol.equals("swim") ? "\noptions: {extensions: {userEvents: {enabled: false}}}" : "";
        assertThat(
                        Explorations.generate(
                                        Explorations.plan("protocol: " + protocol + options, StrategyName.SWARM, 12))
                                .stream()
                                .flatMap(scenario -> OperationKinds.usedBy(scenario.workload()).stream())
                                .distinct())
                .containsExactlyInAnyOrderElementsOf(Protocols.named(protocol).operations());
    }

    @Test
    void aWorkloadWithUnsupportedOperationsGetsAWarning() {
        assertThat(Scenario.fromYaml("{protocol: rumor, workload: {openLoop: {operations: {readShare: 0.5}}}}")
                        .notes())
                .singleElement()
                .asString()
                .startsWith("the workload uses get, which protocol rumor does not support");
        assertThat(StartingPoint.of("rumor").notes()).isEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"disk: {fsync: 20ms}", "network: {loss: 0.02}", "costs: {receiveMessage: 1ms}"})
    void aLivenessBugIsFoundInASlowEnvironment(String environment) {
        String yaml = "protocol: register\nnodes: 1\noptions: {survivesRestart: false}\n" + environment;
        assertThat(Explorations.failedChecks(Explorations.plan(yaml, StrategyName.SWARM, 6)))
                .contains("recovery");
    }

    @Test
    void aSoleSurvivorMayKeepSpreadingARumor() {
        String yaml =
                "{protocol: rumor, nodes: 2, clients: 0, checks: {synchronousHop: 10ms}, faults: [{crash: {node: 1, at: 0s}}], duration: 20m}";
        assertPassed(Runner.run(Scenario.fromYaml(yaml), 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"join: {node: 4, contact: 0}", "leave: {node: 1}"})
    void viewsGetTimeToConvergeAfterALateMembershipChange(String action) {
        String yaml =
                "{protocol: swim, nodes: 5, options: {initialMembers: 4}, checks: {synchronousHop: 10ms}, duration: 6m, workload: {openLoop: {rate: 0.001}}, administration: [{at: 5m, action: {"
                        + action + "}}]}";
        assertThat(Runner.run(Scenario.fromYaml(yaml), 1).verdicts())
                .containsEntry("views-converge", CheckVerdict.HELD);
    }
}
