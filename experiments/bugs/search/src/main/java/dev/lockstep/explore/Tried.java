package dev.lockstep.explore;

import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.fault.FaultType;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run, as feedback for a {@link Strategy}.
 *
 * @param scenario the scenario that was run
 * @param seed the seed of the run
 * @param events the number of events
 * @param cpuSeconds the CPU time of the run
 * @param states its coverage features: abstract states, branches with their hit-count buckets, and "sometimes"
 *     assertions
 * @param steps the steps of its replicas during the fault-injection phase
 * @param effectiveFaults the kinds of its faults that had an effect
 * @param sites the known I/O sites, each reached if a fault followed it; null if the run had no rounds
 * @param failure replays the failed check; null if no check failed
 */
public record Tried(
        Scenario scenario,
        long seed,
        long events,
        double cpuSeconds,
        Set<Long> states,
        Steps steps,
        Set<FaultType> effectiveFaults,
        @Nullable Items sites,
        @Nullable Capsule failure) {}
