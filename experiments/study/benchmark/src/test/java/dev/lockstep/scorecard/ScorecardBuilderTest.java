package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Rate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScorecardBuilderTest {

    @Test
    void anEnvironmentWithoutAWorkloadGetsTheLowestDefaultLoadOfAnyColumnAndSize() {
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "pbft"))
                .environment(Scenario.fromYaml("protocol: raft"))
                .sizes(List.of(4, 50))
                .build();

        assertThat(plan.load().rate()).isEqualTo(Rate.steady(20));
        assertThat(plan.notes())
                .anyMatch(note -> note.contains("pbft with nodes=50: 20 operations/s"))
                .anyMatch(note -> note.contains("50 ms apart"));
    }

    @Test
    void theCostlyRowsAreMeasuredOnlyOnRequestAndChangeNoOtherRun() {
        ScorecardPlan plain = new ScorecardBuilder(List.of("raft", "pbft")).build();
        ScorecardPlan all =
                new ScorecardBuilder(List.of("raft", "pbft")).allRows(true).build();

        assertThat(plain.measuredSizes()).isEmpty();
        assertThat(plain.crashesUnderLoad(1)).isFalse();
        assertThat(all.measuredSizes()).containsExactly(4, 7, 16);
        assertThat(all.crashesUnderLoad(1)).isTrue();
        assertThat(plain.load()).isEqualTo(all.load());
        assertThat(plain.saturatingClients()).isEqualTo(all.saturatingClients());
    }

    @Test
    void everyProtocolGetsTheEnvironmentAndOnlyItsOwnGetsTheOptions() {
        Scenario environment = Scenario.fromYaml("""
                protocol: raft
                nodes: 7
                options: {electionTimeoutMin: 3s, electionTimeoutMax: 6s}
                network: {loss: 0.01}
                workload: {openLoop: {rate: 70}}
                faults: [{crash: {node: leader, at: 5s}}]
                """);
        ScorecardPlan plan = new ScorecardBuilder(List.of("pbft", "raft"))
                .environment(environment)
                .build();

        assertThat(plan.contenders()).map(Contender::scenario).allSatisfy(scenario -> {
            assertThat(scenario.network()).isEqualTo(environment.network());
            assertThat(scenario.nodes()).isEqualTo(7);
            assertThat(scenario.faults().size()).isZero();
        });
        assertThat(plan.contenders())
                .map(contender -> contender.scenario().options())
                .containsExactly(PbftOptions.DEFAULTS, environment.options());
        assertThat(plan.rate()).isEqualTo(70);
        assertThat(plan.schedule().faultLength()).isEqualTo(Duration.ofSeconds(5 * 6));
        assertThat(plan.notes())
                .containsExactly(
                        "the scorecard does not use the scenario's faults",
                        "pbft runs without these settings of another protocol: options.electionTimeoutMin, options.electionTimeoutMax");
    }

    @Test
    void twoToleratedFaultsTakeFiveSevenAndThreeNodes() {
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "pbft", "gossip"))
                .tolerating(2)
                .build();
        assertThat(plan.contenders())
                .map(contender -> contender.scenario().nodes())
                .containsExactly(5, 7, 3);
    }

    @Test
    void anEnvironmentWithGroupsContributesOneOfThem() {
        Scenario environment =
                Scenario.builder("raft").nodes(50).clients(20).groups(10).build();
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "pbft"))
                .environment(environment)
                .build();
        assertThat(plan.contenders().get(1).scenario().cluster()).isEqualTo(new Cluster(5, 2));
        assertThat(plan.rate()).isEqualTo(100);
        assertThat(plan.notes()).singleElement().asString().contains("one of the scenario's groups");
    }
}
