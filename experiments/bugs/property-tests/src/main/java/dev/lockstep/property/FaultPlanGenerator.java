package dev.lockstep.property;

import dev.lockstep.explore.generate.FaultCatalog;
import dev.lockstep.explore.generate.ScenarioGenerator;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Generates fault plans as excerpts of the plans of exploration's long runs. The faults of an excerpt are consecutive,
 * so those that overlap stay together.
 *
 * @param faults the maximum number of faults in a plan
 * @param healBy the time by which all faults have ended
 */
record FaultPlanGenerator(int faults, List<FaultKind> kinds, Duration healBy, FaultCatalog.Factory catalogs) {

    private static final Duration FROM = Duration.ofSeconds(1);
    /** Swarm testing omits most kinds of faults from any one plan, so one attempt may yield too few. */
    private static final int ATTEMPTS = 8;

    /** Returns the same limits for a short run. */
    ScenarioGenerator.Limits limits(int actions, boolean mayBeOpen) {
        return new ScenarioGenerator.Limits(
                faults,
                actions,
                healBy,
                this::allows,
                fault -> allows(FaultType.of(fault)) && kinds.contains(FaultKind.of(fault)),
                catalogs,
                mayBeOpen);
    }

    private boolean allows(FaultType type) {
        // a property without DEGRADE may assume that links are reliable and timely
        boolean degradesLinks = type.category() == FaultType.Category.FILTERS;
        return kinds.contains(FaultKind.of(type))
                && (type != FaultType.ROUND_PARTITIONS || kinds.contains(FaultKind.PARTITION))
                && (!degradesLinks || kinds.contains(FaultKind.DEGRADE));
    }

    /** Generates a plan within the fault model of the given fault-free scenario. */
    FaultPlan generate(Scenario cluster, Predicate<Fault> isAllowed, Random random) {
        int wanted = random.nextInt(faults + 1);
        List<Fault> candidates = List.of();
        for (int attempt = 0; attempt < ATTEMPTS && candidates.size() < wanted; attempt++) {
            List<Fault> generated = new ScenarioGenerator(random.nextLong())
                    .faults(cluster, FROM, healBy, catalogs).stream()
                            .filter(fault -> kinds.contains(FaultKind.of(fault)) && isAllowed.test(fault))
                            .toList();
            candidates = generated.size() > candidates.size() ? generated : candidates;
        }
        int count = Math.min(wanted, candidates.size());
        int first = random.nextInt(candidates.size() - count + 1);
        return withTolerableClocks(cluster, candidates.subList(first, first + count));
    }

    /**
     * Removes the clock faults if they exceed the tolerated drift, as they can when the excerpt omits a compensating
     * drift.
     */
    private static FaultPlan withTolerableClocks(Scenario cluster, List<Fault> excerpt) {
        List<Fault> others = excerpt.stream()
                .filter(fault -> FaultKind.of(fault) != FaultKind.CLOCK)
                .toList();
        FaultPlan plan = new FaultPlan(excerpt);
        boolean isTolerable = others.size() == excerpt.size()
                || !new FaultModel(cluster.toBuilder().faults(plan).build())
                        .violated()
                        .contains(FaultModel.Assumption.CLOCK_DRIFT);
        return isTolerable ? plan : new FaultPlan(others);
    }
}
