package dev.lockstep.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated runs of correct protocols that end among their faults, with the default checks. */
@Tag("slow")
@Tag("canary")
class InterruptedRunsTest {

    private static final int SEEDS = "all".equals(System.getProperty("canary")) ? 120 : 5;

    @Test
    void noneFailsAndUnderOnePercentAreUndecided() {
        List<RunResult> results = Stream.of("raft", "pbft", "gossip", "anti-entropy")
                .map(protocol -> StrategyName.SWARM.on(StartingPoint.of(protocol), Pins.NONE))
                .flatMap(strategy -> LongStream.rangeClosed(1, SEEDS)
                        .mapToObj(seed -> Runner.run(interrupted(strategy.scenario(seed)), seed)))
                .toList();

        assertThat(results).flatMap(RunResult::violations).isEmpty();
        assertThat(results.stream().map(RunResult::undecided).filter(parts -> !parts.isEmpty()))
                .hasSizeLessThan(Math.max(1, results.size() / 100));
    }

    /** Ends a scenario shortly after half of its faults have begun. */
    private static Scenario interrupted(Scenario scenario) {
        List<Fault> faults = scenario.faults().faults();
        Duration end = faults.isEmpty()
                ? scenario.duration()
                : faults.get(faults.size() / 2).at().plusMillis(1_500);
        return scenario.edit()
                .duration(end)
                .checks(Checks.defaults())
                .faults(new FaultPlan(faults.stream()
                        .filter(fault -> fault.at().compareTo(end) < 0)
                        .toList()))
                .administration(scenario.administration().stream()
                        .filter(action -> action.at().compareTo(end) < 0)
                        .toList())
                .toScenario();
    }
}
