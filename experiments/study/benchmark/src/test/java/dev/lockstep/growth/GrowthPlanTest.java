package dev.lockstep.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.network.LinkOrdering;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class GrowthPlanTest {

    private static final Duration UNLIMITED = Duration.ofDays(1);
    private static final GrowthPlan SWIM = GrowthPlan.of(Protocols.named("swim"), 4, 1, List.of("duration=4s"));

    @Test
    void everyFaultHasAnEffect() {
        for (Condition condition : List.of(Condition.PARTITIONED, Condition.CHURN, Condition.OVERLOADED)) {
            Scenario scenario = SWIM.scenario(condition, LinkOrdering.DATAGRAM, Size.FULL, 0.001);
            assertThat(scenario.nodes()).isEqualTo(40);
            assertThat(scenario.duration()).hasSeconds(40);
            assertThat(scenario.network().ordering()).isEqualTo(LinkOrdering.DATAGRAM);
            assertThat(Runner.run(scenario, 1).faults()).isNotEmpty().allMatch(FaultWindow::hadEffect);
        }
    }

    @Test
    void aMassCrashGrowsTenfoldWithTheCluster() {
        Scenario small = SWIM.scenario(Condition.MASS_CRASH, LinkOrdering.DATAGRAM, Size.BASE, 0);
        Scenario large = SWIM.scenario(Condition.MASS_CRASH, LinkOrdering.DATAGRAM, Size.SHORT, 0);

        assertThat(Runner.run(small, 1).faults()).hasSize(4).allMatch(FaultWindow::hadEffect);
        assertThat(Runner.run(large, 1).faults()).hasSize(40).allMatch(FaultWindow::hadEffect);
    }

    @Test
    void aMassPartitionRecurs() {
        Scenario large = SWIM.scenario(Condition.MASS_PARTITION, LinkOrdering.DATAGRAM, Size.SHORT, 0);

        assertThat(Runner.run(large, 1).faults()).hasSize(4).allMatch(FaultWindow::hadEffect);
    }

    @Test
    void optionsThatEnableOperationsGetALoad() {
        List<String> set = List.of("duration=4s", "options.extensions.userEvents.enabled=true");
        Scenario base = GrowthPlan.of(Protocols.named("swim"), 4, 1, set).base();
        assertThat(Runner.run(base, 1).operations().succeeded()).isPositive();
        assertThat(base.notes()).isEmpty();
    }

    @Test
    void anOverloadBuildsABacklogWithoutClients() {
        Usage calm = measure(Condition.CALM, 0);
        assertThat(measure(Condition.OVERLOADED, calm.utilization()).backlog()).isGreaterThan(3 * calm.backlog());
    }

    @Test
    void aProtocolWithCheapOperationsGetsManyNodesAndMoreLoad() {
        Scenario base = new PlanSizing(Protocols.named("echo"), List.of(), Duration.ofHours(1))
                .plan(Condition.CALM)
                .base();
        assertThat(base.nodes()).isEqualTo(100);
        assertThat(Runner.run(base, 1).operations().succeeded()).isGreaterThan(5_000);
    }

    @Test
    void aPilotRunThatExceedsTheBudgetIsUnaffordable() {
        PlanSizing sizing = new PlanSizing(Protocols.named("echo"), List.of(), Duration.ofNanos(-1));

        assertThat(sizing.plan(Condition.CALM).base().nodes()).isEqualTo(4);
    }

    private static Usage measure(Condition condition, double calmUtilization) {
        return UsageMeter.measure(
                SWIM.scenario(condition, LinkOrdering.DATAGRAM, Size.FULL, calmUtilization), UNLIMITED);
    }
}
