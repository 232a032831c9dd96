package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.RegisterProtocol;
import dev.lockstep.explore.hunt.Explorations;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.scenario.Runner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exploration generates shorter runs for a protocol that is expensive to simulate. */
public class SimulationCostTest {
    /** The same protocol with a declared cost. */
    public static final class CostlyRegister extends RegisterProtocol {
        @Override
        public String name() {
            return "costly-register";
        }

        @Override
        public int simulationCost() {
            return 100;
        }
    }

    private static long mostOperations(String protocol) {
        return Explorations.generate(
                        Explorations.plan("{name: cost, protocol: " + protocol + "}", StrategyName.SWARM, 12))
                .stream()
                .mapToLong(scenario -> Runner.run(scenario, 1).operations().invoked())
                .max()
                .orElseThrow();
    }

    @Tag("ci")
    @Test
    void aCostlyProtocolGetsFewerOperationsPerRun() {
        assertThat(mostOperations("costly-register")).isPositive().isLessThan(mostOperations("register") / 3);
    }
}
