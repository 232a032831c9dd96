package dev.lockstep.shrink;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The constraints that shrunk scenarios must satisfy.
 *
 * @param sizes the allowed replica counts, in ascending order
 * @param plain the reference scenario, whose network, options, costs, disk and checks count as simplest
 * @param quietEnd the length of the fault-free period at the end of each run; null if faults may last until the end
 */
@Internal
public record Frame(
        List<Integer> sizes, Scenario plain, @Nullable Duration quietEnd) {

    public Frame {
        sizes = List.copyOf(sizes);
    }

    /** Returns the default constraints, in which the protocol determines the minimum cluster size. */
    static Frame of(Scenario scenario) {
        int min = Protocols.named(scenario.protocol()).fewestReplicas();
        return new Frame(
                IntStream.rangeClosed(min, Math.max(min, scenario.nodes()))
                        .boxed()
                        .toList(),
                new ScenarioEditor(scenario.protocol())
                        .options(scenario.deployment().simplestOptions())
                        .toScenario(),
                null);
    }

    /**
     * Returns the time by which all faults must end in a run of the given duration, or null if there is no such limit.
     */
    @Nullable
    Duration healBy(Duration duration) {
        return quietEnd == null ? null : duration.minus(quietEnd);
    }
}
