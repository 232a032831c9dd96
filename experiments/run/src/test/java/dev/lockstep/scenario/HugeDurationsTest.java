package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.syntax.TimeOverflow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HugeDurationsTest {
    @ParameterizedTest
    @CsvSource({
        "protocol=raft, options.electionTimeoutMax, 36500d",
        "protocol=raft, options.searchInterval, 9223372036854775807ns",
        "protocol=raft, options.giveUpAfter, 9223372036854775807ns",
        "protocol=raft, checks.synchronousHop, 100000d",
        "protocol=raft, costs.sendMessage, 36000d",
        "protocol=pbft, disk.fsync, 106751d",
        "protocol=pbft, options.statusInterval, 100000d",
        "protocol=gossip, options.period, 36500d",
        "protocol=gossip, options.answerTimeout, 36500d",
        "protocol=swim, options.period, 36500d",
        "preset=etcd, settings.election-timeout, 99999999999999999999",
        "preset=memberlist-lan, settings.ProbeInterval, 36500d",
        "preset=memberlist-lan, settings.SuspicionMult, 2147483647"
    })
    void aValueThatOverflowsIsNamed(String system, String field, String value) {
        assertThatThrownBy(() -> Runner.run(scenario(system, field + "=" + value), 1))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith(field + "=");
    }

    @Test
    void aDurationThatMeansNeverStillRuns() {
        Scenario scenario = scenario("protocol=raft", "options.giveUpAfter=100000d", "checks.watchdog=100000d");

        assertThat(Runner.run(scenario, 1).virtualSeconds()).isEqualTo(2);
    }

    @Test
    void anOverflowWithoutAHugeDurationIsNotBlamedOnTheInput() {
        assertThatThrownBy(
                        () -> TimeOverflow.guard(scenario("protocol=raft"), () -> Math.incrementExact(Long.MAX_VALUE)))
                .isInstanceOf(ArithmeticException.class);
    }

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse("{nodes: 4, duration: 2s}")
                .with(List.of(assignments))
                .bind();
    }
}
