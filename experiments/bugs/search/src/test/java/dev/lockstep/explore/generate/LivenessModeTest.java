package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.hunt.Explorations;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LivenessModeTest {

    private static List<Scenario> withPermanentFaults(String yaml) {
        return Explorations.generate(Explorations.plan(yaml, StrategyName.SWARM, 24)).stream()
                .filter(scenario -> permanentFaults(scenario).findAny().isPresent())
                .toList();
    }

    private static Stream<Fault> permanentFaults(Scenario scenario) {
        List<Fault> faults = scenario.faults().faults();
        return faults.stream()
                .dropWhile(fault -> !(fault instanceof Fault.Heal))
                .filter(fault -> fault.window() == null);
    }

    @Tag("ci")
    @Test
    void runsWithPermanentFaultsKeepTheLoadOnAndCheckLiveness() {
        assertThat(withPermanentFaults("protocol: raft")).isNotEmpty().allSatisfy(scenario -> {
            assertThat(scenario.workload().stop()).isNull();
            assertThat(scenario.checks().liveness()).isNotNull();
            assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
        });
    }

    @Test
    void aWatchdogFromTheCommandLineAllowsForGeneratedFaultsAsOneInAFileDoes() {
        String yaml = "protocol: raft\nchecks: {watchdog: 5s}";
        HuntPlan pinned = Explorations.plan(
                Scenario.fromYaml(yaml), new Pins(List.of("checks.watchdog=5s")), StrategyName.SWARM, 5);

        assertThat(Explorations.generate(pinned))
                .isEqualTo(Explorations.generate(Explorations.plan(yaml, StrategyName.SWARM, 5)));
    }

    @Tag("ci")
    @Test
    void onlyToleratedFaultsStay() {
        assertThat(withPermanentFaults("protocol: raft\noptions: {elections: {preVote: false}}").stream()
                        .flatMap(LivenessModeTest::permanentFaults)
                        .map(FaultType::of))
                .isNotEmpty()
                .isSubsetOf(FaultType.CRASH, FaultType.PAUSE, FaultType.ISOLATE);
    }
}
