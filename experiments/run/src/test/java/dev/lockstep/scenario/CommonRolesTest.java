package dev.lockstep.scenario;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommonRolesTest {

    @Test
    void theLeaderOfPbftIsItsPrimary() {
        Scenario scenario = scenario("pbft", pause("leader"), pause("primary"));
        assertThat(victims(scenario, 1)).containsExactly(0, 0);
        assertThat(scenario.notes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "anti-entropy"})
    void aFollowerIsNeverTheLeaderAndVariesWithTheSeed(String protocol) {
        Scenario scenario = scenario(protocol, pause("leader"), pause("follower"));
        List<List<Integer>> runs = LongStream.rangeClosed(1, 8)
                .mapToObj(seed -> victims(scenario, seed))
                .toList();
        assertThat(runs)
                .allSatisfy(run -> assertThat(run).doesNotHaveDuplicates().doesNotContain(-1));
        assertThat(runs.stream().map(run -> run.get(1)).distinct()).hasSizeGreaterThan(1);
    }

    @Test
    void anyMeansALiveReplicaAndIsSkippedWhenAllAreDown() {
        Fault crash = Faults.at(ofSeconds(5)).node("any").crash();
        assertThat(victims(scenario("raft", crash, crash, crash, crash, crash), 1))
                .containsExactlyInAnyOrder(0, 1, 2, 3, -1);
    }

    @Test
    void withGroupsAllRolesAreInTheFirstGroup() {
        Scenario scenario = scenario("pbft", pause("leader"), pause("follower"), pause("any")).toBuilder()
                .nodes(12)
                .groups(3)
                .build();
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(victims(scenario, seed)).isSubsetOf(0, 1, 2, 3);
        }
    }

    @Test
    void aLeaderlessProtocolSaysThatAnArbitraryReplicaStandsIn() {
        assertThat(scenario("anti-entropy", pause("leader")).notes())
                .singleElement()
                .asString()
                .contains("declares no leader");
        assertThat(scenario("anti-entropy", pause("any")).notes()).isEmpty();
    }

    @Test
    void anUnknownRoleListsTheKnownOnes() {
        assertThatThrownBy(() -> scenario("pbft", pause("king")))
                .hasMessageContaining("primary, previous primary, leader, previous leader, follower, any");
    }

    private static Fault pause(String role) {
        return Faults.at(ofSeconds(5)).node(role).pause(ofSeconds(1));
    }

    private static Scenario scenario(String protocol, Fault... faults) {
        return Scenario.builder(protocol)
                .nodes(4)
                .clients(0)
                .faults(FaultPlan.of(faults))
                .duration(ofSeconds(6))
                .build();
    }

    private static List<Integer> victims(Scenario scenario, long seed) {
        Run run = Runner.prepare(scenario, seed);
        run.execute(ProgressListener.NONE);
        return run.resolvedFaults().faults().stream()
                .map(fault -> fault.targets().get(0).id())
                .toList();
    }
}
