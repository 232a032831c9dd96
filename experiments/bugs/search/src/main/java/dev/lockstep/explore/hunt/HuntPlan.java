package dev.lockstep.explore.hunt;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.rounds.RoundsPlanner;
import dev.lockstep.fault.FaultType;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.results.UnavailableAttacks;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Shard;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The subject and the limits of an exploration.
 *
 * @param scenario the starting scenario
 * @param pins the fields that keep their values in every run
 * @param strategy the strategy that plans the runs
 * @param seeds the seeds of the runs
 * @param budget the limit on wall-clock time, or null to run all seeds
 * @param depth the number of messages and timers that an exhaustive search reorders
 * @param crashes the maximum number of crashes per run in an exhaustive search
 * @param workers the number of concurrent runs
 * @param cover the packages or classes whose branch coverage is measured; empty for the default, null for none
 * @param shard the part of the seeds to run; null if the exploration is not sharded
 */
public record HuntPlan(
        Scenario scenario,
        Pins pins,
        StrategyName strategy,
        Seeds seeds,
        @Nullable Duration budget,
        int depth,
        int crashes,
        int workers,
        @Nullable List<String> cover,
        @Nullable Shard shard) {

    /** The default depth, at which an exhaustive search finishes in reasonable time. */
    public static final int USUAL_DEPTH = 8;

    /** Creates an unsharded plan with the default branch coverage. */
    public HuntPlan(
            Scenario scenario,
            Pins pins,
            StrategyName strategy,
            Seeds seeds,
            @Nullable Duration budget,
            int depth,
            int crashes,
            int workers) {
        this(scenario, pins, strategy, seeds, budget, depth, crashes, workers, List.of(), null);
    }

    /**
     * Validates the limits.
     *
     * @throws InvalidInputException if the depth or the budget is not positive, or the number of crashes is negative
     */
    public HuntPlan {
        scenario = scenario.withoutWindow();
        if (depth < 1) {
            throw new InvalidInputException("--depth " + depth + " must be at least 1");
        }
        if (crashes < 0) {
            throw new InvalidInputException("--crashes " + crashes + " must be at least 0");
        }
        if (crashes > 0
                && strategy == StrategyName.EXHAUSTIVE
                && !new AllowedFaults(scenario).allows(FaultType.CRASH)) {
            throw new InvalidInputException("--crashes " + crashes + " must be 0, because faultModel allows no crash");
        }
        if (budget != null && (budget.isZero() || budget.isNegative())) {
            throw new InvalidInputException("--budget " + DurationText.format(budget) + " must be above 0");
        }
    }

    /** Returns the number of runs, assuming that the budget does not expire first. */
    public int runs() {
        return shard == null ? seeds.count() : shard.runCount(seeds.count());
    }

    /** Runs may end early only if the strategy chooses their length. */
    Shortcuts shortcuts() {
        return strategy == StrategyName.RANDOM || pins.has("duration") || pins.has("workload")
                ? Shortcuts.NONE
                : Shortcuts.EARLY_END;
    }

    @Internal
    public SeedSchedule schedule(List<Integer> mergedRuns) {
        return new SeedSchedule(seeds, shard == null ? Shard.WHOLE : shard, mergedRuns);
    }

    /** Returns why the default strategy has no rounds for a whole server, although they would find most of its bugs. */
    @Internal
    public Optional<String> whyNoRounds() {
        return (strategy == StrategyName.GUIDED || strategy == StrategyName.MIXED)
                        && scenario.clients() > 0
                        && !scenario.deployment().capabilities().isStateVisible()
                ? new RoundsPlanner(new ClusterGenerator(scenario, pins)).obstacle()
                : Optional.empty();
    }

    /** Describes the attacks that this exploration could not make on a Byzantine fault-tolerant protocol. */
    @Internal
    public List<String> unavailableAttacks(Hunt result) {
        UnavailableAttacks attacks = new UnavailableAttacks(scenario);
        List<String> sent = result.coverage().messages().reached();
        boolean isUnchanged = strategy == StrategyName.RANDOM || strategy == StrategyName.EXHAUSTIVE;
        boolean hasPinnedFaults = pins.has("faults") || pins.has("randomFaults");
        if (result.coverage().faults().reached().contains(FaultType.BYZANTINE.key())
                || ((isUnchanged || pins.has("faults")) && UnavailableAttacks.listsByzantineFault(scenario))) {
            return attacks.ofMessages(sent);
        }
        String exclusion = null;
        if (hasPinnedFaults) {
            exclusion = "the faults are pinned; do not set faults or randomFaults, or add a byzantine fault";
        } else if (isUnchanged || strategy == StrategyName.PRIORITIES || strategy == StrategyName.ROUNDS) {
            exclusion = "strategy " + strategy.name().toLowerCase(Locale.ROOT) + " adds none; use --strategy guided";
        }
        return attacks.withoutByzantineFaults(isUnchanged || pins.has("nodes"), exclusion, sent);
    }

    /** Describes in one line the faults that this exploration does not generate; empty if it has no such limit. */
    @Internal
    public Optional<String> exclusions() {
        return strategy == StrategyName.RANDOM && scenario.faultModel() == null
                ? Optional.empty()
                : new AllowedFaults(scenario).exclusions();
    }
}
