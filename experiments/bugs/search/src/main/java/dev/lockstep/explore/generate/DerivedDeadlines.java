package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.liveness.HealingTimes;
import java.time.Duration;
import java.util.Optional;

/** Gives a scenario that was made from a generated one the deadlines that exploration would derive for it. */
@Internal
public final class DerivedDeadlines {

    private DerivedDeadlines() {}

    /**
     * Returns the scenario with deadlines of the kinds that the generated one has. Those that it sets itself stay. Unless it has
     * its own duration, it lasts until they have expired.
     */
    public static Scenario addTo(Scenario changed, Scenario generated, long seed) {
        Checks own = changed.checks();
        Checks kinds = generated.checks();
        Optional<Duration> healed = HealingTimes.of(changed, seed).healed();
        boolean needsHealing = healed.isPresent() && (kinds.recovery() != null || kinds.synchronousHop() != null);
        Liveness liveness = kinds.liveness();
        if (own.watchdog() == null || (!needsHealing && liveness == null)) {
            return changed;
        }
        Scenario requested =
                changed.edit().checks(withDeadlines(Checks.defaults(), own)).toScenario();
        ExploredChecks checks = new ExploredChecks(requested, Pins.NONE);
        FaultModel model = new FaultModel(changed);
        TimeoutScale scale = TimeoutScale.of(changed.deployment());
        Optional<Duration> hop = RecoveryPhase.hop(model, scale);
        Duration from =
                Comparators.max(healed.orElse(Duration.ZERO), liveness == null ? Duration.ZERO : liveness.from());
        ExploredChecks.Plan plan = liveness == null
                ? checks.plan(changed.deployment(), model, from, hop)
                : checks.planUnderLoad(
                        needsHealing ? Ending.LOADED : Ending.CORE_ONLY, changed.deployment(), model, from, hop);
        Duration needed = from.plus(plan.horizon()).plus(RecoveryPhase.tail(scale));
        return requested
                .edit()
                .checks(withDeadlines(own, plan.checks()))
                .duration(
                        changed.duration().equals(generated.duration())
                                ? Comparators.max(changed.duration(), needed)
                                : changed.duration())
                .toScenario();
    }

    private static Checks withDeadlines(Checks checks, Checks source) {
        Duration recovery = source.recovery();
        Duration hop = source.synchronousHop();
        Checks all = recovery == null ? checks : checks.withRecovery(recovery);
        all = hop == null ? all : all.withSynchronousHop(hop);
        return all.liveness() == null ? all.withLiveness(source.liveness()) : all;
    }
}
